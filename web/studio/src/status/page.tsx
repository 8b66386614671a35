// Whether the site works: each check with its remedy, and who hears when one fails.
import '../css/status.css';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { pageOf, type Schemas } from '../passes/pass';
import { SetupLink } from '../setup/link';
import { useIsOwner, useMay } from '../signin/who';
import { Failed, Fault, Ring, type RingState, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { Alerts } from './alerts';
import { ProviderCalls } from './calls';
import { capitalized } from './words';

type Check = Schemas['SiteCheck'];

/** The checks whose work the origin repeats on request. It retries the others within seconds. */
const retried = ['cards', 'mail', 'backups'];

/** The checks of what owners enter on the page Setup. */
const inSetup = ['chain', 'paying_account', 'cards', 'mail', 'backups'];

function titleOf({ name }: Check): string {
  const all: Record<string, string> = {
    chain: t('Chain'),
    paying_account: t('Paying account'),
    cards: t('Cards'),
    mail: t('Email'),
    backups: t('Backups'),
    videos: t('Videos'),
    nodes: t('Servers'),
    webhooks: t('Webhooks'),
    sso: t('Single sign-on'),
    alerts: t('Alerts'),
  };
  return all[name] ?? name;
}

function verdictOf(c: Check): { sign: RingState; word: string } {
  switch (c.state) {
    case 'ok':
      return { sign: 'in', word: t('Works') };
    case 'warning':
      return { sign: 'no', word: t('Needs attention') };
    case 'failing':
      return { sign: 'cut', word: c.since ? t('Failing since {when}', { when: moment(c.since) }) : t('Failing') };
    case 'off':
      return { sign: 'idle', word: t('Not set up') };
  }
}

function headingOf(checks: Check[]): string {
  if (checks.some((c) => c.state === 'failing')) return t('Something is not working');
  if (checks.some((c) => c.state === 'warning')) return t('Nothing is failing, but something needs attention');
  return checks.some((c) => c.state === 'off') ? t('Everything that is set up works') : t('Everything works');
}

export function StatusPage(): JSX.Element {
  const report = useLoad<Schemas['SiteChecks']>('/v1/checks', 5_000);
  const isOwner = useIsOwner();
  if (!report.data) return report.error ? <Failed error={report.error} again={report.reload} /> : <Skeleton />;

  const { checks, checked_at } = report.data;
  return (
    <div class="status">
      <div class="head">
        <div>
          <h1>{report.error ? t('The checks cannot be loaded') : headingOf(checks)}</h1>
          <p>{t('Checked at {when}.', { when: moment(checked_at) })}</p>
          <Fault error={report.error} />
        </div>
      </div>
      <ul class="sheet" aria-label={t('Checks')}>
        {checks.map((c) => (
          <Row key={c.name} check={c} />
        ))}
      </ul>
      <ProviderCalls />
      {isOwner && <Alerts changed={report.reload} />}
    </div>
  );
}

function Row({ check: c }: { check: Check }): JSX.Element {
  const { sign, word } = verdictOf(c);
  const mayRetry = useMay('nodes:write') && c.state === 'failing' && retried.includes(c.name);

  return (
    <li class="check" data-name={c.name} data-state={c.state}>
      <h2>{titleOf(c)}</h2>
      <p class={c.state === 'failing' ? 'standing stop' : 'standing'}>
        <Ring is={sign} /> {word}
      </p>
      <div>
        <p>{sentence(c.summary)}</p>
        {c.detail !== c.summary && <p class="note">{capitalized(c.detail)}</p>}
        {c.remedy && (
          <p class="note remedy">
            <b>{t('What to do:')}</b> {c.remedy}.
          </p>
        )}
        {c.pass && c.chain && (
          <p class="note">
            <a href={pageOf({ chain: c.chain, contract: c.pass }, 'sales')}>{t('Open the pass')}</a>
          </p>
        )}
        {inSetup.includes(c.name) && !c.pass && (
          <p class="note">
            <SetupLink />
          </p>
        )}
        {mayRetry && <Retry />}
      </div>
    </li>
  );
}

function Retry(): JSX.Element {
  const act = useAct();
  const [isAsked, setAsked] = useState(false);
  const retry = (): void => void act.run(() => call('POST', '/v1/checks:retry')).then(setAsked);

  return (
    <div class="buttons up1">
      <button type="button" disabled={act.busy} onClick={retry}>
        {t('Try again now')}
      </button>
      <span class="note" role="status">
        {isAsked && t('The result appears here in a moment.')}
      </span>
      <Fault error={act.error} />
    </div>
  );
}
