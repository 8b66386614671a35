// What a buyer sees on coming back from Stripe: what they have paid, and how to watch on another device.
import { t } from '../lang';
import { amountText, priceText } from '../pass/money';
import { dayOf } from '../pass/price';
import { make } from '../ui/dom';
import { facts } from '../ui/facts';
import { icon } from '../ui/icon';
import { startsText } from '../upcoming/starts';

/** The first payment of an order. `price` is what a membership renews at. */
export interface Payment {
  amount: string;
  every?: 'month' | 'year';
  price?: string;
  tax_on_top?: boolean;
  trial_until?: string;
}

export interface Purchase {
  payment: Payment;
  /** What the checkout has called it. */
  title: string;
  isCourse: boolean;
  cover?: string | undefined;
  startsAt?: string | undefined;
}

const stored = 'streamgate:paid';

/** Hands a purchase over to the page of its link. Only this tab learns of it, because a link may be a gift. */
export function notePurchase(link: string, purchase: Purchase): void {
  try {
    sessionStorage.setItem(stored, JSON.stringify({ link, purchase }));
  } catch {
    // The email confirms the payment too.
  }
}

export function purchaseOf(link: string): Purchase | undefined {
  try {
    const last = JSON.parse(sessionStorage.getItem(stored) ?? 'null');
    return last?.link === link ? last.purchase : undefined;
  } catch {
    return undefined;
  }
}

export function sums({ payment, title, startsAt }: Purchase, email = ''): HTMLElement {
  const { amount, every, price = amount, trial_until: trialEnd } = payment;
  return facts([
    [t('You bought'), title],
    [t('When'), startsAt && startsText({ publish_at: startsAt })],
    [t('Paid'), every ? amountText(amount) : t('{price}, once', { price: amountText(amount) })],
    [t('Free until'), trialEnd && dayOf(trialEnd)],
    [t('Renews at'), every && priceText({ ...payment, price })],
    [t('Your account'), email],
  ]);
}

export function otherDevices(): HTMLElement {
  const how = t('Choose “Sign in” there, and we email you a code.');
  const words = make('div', {}, make('b', {}, t('Watch on another device')), make('small', {}, how));
  return make('div', { class: 'panel item' }, icon('laptop'), words);
}
