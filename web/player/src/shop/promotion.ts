// What a page sells: a course or some videos, with the price and the way to buy.
import { type Offer, request } from '../api/api';
import { t } from '../lang';
import { openSales, takeBackText, termsText } from '../pass/offertexts';
import { askForPrices, missingText, planLinks, plansOf, planWords } from '../pass/plans';
import { audienceText, type GateFacts } from '../pass/rule';
import { watchPath } from '../series/list';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { noteWish } from './wish';

/** An entry of GET /v1/offers. */
export interface Promotion extends Offer {
  /** The gated video on whose page a pass is bought. */
  video?: string;
  title?: string;
  series?: string;
  count?: number;
  trailer?: string;
  gate?: GateFacts;
  /** The viewer may watch it already. */
  held?: boolean;
}

async function read(url: string): Promise<Promotion[]> {
  const resp = await request('GET', url);
  const { offers } = (await resp.json()) as { offers: Promotion[] };
  return offers.filter((p) => !p.held && (p.missing_prices || plansOf(p).length > 0));
}

/** Returns what can be had now. Pages work without it, so a failure gives nothing. */
export const promotionsAt = (url: string): Promise<Promotion[]> => read(url).catch(() => []);

/** Shows what can be had without waiting for the chain, and again until no price is missing. */
export async function followPromotions(query: string, show: (all: Promotion[]) => unknown): Promise<void> {
  const take = (all: Promotion[]): boolean => {
    show(all);
    return all.some((p) => p.missing_prices || p.gate?.pending);
  };
  const first = await promotionsAt(`/v1/offers?${query}${query && '&'}details=quick`);
  if (take(first)) await askForPrices(() => read(`/v1/offers?${query}`).then(take));
}

export const titleOf = (p: Promotion): string => p.title || plansOf(p)[0]?.pass_name || t('Get a pass');

/** What the pass opens, such as "10 videos · For holders of Workshop Pass". */
export const contentsOf = ({ count, gate }: Promotion): string =>
  [count && t('{n} videos', { n: count }), gate && audienceText(gate)].filter(Boolean).join(' · ');

/** The prices, and what a buyer must know. */
export function termsOf(p: Promotion): HTMLElement[] {
  const prices = openSales(p).map((s) => make('p', { class: 'price' }, termsText(s)));
  const remarks = [takeBackText(openSales(p)), missingText(p)].filter(Boolean);
  return [...prices, ...remarks.map((text) => make('p', {}, text))];
}

/** The ways to a pass, the main one first. A sale is bought on a video's page, after signing in. */
export function waysToBuy(p: Promotion, url = (path: string): string => path, newTab = false): Choice[] {
  const { video } = p;
  const plans = plansOf(p);
  const links = planLinks(p, 'shop', video);
  const ways = plans.flatMap((plan): Choice[] => {
    if (plan.url) return links.splice(0, 1);
    if (!video) return [];

    const run = (): void => noteWish(video, plan.sale ?? '');
    return [{ label: planWords(plan, plans), action: 'buy', href: url(watchPath(video, p.series)), newTab, run }];
  });
  return ways.map((way, i) => ({ ...way, main: i === 0 }));
}
