// The operator's money for passes: what is left, what is waiting, and what that means for buyers.
import type { JSX } from 'preact';
import { sentence } from '../errors';
import { number, relative } from '../format';
import { t } from '../lang';
import { SetupLink } from '../setup/link';
import { Copy, Notice } from '../ui/bits';
import { useLoad } from '../use';
import { roughly, type Schemas } from './pass';

type Status = Schemas['ChainPayments'];
type Warning = Schemas['PaymentWarning'];

/** Empty while it loads, or if it cannot be loaded: the pages work without it. */
export const usePayments = (): Status[] => useLoad<Schemas['Payments']>('/v1/payments', 5_000).data?.chains ?? [];

const twoDigits = (n: number): number => Math.floor(Number(n.toPrecision(2)));

function titleOf({ code }: Warning): string {
  const all: Record<Warning['code'], string> = {
    'account-empty': t('The money for passes has run out'),
    'account-low': t('The money for passes is running low'),
    'balance-unknown': t('The blockchain cannot be reached'),
    'budget-used-up': t('No more passes can be claimed today'),
    'budget-low': t('Today’s budget for passes is running low'),
    'burn-waits': t('A pass has not been taken back yet'),
    'buyer-waits': t('A pass is late'),
    'step-waits': t('Something has been waiting for a long time'),
    'too-many-links': t('Not all links can be claimed at once'),
  };
  return all[code];
}

const needsMoney = ({ code }: Warning): boolean => code === 'account-empty' || code === 'account-low';

function adviceFor(w: Warning): string {
  if (needsMoney(w) || w.code === 'too-many-links') return t('Ask the operator to {remedy}.', { remedy: w.remedy });
  if (w.code === 'budget-low' || w.code === 'budget-used-up') return t('Ask the operator to raise the daily limit.');
  return t('Tell the operator. Nothing is lost: it continues by itself once the cause is gone.');
}

/** A notice for each warning, the urgent ones first. */
export function PaymentNotices({ chains }: { chains: Status[] }): JSX.Element {
  const all = chains.flatMap((status) => status.warnings.map((warning) => ({ status, warning })));
  return (
    <>
      {all
        .toSorted((a, b) => Number(b.warning.urgent) - Number(a.warning.urgent))
        .map(({ status, warning: w }) => (
          <Notice
            key={`${status.chain} ${w.code}`}
            sign={w.urgent ? 'cut' : 'idle'}
            bad={w.urgent}
            title={chains.length > 1 ? `${titleOf(w)} (${t('Chain {id}', { id: String(status.chain) })})` : titleOf(w)}
            buttons={needsMoney(w) && <Copy text={status.account} of={t('Address to top up')} />}
          >
            {sentence(w.detail)} {adviceFor(w)} <SetupLink />
          </Notice>
        ))}
    </>
  );
}

function stepName(step: Schemas['WaitingStep']['step']): string {
  const all: Record<typeof step, string> = {
    deploy: t('creating a pass'),
    sell: t('starting a sale'),
    gift: t('a gift'),
    claim: t('a claim'),
    renew: t('a renewal'),
    move: t('moving a pass'),
    take_back: t('taking a pass back'),
  };
  return all[step];
}

function Fact({ name, value }: { name: string; value: string }): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

/** The figures of one chain. `named` is for a studio that pays on several. */
export function PaymentFigures({ status: s, named }: { status: Status; named: boolean }): JSX.Element {
  const title = named ? t('Fees on chain {id}', { id: String(s.chain) }) : t('Fees');
  const cost = Number(s.pass_cost_wei ?? 0);
  const spent = { spent: roughly(s.spent_wei, s.chain), limit: roughly(s.daily_limit_wei, s.chain) };
  return (
    <section class="panel pass-fees" aria-label={title}>
      <h2>{title}</h2>
      <p class="note up1">{t('The operator pays the blockchain’s fees for your passes, up to a daily limit.')}</p>
      <dl class="facts up2">
        <Fact name={t('Balance')} value={s.balance_wei ? roughly(s.balance_wei, s.chain) : t('Not known yet')} />
        <Fact name={t('Spent today')} value={t('{spent} of {limit}', spent)} />
        {cost > 0 && (
          <Fact
            name={t('Claims left in today’s budget')}
            value={t('about {n}', { n: twoDigits(Number(s.claims_left_wei) / cost) })}
          />
        )}
        <Fact name={t('Unused links')} value={number(s.open_links)} />
        <Fact name={t('Waiting')} value={number(s.waiting)} />
      </dl>
      {s.oldest && (
        <p class="note up2">
          {t('Waiting longest: {step}, asked for {when}.', {
            step: stepName(s.oldest.step),
            when: relative(s.oldest.since),
          })}{' '}
          {s.oldest.detail && sentence(s.oldest.detail)}
        </p>
      )}
    </section>
  );
}

/** What the origin says when links are made that cost more than the operator can pay in a day. */
export const LinksWarning = ({ text }: { text: string | undefined }): JSX.Element | null =>
  text ? <p class="note stop up1 pass-warning">{sentence(text)}</p> : null;
