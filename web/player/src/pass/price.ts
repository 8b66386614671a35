// Prices by card, and what a member reads about their payments.
import { spoken, t } from '../lang';
import type { Choice } from '../ui/choice';
import { dateOf } from './ending';

/** The payments that renew a pass. */
export interface Membership {
  state: 'active' | 'past_due' | 'ending' | 'ended';
  price: string;
  every: 'month' | 'year';
  paid_until: string;
  portal_url?: string;
}

/** An amount as the origin writes it, "9.50 EUR", as the reader does. The code stays, because many currencies use $. */
export function amountText(text: string): string {
  const [amount = '', currency = ''] = text.split(' ');
  const digits = amount.includes('.') ? 2 : 0;
  return `${Number(amount).toLocaleString(spoken(), { minimumFractionDigits: digits })} ${currency}`;
}

export function priceText({ price, every }: { price: string; every?: string | undefined }): string {
  const amount = { price: amountText(price) };
  if (!every) return amount.price;
  return every === 'month' ? t('{price} a month', amount) : t('{price} a year', amount);
}

/** Whether the member should rather use the portal than buy again. */
export const isRunning = (m: Membership | undefined): m is Membership => !!m && m.state !== 'ended';

const dayOf = (iso: string): string => new Date(iso).toLocaleDateString(spoken(), { dateStyle: 'long' });

/** What happens next to a running membership, whose pass ends at `endsAt`. */
export function membershipText(m: Membership, endsAt: string | undefined, hasEnded = false): string {
  const date = dateOf(endsAt ?? m.paid_until);
  if (m.state === 'active')
    return t('Your membership ({price}) renews on {date}.', { price: priceText(m), date: dayOf(m.paid_until) });
  if (m.state === 'ending') return t('Your membership is cancelled. You can watch until {date}.', { date });
  return hasEnded
    ? t('Your last payment failed. Update your card to continue watching.')
    : t('Your last payment failed. Update your card, or your access ends on {date}.', { date });
}

/** The way to Stripe's portal, which signs members in by email. */
export function portalChoice({ state, portal_url: href }: Partial<Membership>): Choice[] {
  const label = state === 'past_due' ? t('Update your card') : t('Manage your membership');
  const isPage = href && /^https?:/.test(href);
  return isPage
    ? [{ label, action: 'portal', href, newTab: true, main: state === 'past_due', run: () => undefined }]
    : [];
}
