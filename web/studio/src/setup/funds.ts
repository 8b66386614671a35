// How many sales the paying account covers, and how much to send to it. Amounts are in wei, and approximate.
import { t } from '../lang';
import type { Payments } from './steps';

type Funds = Pick<Payments, 'balance_wei' | 'reserve_wei' | 'pass_cost_wei' | 'daily_limit_wei'>;

/** The origin warns below one day's limit. With just that much, the first sale would bring the warning back. */
const daysToCover = 2;

/** With money for fewer sales, the origin counts the account as empty. */
const lastSales = 5;

/** Above so many sales, more money would change nothing that an owner can see. */
const plenty = 1e6;

/** The reserve only pays for taking passes back. The result is negative below it. */
const spendable = (f: Funds): number => Number(f.balance_wei ?? 0) - Number(f.reserve_wei ?? 0);

/** The value of a number's second digit: 10 for 345. */
const secondDigitOf = (n: number): number => 10 ** Math.max(Math.floor(Math.log10(n)) - 1, 0);

/** What to send, rounded up to two digits. 0 unless the balance is known and low. */
export function suggestedAmount(f: Funds): number {
  const limit = Number(f.daily_limit_wei);
  const isLow = spendable(f) < limit || salesCovered(f) < lastSales;
  if (!f.balance_wei || !isLow || (Number(f.pass_cost_wei) > 0 && salesCovered(f) > plenty)) return 0;

  const perDay = Math.max(limit, lastSales * Number(f.pass_cost_wei ?? 0));
  const missing = daysToCover * perDay - spendable(f);
  return Math.ceil(missing / secondDigitOf(missing)) * secondDigitOf(missing);
}

/** How many sales the account covers once `added` has arrived, rounded down to two digits. Infinite without fees. */
export function salesCovered(f: Funds, added = 0): number {
  const cost = Number(f.pass_cost_wei ?? 0);
  if (cost === 0) return Number.POSITIVE_INFINITY;

  const sales = Math.floor((spendable(f) + added) / cost);
  return sales < 1 ? 0 : sales - (sales % secondDigitOf(sales));
}

export function salesInWords(n: number): string {
  if (n === 0) return t('no sales');
  if (n === Number.POSITIVE_INFINITY) return t('any number of sales');
  return n > plenty ? t('over a million sales') : t('about {n} sales', { n });
}
