// A dialog that saves one change. It shows errors at their fields, and has the owner confirm who they are.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Problem } from '../api';
import { t } from '../lang';
import { useUnsaved } from '../saving/unsaved';
import { Fault, Ring } from '../ui/bits';
import { NotVouched, SignInAgain } from './confirmation';
import { useSetup } from './context';
import { type Failure, FailureContext } from './field';
import { Modal } from './modal';
import type { Setup } from './steps';

interface Props {
  title: string;
  /** The label of the button that saves. */
  submit: string;
  /** Shown while it saves. */
  progress?: string;
  /** The change removes something. */
  destructive?: boolean;
  /** For a change that asks less of the session than the setup does. */
  confirmation?: Setup['confirmation'];
  save: () => Promise<Setup | undefined>;
  close: () => void;
  children: ComponentChildren;
}

const asksToConfirm = (error: unknown): boolean => error instanceof Problem && error.kind === 'confirmation-needed';

/** The id of the input that an error blames, if the form has it. */
function blamedInput(form: HTMLFormElement | null, error: unknown): string | undefined {
  if (!(error instanceof Problem)) return undefined;
  const inputs = form?.querySelectorAll<HTMLElement>('[data-field]') ?? [];
  return [...inputs].find((input) => input.dataset.field === error.field)?.id;
}

export function FormDialog(props: Props): JSX.Element {
  const { title, submit, progress = t('Saving…'), destructive, save, close, children } = props;
  const { setup, logins, refresh } = useSetup();
  const form = useRef<HTMLFormElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [isEdited, setEdited] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure>();
  useUnsaved(isEdited);

  const confirmation = props.confirmation ?? setup.confirmation;
  const wasRefused = asksToConfirm(failure?.error);
  const isBlocked = confirmation === 'not_vouched' && logins !== undefined; // the admin session can sign in as an owner
  const needsSignIn = !isBlocked && (confirmation !== 'confirmed' || wasRefused);

  // The button loses the focus while it is disabled.
  useEffect(() => {
    if (!failure) return;
    const input = failure.input ? document.getElementById(failure.input) : null;
    const confirm = wasRefused ? form.current?.querySelector<HTMLElement>('.setup-confirm button') : null;
    (input ?? confirm ?? button.current)?.focus();
  }, [failure, wasRefused]);

  const send = async (): Promise<void> => {
    setBusy(true);
    setFailure(undefined);
    try {
      refresh(await save());
      close();
    } catch (error) {
      setFailure({ error, input: blamedInput(form.current, error) });
      setBusy(false);
      refresh();
    }
  };
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    if (!isBusy) void send();
  };
  const onInput = (): void => {
    setEdited(true);
    if (!wasRefused) setFailure(undefined);
  };
  const confirmed = (): void => {
    refresh();
    setFailure(undefined);
    button.current?.focus();
    if (wasRefused) form.current?.requestSubmit();
  };

  return (
    <Modal title={title} cancel={() => isBusy || close()}>
      <form ref={form} autocomplete="off" onSubmit={onSubmit} onInput={onInput}>
        {isBlocked && <NotVouched />}
        <FailureContext.Provider value={failure}>{children}</FailureContext.Provider>
        {failure && !failure.input && !wasRefused && <Fault error={failure.error} />}
        {needsSignIn && !isBusy && <SignInAgain logins={logins} confirmed={confirmed} />}

        <div class="buttons">
          <button ref={button} type="submit" class={destructive ? 'stop' : 'main'} disabled={isBusy || isBlocked}>
            {submit}
          </button>
          <button type="button" disabled={isBusy} onClick={close}>
            {t('Cancel')}
          </button>
          <span class="note" role="status">
            {isBusy && (
              <>
                <Ring is="turn" /> {progress}
              </>
            )}
          </span>
        </div>
      </form>
    </Modal>
  );
}
