// What the creator must do, and how the site's setup stands.
import type { JSX } from 'preact';
import { sentence } from '../errors';
import { t } from '../lang';
import { pageOf, type Schemas } from '../passes/pass';
import { to } from '../route';
import { useFacts } from '../setup/facts';
import { type Check, type Step, type StepName, stepsOf } from '../setup/steps';
import { capitalized } from '../status/words';
import { Ring } from '../ui/bits';
import { useLoad } from '../use';

interface Need {
  title: string;
  detail: string;
  action: string;
  href: string;
  isUrgent?: boolean;
}

function needOf({ name, summary, detail, state, pass, chain }: Check): Need {
  const isAccount = name === 'paying_account';
  return {
    title: sentence(summary).replace(/\.$/, ''),
    detail: detail === summary ? '' : capitalized(detail),
    action: pass ? t('Open the pass') : t('See what to do'),
    href: pass && chain ? pageOf({ chain, contract: pass }, 'sales') : to('status'),
    isUrgent: state === 'failing' || isAccount,
  };
}

function needsOf(checks: Check[], cards: Schemas['Cards'], pastDue: number, disputes: number): Need[] {
  const { attention = 0 } = cards;
  const isAboutOrders = (c: Check): boolean => c.name === 'cards' && attention > 0 && !cards.problem && !c.pass;
  const all = checks.filter((c) => (c.state === 'failing' || c.state === 'warning') && !isAboutOrders(c)).map(needOf);

  if (attention > 0) {
    all.push({
      title: t('{n} orders need attention', { n: attention }),
      detail: t('Each says what has happened, and what you can do.'),
      action: t('See the orders'),
      href: to('passes'),
      isUrgent: true,
    });
  }
  if (disputes > 0) {
    all.push({
      title: t('{n} payments were disputed lately', { n: disputes }),
      detail: t('Unless you answer in Stripe’s dashboard before its deadline, the money is lost.'),
      action: t('Open Stripe'),
      href: 'https://dashboard.stripe.com/disputes',
      isUrgent: true,
    });
  }
  if (pastDue > 0) {
    all.push({
      title: t('{n} members’ payments have failed', { n: pastDue }),
      detail: t('Stripe tries the card again. Their access ends two days after the time that they have paid for.'),
      action: t('See the members'),
      href: `${to('customers')}?payment=failed`,
    });
  }
  return all.sort((a, b) => Number(!a.isUrgent) - Number(!b.isUrgent));
}

/** Banks allow at most so long for the answer to a dispute, in ms. */
const answerTime = 21 * 86_400_000;

function useRecentDisputes(): number {
  const path = '/v1/card_orders?state=disputed&page_size=200&fields=entries';
  const orders = useLoad<Schemas['ListCardOrdersResponse']>(path, 60_000).data?.card_orders ?? [];
  const entries = orders.flatMap((order) => order.entries ?? []);
  return entries.filter((e) => e.kind === 'dispute' && Date.now() - Date.parse(e.time) < answerTime).length;
}

export function Needs({ cards, pastDue }: { cards: Schemas['Cards']; pastDue: number }): JSX.Element | null {
  const checks = useLoad<Schemas['SiteChecks']>('/v1/checks', 60_000);
  const disputes = useRecentDisputes();
  if (!checks.data && !checks.error) return null;

  const all = needsOf(checks.data?.checks ?? [], cards, pastDue, disputes);
  if (all.length === 0 && checks.error) return null;

  return (
    <section class="panel needs" aria-labelledby="needs">
      <h2 id="needs">{all.length > 0 ? t('{n} things need you', { n: all.length }) : t('Nothing needs you')}</h2>
      <ul class="brief">
        {all.map((need, i) => (
          <li key={need.title}>
            <Ring is={need.isUrgent ? 'cut' : 'idle'} />
            <div>
              <b>{need.title}</b>
              <small>{need.detail}</small>
              <a class={i === 0 && need.isUrgent ? 'button main' : 'button'} href={need.href}>
                {need.action}
              </a>
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}

const stepTitle = (name: StepName): string =>
  ({
    chain: t('Chain'),
    paying_account: t('Paying account'),
    cards: t('Cards'),
    mail: t('Email'),
    backups: t('Backups'),
    passkey: t('Second passkey'),
  })[name];

function stateOf({ isDone, check }: Step): string {
  if (check?.state === 'failing' || check?.state === 'warning') return sentence(check.summary);
  if (isDone && check?.name === 'backups' && check.state === 'off') return t('Declined');
  return isDone ? t('In order') : t('Not set up yet');
}

/** For owners. */
export function SetupSummary(): JSX.Element | null {
  const { facts } = useFacts(60_000);
  if (!facts) return null;
  const steps = stepsOf(facts);
  const done = steps.filter((s) => s.isDone).length;

  return (
    <section class="panel" aria-labelledby="setup-summary">
      <div class="part-head">
        <h2 id="setup-summary">
          <a href={to('setup')}>{t('Setup')}</a>
        </h2>
        <p class="note">{t('{done} of {all} done', { done, all: steps.length })}</p>
      </div>
      <ul class="brief">
        {steps.map((step) => (
          <li key={step.name}>
            <Ring is={step.isDone ? 'in' : 'idle'} />
            <div>
              <b>{stepTitle(step.name)}</b>
              <small>{stateOf(step)}</small>
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}
