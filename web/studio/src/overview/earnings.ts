// Months and amounts of the overview. Amounts are text such as "-9.50 EUR", and no sum mixes currencies.
import { spoken } from '../lang';
import type { Schemas } from '../passes/pass';

export type Earnings = Schemas['Earnings'];
export type Month = Schemas['MonthEarnings'];

export const numberOf = (amount: string): number => Number(amount.split(' ')[0]);
export const currencyOf = (amount: string): string => amount.split(' ')[1] ?? '';

function write(n: number, currency: string, how: Intl.NumberFormatOptions): string {
  return new Intl.NumberFormat(spoken(), { style: 'currency', currency, ...how }).format(n).replace('-', '−');
}

/** Such as €3,466 or −€9.50. With `hasCents`, columns of amounts line up. */
export function moneyText(amount: string, hasCents = amount.includes('.')): string {
  const digits = hasCents ? 2 : 0;
  return write(numberOf(amount), currencyOf(amount), { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** Short enough to stand above a bar. */
export function roundText(amount: string): string {
  const n = numberOf(amount);
  const how = Math.abs(n) < 10_000 ? { maximumFractionDigits: 0 } : ({ notation: 'compact' } as const);
  return write(n, currencyOf(amount), how);
}

/** The currencies of some months, the one with the most payments first. */
export function currenciesOf(months: Month[]): string[] {
  const payments = new Map<string, number>();
  for (const m of months) payments.set(m.currency, (payments.get(m.currency) ?? 0) + m.payments);
  return [...payments].sort((a, b) => b[1] - a[1]).map(([currency]) => currency);
}

/** What some months have earned, with one amount for each currency. */
export function totalsOf(months: Month[]): string[] {
  return currenciesOf(months).map((currency) => {
    const own = months.filter((m) => m.currency === currency);
    const cents = own.reduce((sum, m) => sum + Math.round(100 * numberOf(m.earned)), 0);
    return `${cents / 100} ${currency}`;
  });
}

/** Goes back by `n` months. */
export function monthBefore(month: string, n: number): string {
  const first = new Date(`${month}-01T00:00:00Z`);
  first.setUTCMonth(first.getUTCMonth() - n);
  return first.toISOString().slice(0, 7);
}

export function monthName(month: string, how: Intl.DateTimeFormatOptions = { month: 'long' }): string {
  return new Intl.DateTimeFormat(spoken(), { ...how, timeZone: 'UTC' }).format(new Date(`${month}-01T00:00:00Z`));
}

export const monthAndYear = (month: string): string => monthName(month, { month: 'long', year: 'numeric' });

/** The sums of a month, even if no money has moved in it. */
export function sumsOf(months: Month[], month: string, currency: string): Month {
  const none = `0 ${currency}`;
  return (
    months.find((m) => m.month === month && m.currency === currency) ?? {
      month,
      currency,
      payments: 0,
      paid: none,
      refunds: 0,
      refunded: none,
      disputes: 0,
      disputed: none,
      earned: none,
      purchases: 0,
      from_purchases: none,
      from_memberships: none,
    }
  );
}
