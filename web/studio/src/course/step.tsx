// The frame of a numbered part of the page, and the folds in it.
import type { ComponentChildren, JSX } from 'preact';
import { useId, useState } from 'preact/hooks';

interface StepProps {
  number: number;
  title: string;
  hint: string;
  children: ComponentChildren;
}

export function Step({ number, title, hint, children }: StepProps): JSX.Element {
  const id = useId();
  return (
    <section class="panel course-step" aria-labelledby={id}>
      <div class="course-step-head">
        <span aria-hidden="true">{number}</span>
        <div>
          <h2 id={id}>{title}</h2>
          <p class="note">{hint}</p>
        </div>
      </div>
      {children}
    </section>
  );
}

/** Its contents load nothing until it is opened. */
export function Fold({ name, children }: { name: string; children: ComponentChildren }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="course-fold" onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{name}</summary>
      {isOpen && <div>{children}</div>}
    </details>
  );
}

interface TickProps {
  label: string;
  note?: string | false | undefined;
  isOn: boolean;
  set: (isOn: boolean) => void;
}

export function Tick({ label, note, isOn, set }: TickProps): JSX.Element {
  return (
    <label class="choice">
      <input type="checkbox" checked={isOn} onChange={(e) => set(e.currentTarget.checked)} />
      <span>
        <b>{label}</b>
        {note && <small class="note">{note}</small>}
      </span>
    </label>
  );
}
