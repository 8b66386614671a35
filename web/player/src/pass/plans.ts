// The plans of an offer as words and buttons. Every page uses these, and so shows the same list.
import type { Offer, Plan, PlanList, PublicSale } from '../api/api';
import { t } from '../lang';
import { duration } from '../text/duration';
import type { Choice } from '../ui/choice';
import { century } from './ending';
import { chargeText } from './money';
import { openSales, termsText } from './offertexts';

/** The plans of an offer. An origin that refuses a site's viewer sends only a link. */
export function plansOf({ plans, link }: Offer = {}): Plan[] {
  return plans ?? (link ? [{ kind: 'link', ...link, sufficient: false }] : []);
}

/** Whether a plan is known not to open the video by itself. Nobody knows what another shop sells. */
const needsMore = (plan: Plan | undefined): boolean => !!plan && plan.kind !== 'link' && !plan.sufficient;

export const isEnough = ({ plans }: PlanList, sale: PublicSale): boolean =>
  !needsMore(plans?.find((p) => p.sale === sale.contract));

/** Adds to the words for a sale that the video needs more than its pass, if it does. */
export const withCaveat = (text: string, list: PlanList, sale: PublicSale): string =>
  isEnough(list, sale) ? text : `${text} · ${t('not enough by itself')}`;

function actionOf(plan: Plan): string {
  const { kind, url = '', words, price: amount = '', every } = plan;
  if (kind === 'link') {
    const host = url.split(/[/?#]/)[2] ?? '';
    return words ? `${words} (${host})` : t('Get a pass at {host}', { host });
  }

  if (amount.startsWith('0 ')) return t('Get it for free');
  const price = kind === 'card' ? chargeText(plan) : amount;
  const join = every === 'year' ? t('Join for {price} a year', { price }) : t('Join for {price} a month', { price });
  return every ? join : t('Buy for {price}', { price });
}

/** The label of a plan. Among those of several passes, it says which one it sells, and how much that opens. */
export function planWords(plan: Plan, all: Pick<Plan, 'pass'>[]): string {
  if (plan.kind === 'link') return actionOf(plan);

  const isAmongOthers = all.some((other) => other.pass && other.pass !== plan.pass);
  const { lasts_seconds: lasts, video_count: n } = plan;
  return [
    plan.words || (isAmongOthers && plan.pass_name),
    actionOf(plan),
    lasts && lasts < century && t('valid for {time}', { time: duration(lasts) }),
    isAmongOthers && n && t('{n} videos', { n }),
    needsMore(plan) && t('not enough by itself'),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Where a plan leads. The checkout makes sure that it still opens the video, and leads the buyer back to that. */
export function planURL({ kind, url = '' }: Plan, video?: string, series?: string): string {
  const from = new URLSearchParams({ ...(video && { video }), ...(series && { series }) }).toString();
  return kind === 'card' && from ? `${url}&${from}` : url;
}

/** Whether this code runs on one of our pages, and not in a player on another site. */
const isOwnPage = (): boolean => new URL(import.meta.url).origin === location.origin;

/** The buttons of the plans that have a page of their own: prices by card, and other shops. */
export function planLinks(offer: Offer | undefined, action: string, video?: string, series?: string): Choice[] {
  const all = plansOf(offer);
  return all
    .filter((plan) => plan.url)
    .map((plan) => ({
      label: planWords(plan, all),
      action: plan.kind === 'card' ? `${action}:${plan.sale}` : action,
      href: planURL(plan, video, series),
      newTab: plan.kind !== 'card' || !isOwnPage(),
      run: () => undefined,
    }));
}

/** Says that the list is not complete; empty if it is. */
export function missingText({ missing_prices: why }: PlanList = {}): string {
  if (!why) return '';
  return why === 'reading' ? t('Loading prices…') : t('Some prices cannot be read right now. Trying again…');
}

/** All plans in one line. Empty if there are none. */
export function offerText(offer: Offer = {}): string {
  const sales = openSales(offer).map((s) => withCaveat(termsText(s), offer, s));
  const links = planLinks(offer, '').map((choice) => choice.label);
  return [...links, ...sales, missingText(offer)].filter(Boolean).join('; ');
}

const longestPause = 15_000; // ms
const mostRounds = 240; // about an hour

/** Asks for missing prices, ever more slowly. `ask` returns whether it wants to be called again. */
export async function askForPrices(ask: () => Promise<boolean>): Promise<void> {
  for (let round = 0; round < mostRounds; round++) {
    await new Promise((done) => setTimeout(done, Math.min(round * 1_000, longestPause)));
    if (!(await ask().catch(() => true))) return;
  }
}
