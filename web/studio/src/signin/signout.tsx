// The button that ends the studio's session.
import type { JSX } from 'preact';
import { t } from '../lang';
import { mayLeave } from '../saving/unsaved';
import { useAct } from '../use';
import { signOut } from './login';

/** Calls `done` and reloads the page once the session has ended. Otherwise it says that the session goes on. */
export function SignOutButton(props: { label: string; class?: string; done?: () => void }): JSX.Element {
  const act = useAct();
  const leave = async (): Promise<void> => {
    if (!(await mayLeave())) return;
    await signOut();
    props.done?.();
    location.reload();
  };

  return (
    <>
      <button type="button" class={props.class} onClick={() => void act.run(leave)}>
        {props.label}
      </button>
      {act.error !== undefined && (
        <span class="stop" role="alert">
          {t('Signing out failed, so you are still signed in. Try again.')}
        </span>
      )}
    </>
  );
}
