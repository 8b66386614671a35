// One step in the list, and the parts that several steps share.
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { sentence } from '../errors';
import { t } from '../lang';
import { to } from '../route';
import { capitalized } from '../status/words';
import { useSetup } from './context';
import type { Check, StepName } from './steps';

interface RowProps {
  name: StepName;
  title: string;
  /** The button that begins the step. */
  action?: { label: string; open: () => void } | false;
  children: ComponentChildren;
}

export function Row({ name, title, action, children }: RowProps): JSX.Element {
  const { steps } = useSetup();
  const index = steps.findIndex((s) => s.name === name);
  const { isDone = false, check } = steps[index] ?? {};
  const isNext = index === steps.findIndex((s) => !s.isDone);

  // The button disappears once the step is done, possibly while it has the focus.
  const heading = useRef<HTMLHeadingElement>(null);
  const hasAction = !!action;
  useLayoutEffect(() => {
    if (!hasAction) return undefined;
    return () => {
      setTimeout(() => document.activeElement === document.body && heading.current?.focus({ preventScroll: true }));
    };
  }, [hasAction]);

  return (
    <li class={isNext ? 'setup-step next' : 'setup-step'} data-name={name} data-done={String(isDone)}>
      <span class="setup-sign" role="img" aria-label={isDone ? t('Done') : t('Not done')}>
        {!isDone && index + 1}
      </span>
      <div class="setup-body">
        <h3 ref={heading} tabIndex={-1}>
          {title}
        </h3>
        {check?.state === 'failing' && <Failure check={check} />}
        {children}
      </div>
      {action && (
        <button type="button" class={isNext ? 'main' : ''} onClick={action.open}>
          {action.label}
        </button>
      )}
    </li>
  );
}

function Failure({ check }: { check: Check }): JSX.Element {
  return (
    <div class="setup-failure">
      <p class="stop">{sentence(check.summary)}</p>
      {check.detail !== check.summary && <p>{capitalized(check.detail)}</p>}
      <a href={to('status')}>{t('See what to do')}</a>
    </div>
  );
}

/** What the step's check warns of, if anything. */
export function Warning({ name }: { name: StepName }): JSX.Element | null {
  const check = useSetup().checks.find((c) => c.name === name);
  if (check?.state !== 'warning') return null;

  return (
    <p class="setup-warning">
      {sentence(check.summary)} <a href={to('status')}>{t('See why')}</a>
    </p>
  );
}

/** A quiet button that opens a dialog. */
export function Action({ label, open }: { label: string; open: () => void }): JSX.Element {
  return (
    <button type="button" class="plain flush" onClick={open}>
      {label}
    </button>
  );
}

/** Says that the configuration file has this entry, and offers to enter it in the studio too. */
export function SetInFile({ overridden, move }: { overridden: boolean; move: () => void }): JSX.Element {
  const { enabled } = useSetup().setup;

  return (
    <>
      <p>
        {t('The configuration file sets this, and overrides the studio.')}{' '}
        {overridden && t('The entry that was saved in the studio is not in use.')}
      </p>
      {enabled && (
        <div class="buttons">
          <Action label={t('Move it to the studio')} open={move} />
        </div>
      )}
    </>
  );
}

/** Opens a dialog whose entry the configuration file overrides. */
export function MoveNote(): JSX.Element {
  return (
    <p class="notice">
      {t(
        'What you save here takes effect once the operator removes this entry from the configuration file and restarts the server. Until then, the file’s entry stays in use.',
      )}
    </p>
  );
}
