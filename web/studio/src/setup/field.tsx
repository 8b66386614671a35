// A field of a FormDialog, with its hint and its error.
import { createContext, type JSX } from 'preact';
import { useContext, useId } from 'preact/hooks';
import { words } from '../errors';
import { secretInput } from '../ui/secret';

/** Why a form was not saved. */
export interface Failure {
  error: unknown;
  /** The id of the input at fault. */
  input: string | undefined;
}

export const FailureContext = createContext<Failure | undefined>(undefined);

interface Props {
  label: string;
  /** What the API's errors call it, such as /host. */
  field: string;
  value: string;
  set: (value: string) => void;
  kind?: keyof typeof attributesOf;
  hint?: string | false;
  required?: boolean;
}

const attributesOf = {
  text: {},
  secret: secretInput,
  email: { inputMode: 'email' },
  integer: { inputMode: 'numeric', pattern: '[0-9]{1,15}' },
  decimal: { inputMode: 'decimal' },
} as const;

export function Field({ label, field, value, set, kind = 'text', hint, required }: Props): JSX.Element {
  const id = useId();
  const failure = useContext(FailureContext);
  const isAtFault = failure?.input === id;
  const describedBy = [isAtFault && `${id}-error`, hint && `${id}-hint`].filter(Boolean).join(' ');

  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        id={id}
        data-field={field}
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        {...attributesOf[kind]}
        required={required}
        aria-invalid={isAtFault || undefined}
        aria-describedby={describedBy || undefined}
        value={value}
        onInput={(e) => set(e.currentTarget.value)}
      />
      {isAtFault && (
        <p id={`${id}-error`} class="stop" role="alert">
          {words(failure.error)}
        </p>
      )}
      {hint && (
        <p id={`${id}-hint`} class="note">
          {hint}
        </p>
      )}
    </div>
  );
}
