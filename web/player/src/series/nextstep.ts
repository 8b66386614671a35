// The main button on the page of a series: a stranger buys, a failed card is updated, a former member rejoins, and a
// customer goes on watching. Pure: no DOM, no network.
import type { Plan } from '../api/api';
import { t } from '../lang';
import { chargeText, priceText } from '../pass/money';
import { planURL, plansOf } from '../pass/plans';
import { canBeMended, membershipText, portalChoice } from '../pass/price';
import { isOnChain } from '../shop/bycard';
import { type Promotion, wayTo } from '../shop/promotion';
import { firstPlan } from '../shop/texts';
import type { Choice } from '../ui/choice';
import { progressOf, watchPath } from './list';
import { forSale, ownPass, type Visit } from './series';

export function watchChoice({ series, seenAt }: Visit): Choice | undefined {
  const { next, step } = progressOf(series.videos, seenAt);
  const label = { start: t('Start watching'), continue: t('Continue'), again: t('Watch again') }[step];
  return next && { label, action: 'watch', href: watchPath(next.id, series.id), run: () => undefined };
}

/** What a member must do or know in place of paying again; undefined for everybody else. */
export function remedy(visit: Visit): { text: string; choices: Choice[]; isUrgent: boolean } | undefined {
  const pass = ownPass(visit);
  const membership = pass?.membership;
  const isUrgent = canBeMended(membership);
  if (!membership || (!isUrgent && membership.state !== 'active')) return undefined;
  return { text: membershipText(membership, pass.ends_at, true), choices: portalChoice(membership), isUrgent };
}

/** The plan that is chosen at first. */
export function suggested(visit: Visit): Plan | undefined {
  const offer = forSale(visit);
  const plans = plansOf(offer);
  const former = ownPass(visit);
  const again = plans.filter((plan) => plan.pass?.toLowerCase() === former?.contract.toLowerCase());
  const sameAsBefore = again.find((plan) => plan.every === former?.membership?.every) ?? again[0];
  return (former && sameAsBefore) ?? firstPlan(offer) ?? plans.find(isOnChain) ?? plans[0];
}

export function buyChoice(visit: Visit, promotion: Promotion, plan: Plan): Choice | undefined {
  if (plan.kind !== 'card') return wayTo(promotion, plan);

  const href = planURL(plan, promotion.video, visit.series.id);
  return { label: cardLabel(visit, plan), action: 'buy', href, run: () => undefined };
}

function cardLabel(visit: Visit, plan: Plan): string {
  const price = chargeText(plan);
  const isFormer = ownPass(visit)?.contract.toLowerCase() === plan.pass?.toLowerCase();
  if (plan.every && isFormer) return t('Rejoin for {price}', { price: priceText(plan) });
  if (plan.trial_days) return t('Start your {n}-day free trial', { n: plan.trial_days });
  if (plan.every === 'year') return t('Join for {price} a year', { price });
  if (plan.every) return t('Join for {price} a month', { price });

  const isJustThis = plan.opens_series && !plan.more_videos;
  return isJustThis ? t('Buy the course for {price}', { price }) : t('Buy for {price}', { price });
}
