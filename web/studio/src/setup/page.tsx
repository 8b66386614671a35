// The steps that an owner takes before the site sells, and how each stands.
import '../css/setup.css';
import type { JSX } from 'preact';
import { t } from '../lang';
import { useIsOwner } from '../signin/who';
import { EmptyState, Failed, Fault, Skeleton } from '../ui/bits';
import { AccountStep } from './account';
import { BackupsStep } from './backups';
import { CardsStep } from './cards';
import { ChainStep } from './chain';
import { PageContext } from './context';
import { useFacts } from './facts';
import { MailStep } from './mail';
import { PasskeyStep } from './passkey';
import { hasFailure, headingOf, type Step, stepsOf } from './steps';

export function SetupPage(): JSX.Element {
  if (useIsOwner()) return <Checklist />;
  return <EmptyState sign="no" title={t('Only owners can set up the site')} />;
}

function adviceFor(steps: Step[]): string {
  if (hasFailure(steps)) return t('The list says what has failed, and you can repair it there.');
  if (steps.every((s) => s.isDone)) return t('Come back here to replace a key or to top up the paying account.');
  return t('You can upload videos meanwhile, and publish free ones.');
}

function Checklist(): JSX.Element {
  const { facts, error, refresh } = useFacts(3_000);
  if (!facts) return error ? <Failed error={error} again={() => refresh()} /> : <Skeleton />;

  const steps = stepsOf(facts);
  const done = steps.filter((s) => s.isDone).length;

  return (
    <div class="setup">
      <div class="head">
        <div>
          <h1>{headingOf(steps)}</h1>
          <p>{adviceFor(steps)}</p>
          {!facts.setup.restarting && <Fault error={error} />}
        </div>
      </div>

      {!facts.setup.enabled && (
        <p class="notice lower">
          <span>
            {t(
              'The chain, email and backups are set in the configuration file. To let owners set them here, the operator adds:',
            )}{' '}
            <code>origin.studio_setup: true</code>
          </span>
        </p>
      )}

      <section class="panel" aria-labelledby="setup-title">
        <div class="setup-progress">
          <h2 id="setup-title">{t('Setup')}</h2>
          <p class="note" role="status">
            {t('{done} of {all} done', { done, all: steps.length })}
          </p>
          <span class="bar near" aria-hidden="true">
            <i style={{ width: `${(100 * done) / steps.length}%` }} />
          </span>
        </div>
        <PageContext.Provider value={{ ...facts, steps, refresh }}>
          <ol>
            <ChainStep />
            <AccountStep />
            <CardsStep />
            <MailStep />
            <BackupsStep />
            {facts.logins && !facts.logins.usesSSO && <PasskeyStep logins={facts.logins} />}
          </ol>
        </PageContext.Provider>
      </section>
    </div>
  );
}
