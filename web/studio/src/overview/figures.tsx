// The row of figures at the top of the overview.
import type { ComponentChildren, JSX } from 'preact';
import { number } from '../format';
import { t } from '../lang';
import { type Earnings, moneyText, monthBefore, monthName, totalsOf } from './earnings';

function Figure(props: { name: string; values: string[]; children: ComponentChildren }): JSX.Element {
  return (
    <div>
      <dt>{props.name}</dt>
      <dd>
        {(props.values.length > 0 ? props.values : ['0']).map((value) => (
          <b key={value}>{value}</b>
        ))}
        <small>{props.children}</small>
      </dd>
    </div>
  );
}

const written = (amounts: string[]): string[] => amounts.map((amount) => moneyText(amount));

export function Figures({ of: { months, month, members } }: { of: Earnings }): JSX.Element {
  const year = month.slice(0, 4);
  const earnedIn = (prefix: string): string[] => written(totalsOf(months.filter((m) => m.month.startsWith(prefix))));
  const purchasesIn = (which: string): number => months.reduce((n, m) => n + (m.month === which ? m.purchases : 0), 0);
  const lastYear = String(Number(year) - 1);
  const lastMonth = monthBefore(month, 1);

  return (
    <dl class="panel key-figures">
      <Figure name={t('Earned in {year}', { year })} values={earnedIn(year)}>
        {earnedIn(lastYear).length > 0
          ? t('{amount} in {when}', { amount: earnedIn(lastYear).join(', '), when: lastYear })
          : t('since 1 January')}
      </Figure>
      {members && (
        <>
          <Figure name={t('Members')} values={[number(members.count)]}>
            {t('{joined} joined and {left} cancelled in 30 days', { joined: members.new, left: members.cancellations })}
          </Figure>
          <Figure name={t('Recurring income')} values={written(members.monthly_income)}>
            {t('expected a month')}
          </Figure>
        </>
      )}
      <Figure name={t('Purchases in {month}', { month: monthName(month) })} values={[number(purchasesIn(month))]}>
        {t('{amount} in {when}', { amount: purchasesIn(lastMonth), when: monthName(lastMonth) })}
      </Figure>
    </dl>
  );
}
