// The earnings in one currency: a chart of twelve months, what was sold in one of them, and all months as a table.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { number } from '../format';
import { t } from '../lang';
import { Fault } from '../ui/bits';
import { useLoad } from '../use';
import {
  currencyOf,
  type Earnings,
  type Month,
  moneyText,
  monthAndYear,
  monthBefore,
  monthName,
  numberOf,
  roundText,
  sumsOf,
} from './earnings';

const monthsInChart = 12;

interface MonthsProps {
  of: Earnings;
  currency: string;
  /** False if the site has other currencies too. */
  isOnly: boolean;
}

export function Months({ of: earnings, currency, isOnly }: MonthsProps): JSX.Element {
  const [chosen, choose] = useState<string>();
  const month = chosen ?? earnings.month;
  const earlier = useLoad<Earnings>(month === earnings.month ? null : `/v1/earnings?from=${month}&to=${month}`);
  const sold = month === earnings.month ? earnings : earlier.data;
  const shown = Array.from({ length: monthsInChart }, (_, i) =>
    sumsOf(earnings.months, monthBefore(earnings.month, monthsInChart - 1 - i), currency),
  );

  return (
    <section class="panel earnings" aria-labelledby={`earnings-${currency}`}>
      <div class="part-head">
        <h2 id={`earnings-${currency}`}>
          {isOnly ? t('Earnings by month') : t('Earnings by month, in {currency}', { currency })}
        </h2>
        <p class="legend" aria-hidden="true">
          <i class="from-purchases" />
          {t('Purchases')}
          <i class="from-members" />
          {t('Memberships')}
        </p>
      </div>
      <Bars months={shown} chosen={month} choose={choose} />
      <Fault error={earlier.error} />
      {sold && <Sold plans={sold.plans} sums={sumsOf(sold.months, month, currency)} />}
      <AllMonths months={earnings.months.filter((m) => m.currency === currency)} />
    </section>
  );
}

function Bars(props: { months: Month[]; chosen: string; choose: (month: string) => void }): JSX.Element {
  const positive = (amount: string): number => Math.max(0, numberOf(amount));
  const most = Math.max(...props.months.map((m) => positive(m.earned)));

  // Refunds can make one part negative. The bar's height is still what was earned.
  const partOf = (m: Month, amount: string): Record<string, string> => {
    const share = positive(amount) / (positive(m.from_purchases) + positive(m.from_memberships));
    return { '--part': String((share * positive(m.earned)) / most || 0) };
  };

  return (
    <div class="months">
      {props.months.map((m) => (
        <button
          type="button"
          key={m.month}
          aria-pressed={m.month === props.chosen}
          onClick={() => props.choose(m.month)}
        >
          <span>{numberOf(m.earned) !== 0 && roundText(m.earned)}</span>
          <i class="from-purchases" style={partOf(m, m.from_purchases)} />
          <i class="from-members" style={partOf(m, m.from_memberships)} />
          <span>{monthName(m.month, { month: 'short' })}</span>
        </button>
      ))}
    </div>
  );
}

function planName({ pass_name: name, pass, every }: Earnings['plans'][number]): string {
  const values = { name: name || pass };
  if (!every) return values.name;
  return every === 'month' ? t('{name}, monthly', values) : t('{name}, yearly', values);
}

function Line({ name, cells }: { name: string; cells: string[] }): JSX.Element {
  return (
    <tr>
      <th scope="row">{name}</th>
      {cells.map((cell, i) => (
        <td key={i}>{cell}</td>
      ))}
    </tr>
  );
}

function Head({ names }: { names: string[] }): JSX.Element {
  return (
    <thead>
      <tr>
        {names.map((name) => (
          <th key={name} scope="col">
            {name}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function Sold({ plans, sums }: { plans: Earnings['plans']; sums: Month }): JSX.Element {
  const own = plans.filter((p) => currencyOf(p.paid) === sums.currency);
  const hasCents = [sums.refunded, sums.disputed, ...own.map((p) => p.paid)].some((amount) => amount.includes('.'));
  const text = (amount: string): string => moneyText(amount, hasCents);

  return (
    <table class="ledger">
      <Head names={[monthAndYear(sums.month), t('Payments'), t('Amount')]} />
      <tbody>
        {own.map((p) => (
          <Line key={`${p.pass} ${p.every}`} name={planName(p)} cells={[number(p.payments), text(p.paid)]} />
        ))}
        {sums.refunds > 0 && (
          <Line name={t('{n} refunds', { n: sums.refunds })} cells={['', text(`-${sums.refunded}`)]} />
        )}
        {sums.disputes > 0 && (
          <Line name={t('{n} disputes', { n: sums.disputes })} cells={['', text(`-${sums.disputed}`)]} />
        )}
      </tbody>
      <tfoot>
        <Line name={t('Earned')} cells={[number(sums.payments), text(sums.earned)]} />
      </tfoot>
    </table>
  );
}

function AllMonths({ months }: { months: Month[] }): JSX.Element {
  const amountsOf = (m: Month): string[] => [m.from_memberships, m.from_purchases, m.earned];
  const hasCents = months.flatMap(amountsOf).some((amount) => amount.includes('.'));

  return (
    <details>
      <summary>{t('All months as a table')}</summary>
      <table class="ledger">
        <Head names={[t('Month'), t('Members'), t('Purchases'), t('Earned')]} />
        <tbody>
          {[...months].reverse().map((m) => (
            <Line
              key={m.month}
              name={monthName(m.month, { month: 'short', year: 'numeric' })}
              cells={amountsOf(m).map((amount) => moneyText(amount, hasCents))}
            />
          ))}
        </tbody>
      </table>
      <a class="button up2" href="/v1/earnings:export" download>
        {t('Export the months as CSV')}
      </a>
    </details>
  );
}
