// How the storefront speaks of a course and its prices. Pure: no DOM, no network.
import type { Offer, Plan } from '../api/api';
import { spoken, t } from '../lang';
import { chargeText, parseAmount, priceText } from '../pass/money';
import { cardPlans } from './bycard';

/** Such as "3 hr 6 min" or "24 min". Empty if the length is not known. */
export function lengthText(seconds = 0): string {
  const part = (n: number, unit: string): string => n.toLocaleString(spoken(), { style: 'unit', unit });
  if (seconds < 1) return '';
  if (seconds < 59.5) return part(Math.round(seconds), 'second');

  const minutes = Math.round(seconds / 60);
  const hours = minutes >= 60 ? part(Math.floor(minutes / 60), 'hour') : '';
  const rest = minutes % 60 > 0 ? part(minutes % 60, 'minute') : '';
  return `${hours} ${rest}`.trim();
}

/** The parts of a line that are there, with a dot between them. */
export const dotted = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

const amountOf = (plan: Plan): number => parseAmount(plan.price ?? '').value;

function cheapest(plans: Plan[]): Plan | undefined {
  return plans.reduce<Plan | undefined>((best, p) => (best && amountOf(best) <= amountOf(p) ? best : p), undefined);
}

/** The prices that a line has room for: the lowest single payment and membership, for the whole course if possible. */
export function entryPlans(offer: Offer | undefined): { once: Plan | undefined; member: Plan | undefined } {
  const enough = cardPlans(offer).filter((p) => p.sufficient);
  const whole = enough.filter((p) => p.opens_series);
  const plans = whole.length > 0 ? whole : enough;
  return { once: cheapest(plans.filter((p) => !p.every)), member: cheapest(plans.filter((p) => p.every)) };
}

/** The plan that a page suggests: the creator's own choice, or else the lowest price. */
export function firstPlan(offer: Offer | undefined): Plan | undefined {
  const { once, member } = entryPlans(offer);
  const [first] = cardPlans(offer);
  return first?.words ? first : (once ?? member ?? first);
}

/** Such as "€79 once, or €9.50 a month as a member." Empty without a price by card. */
export function priceLine(offer: Offer | undefined): string {
  const { once, member } = entryPlans(offer);
  const price = chargeText(once ?? {});
  if (once && member) return t('{price} once, or {member} as a member.', { price, member: priceText(member) });
  if (member) return t('{price}. Cancel at any time.', { price: priceText(member) });
  return once ? t('{price}, paid once.', { price }) : '';
}
