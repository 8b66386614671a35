// The page on which a site that sells opens: what it has earned, and what needs its creator.
import '../css/overview.css';
import type { JSX } from 'preact';
import { list } from '../format';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { to } from '../route';
import { SetupPage } from '../setup/page';
import { useIsOwner, useMay } from '../signin/who';
import { EmptyState, Failed, Fault, Notice, Skeleton } from '../ui/bits';
import { useLoad } from '../use';
import { currenciesOf, type Earnings, moneyText, monthName, totalsOf } from './earnings';
import { Figures } from './figures';
import { LatestPayments } from './latest';
import { Months } from './months';
import { Needs, SetupSummary } from './needs';

export function Overview(): JSX.Element {
  const earnings = useLoad<Earnings>('/v1/earnings', 60_000);
  const cards = useLoad<Schemas['Cards']>('/v1/cards', 60_000);
  const isOwner = useIsOwner();
  const error = earnings.error ?? cards.error;

  if (!earnings.data || !cards.data) {
    const again = (): void => {
      earnings.reload();
      cards.reload();
    };
    return error ? <Failed error={error} again={again} /> : <Skeleton />;
  }

  const { months, latest, members, unread } = earnings.data;
  const currencies = currenciesOf(months);
  if (!cards.data.sells && months.length === 0) return <FirstDay />;

  return (
    <div class="stack">
      <Heading of={earnings.data} />
      <Fault error={error} />
      {!!unread && (
        <Notice sign="part" done={50} title={t('Some earlier renewals are missing')}>
          {t('{n} orders from before the upgrade have not been read from Stripe.', { n: unread })}
        </Notice>
      )}
      <Figures of={earnings.data} />

      <div class="desk">
        <div class="stack urgent">
          <Needs cards={cards.data} pastDue={members?.past_due ?? 0} />
        </div>
        <div class="stack money">
          {currencies.map((currency) => (
            <Months
              key={currency}
              of={earnings.data as Earnings}
              currency={currency}
              isOnly={currencies.length === 1}
            />
          ))}
          {latest.length > 0 ? <LatestPayments all={latest} /> : <NoPayments />}
        </div>
        {isOwner && <SetupSummary />}
      </div>
    </div>
  );
}

function SellButton({ isMain }: { isMain: boolean }): JSX.Element | null {
  if (!useMay('videos:write')) return null;
  return (
    <a class={isMain ? 'button main' : 'button'} href={to('course', 'new')}>
      {t('Sell a course')}
    </a>
  );
}

function Heading({ of: { months, month, test } }: { of: Earnings }): JSX.Element {
  const home = useLoad<{ home_url?: string }>('/v1/site?fields=home_url').data?.home_url;
  const earned = totalsOf(months.filter((m) => m.month === month)).map((amount) => moneyText(amount));
  // A word joiner keeps a minus sign on the line of its amount.
  const values = { amount: list(earned).replaceAll('−', '−\u2060'), month: monthName(month) };

  return (
    <div class="head earned">
      <div>
        <h1>
          {earned.length > 0
            ? t('You have earned {amount} in {month}', values)
            : t('No payments yet in {month}', values)}
        </h1>
        <p>
          {t('By card, after refunds. It includes any tax, and Stripe’s fees are not deducted.')}{' '}
          {test && <b>{t('Payments with test cards count until you connect a live key.')}</b>}
        </p>
      </div>
      <div class="buttons">
        {home && (
          <a class="button" href={home} target="_blank" rel="noreferrer">
            {t('View your site')}
          </a>
        )}
        <SellButton isMain={false} />
      </div>
    </div>
  );
}

function NoPayments(): JSX.Element {
  return (
    <section class="panel" aria-labelledby="latest">
      <h2 id="latest">{t('Your earnings will appear here')}</h2>
      <p class="soft up1">{t('Share the address of your site, so that people find what you sell.')}</p>
    </section>
  );
}

/** For a site that has no price by card yet. */
function FirstDay(): JSX.Element {
  const text = t('Give it a title, lessons and a price. Your earnings will appear here.');
  if (!useIsOwner()) {
    return (
      <EmptyState sign="idle" title={t('Prepare your first course')} buttons={<SellButton isMain />}>
        {text}
      </EmptyState>
    );
  }

  return (
    <>
      <SetupPage />
      <section class="panel first-course" aria-labelledby="first-course">
        <div>
          <h2 id="first-course">{t('Prepare your first course')}</h2>
          <p class="note">{text}</p>
        </div>
        <SellButton isMain={false} />
      </section>
    </>
  );
}
