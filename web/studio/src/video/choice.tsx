// A checkbox with a title and a note.
import type { JSX } from 'preact';

export interface ChoiceProps {
  on: boolean;
  disabled: boolean;
  set: (on: boolean) => void;
}

export function Choice({
  on,
  disabled,
  set,
  title,
  children,
}: ChoiceProps & { title: string; children: string }): JSX.Element {
  return (
    <label class="choice">
      <input type="checkbox" checked={on} disabled={disabled} onChange={(e) => set(e.currentTarget.checked)} />
      <span>
        <b>{title}</b>
        <br />
        <span class="note">{children}</span>
      </span>
    </label>
  );
}
