// What a page sells: a course or some videos, with the price and the way to buy.
import { type Offer, type Plan, request } from '../api/api';
import { t } from '../lang';
import { openSales, takeBackText, termsText } from '../pass/offertexts';
import { askForPrices, missingText, planLinks, plansOf, planWords } from '../pass/plans';
import { audienceText, type GateFacts } from '../pass/rule';
import { countText, watchPath } from '../series/list';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { startsText } from '../upcoming/starts';
import { cardPlans } from './bycard';
import { dotted, firstPlan, lengthText, priceLine } from './texts';
import { noteWish } from './wish';

/** An entry of GET /v1/offers. */
export interface Promotion extends Offer {
  /** The gated video on whose page a pass is bought. */
  video?: string;
  title?: string;
  series?: string;
  /** How many videos the pass opens, and how many there are with the free ones. */
  count?: number;
  total?: number;
  duration_seconds?: number;
  description?: string;
  cover?: string;
  cover_blurred?: boolean;
  publish_at?: string;
  trailer?: string;
  gate?: GateFacts;
  /** The viewer may watch it already. */
  held?: boolean;
}

async function read(url: string): Promise<Promotion[]> {
  const resp = await request('GET', url);
  const { offers } = (await resp.json()) as { offers: Promotion[] };
  return offers.filter((p) => p.missing_prices || plansOf(p).length > 0);
}

/** Returns what is sold now. Pages work without it, so a failure gives nothing. */
export const promotionsAt = (url: string): Promise<Promotion[]> => read(url).catch(() => []);

/** Shows what can be had without waiting for the chain, and again until no price is missing. */
export async function followPromotions(query: string, show: (all: Promotion[]) => unknown): Promise<void> {
  const take = (all: Promotion[]): boolean => {
    show(all);
    return all.some((p) => !p.held && (p.missing_prices || p.gate?.pending));
  };
  const first = await promotionsAt(`/v1/offers?${query}${query && '&'}details=quick`);
  if (take(first)) await askForPrices(() => read(`/v1/offers?${query}`).then(take));
}

export const titleOf = (p: Promotion): string => p.title || plansOf(p)[0]?.pass_name || t('Get a pass');

/** What is sold, such as "6 lessons · 3 hr" or "10 videos · For holders of Workshop Pass". */
export function contentsOf(p: Promotion): string {
  const { count = 0, total = count, gate } = p;
  if (cardPlans(p).length === 0) return dotted(count > 0 && t('{n} videos', { n: count }), gate && audienceText(gate));

  const isWhole = firstPlan(p)?.opens_series;
  const n = isWhole ? total : count;
  const videos = p.series && isWhole ? countText(n, true) : (n > 1 || total > 1) && t('{n} videos', { n });
  return dotted(videos, n === total && lengthText(p.duration_seconds), p.publish_at && startsText(p));
}

/** The prices, and what a buyer must know. */
export function termsOf(p: Promotion): HTMLElement[] {
  const prices = [priceLine(p), ...openSales(p).map(termsText)].filter(Boolean);
  const remarks = [takeBackText(openSales(p)), missingText(p)].filter(Boolean);
  return [...prices.map((text) => make('p', { class: 'price' }, text)), ...remarks.map((text) => make('p', {}, text))];
}

/** Where a page stands: on another site, links need the edge's address and a tab of their own. */
interface Place {
  url: (path: string) => string;
  newTab: boolean;
}

const here: Place = { url: (path) => path, newTab: false };

/** The way to one plan. A sale on the chain is bought on a video's page, after signing in. */
export function wayTo(p: Promotion, plan: Plan, { url, newTab } = here): Choice | undefined {
  const { video } = p;
  if (plan.url) return planLinks({ plans: [plan] }, 'shop', video, p.series)[0];
  if (!video) return undefined;

  const run = (): void => noteWish(video, plan.sale ?? '');
  return { label: planWords(plan, plansOf(p)), action: 'buy', href: url(watchPath(video, p.series)), newTab, run };
}

/** The ways to a pass, the main one first. One price by card stands for all, because the checkout lists them. */
export function waysToBuy(p: Promotion, place = here): Choice[] {
  const byCard = firstPlan(p);
  const plans = [...(byCard ? [byCard] : []), ...plansOf(p).filter((plan) => plan.kind !== 'card')];
  return plans.flatMap((plan) => wayTo(p, plan, place) ?? []).map((way, i) => ({ ...way, main: i === 0 }));
}
