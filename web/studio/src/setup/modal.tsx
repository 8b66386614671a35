// The dialog of a step.
import type { ComponentChildren, JSX } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  title: string;
  /** Called on Escape. The caller then removes the dialog. */
  cancel: () => void;
  children: ComponentChildren;
}

/** Open for as long as it is rendered. */
export function Modal({ title, cancel, children }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();

  // When the session ends, the studio closes the dialog and hides the page. It opens again after the next sign-in.
  useLayoutEffect(() => {
    const element = dialog.current;
    if (element && !element.open && !element.closest('[hidden]')) element.showModal();
  });

  // The button that opened it may be gone once the step is done. The step's heading then gets the focus.
  useLayoutEffect(() => {
    const element = dialog.current;
    const heading = element?.closest('.setup-step')?.querySelector('h3');
    return () => {
      element?.close();
      setTimeout(() => document.activeElement === document.body && heading?.focus());
    };
  }, []);

  const onCancel = (event: Event): void => {
    event.preventDefault();
    cancel();
  };

  return (
    <dialog ref={dialog} class="panel setup-dialog" aria-labelledby={id} onCancel={onCancel}>
      <h2 id={id}>{title}</h2>
      {children}
    </dialog>
  );
}
