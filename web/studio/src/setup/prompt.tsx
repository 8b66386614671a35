// Leads owners from the studio's first page to the steps that are left.
import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { t } from '../lang';
import { to } from '../route';
import { useIsOwner, Who } from '../signin/who';
import { Ring } from '../ui/bits';
import { useLoad } from '../use';
import { useFacts } from './facts';
import { hasFailure, headingOf, type Setup, stepsOf } from './steps';

function wasDismissed(key: string): boolean {
  try {
    return localStorage.getItem(key) !== null;
  } catch {
    return false; // the browser blocks storage
  }
}

function rememberDismissal(key: string): void {
  try {
    localStorage.setItem(key, 'true');
  } catch {
    // The browser blocks storage, so the prompt returns with the next visit.
  }
}

/** Shows nothing unless the operator lets owners do the setup. */
export function SetupPrompt(): JSX.Element | null {
  const me = useContext(Who);
  const key = `streamgate-setup-dismissed-${me.id ?? me.kind}`;
  const [isDismissed, setDismissed] = useState(() => wasDismissed(key));
  const isWanted = useIsOwner() && !isDismissed;
  const setup = useLoad<Pick<Setup, 'enabled'>>(isWanted ? '/v1/setup?fields=enabled' : null).data;

  const dismiss = (): void => {
    rememberDismissal(key);
    setDismissed(true);
    document.getElementById('main')?.focus();
  };
  return setup?.enabled ? <StepsLeft dismiss={dismiss} /> : null;
}

function StepsLeft({ dismiss }: { dismiss: () => void }): JSX.Element | null {
  const { facts } = useFacts(60_000);
  const steps = facts ? stepsOf(facts) : [];
  const done = steps.filter((s) => s.isDone).length;
  if (done === steps.length || hasFailure(steps)) return null; // a failure has its banner

  return (
    <section class="notice setup-prompt lower" aria-label={t('Setup')}>
      <Ring is="part" done={(100 * done) / steps.length} />
      <b>{headingOf(steps)}</b>
      <span class="buttons">
        <a class="button" href={to('setup')}>
          {t('Finish the setup')}
        </a>
        <button type="button" class="plain" onClick={dismiss}>
          {t('Dismiss')}
        </button>
      </span>
    </section>
  );
}
