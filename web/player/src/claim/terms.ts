// What a buyer reads before paying: the course, its plans, and what comes with the chosen one.
import type { Plan } from '../api/api';
import { t } from '../lang';
import { chargeText, moneyText, parseAmount } from '../pass/money';
import { portalChoice } from '../pass/price';
import { countText } from '../series/list';
import { planList } from '../shop/planlist';
import { paymentTerms, planRows } from '../shop/planrows';
import { dotted, lengthText } from '../shop/texts';
import { make } from '../ui/dom';
import { startsText } from '../upcoming/starts';
import type { Price, Sale } from './checkout';
import { caveatsOf } from './otherplans';
import { secondary, showItem, view } from './view';

const notice = (text: string): HTMLElement => make('p', { class: 'notice' }, text);

/** Shows the page below what is being bought. */
export function showSale({ course, pass_name: name }: Sale, ...content: Node[]): void {
  const src = course?.cover ?? (view.picture && `data:image/jpeg;base64,${view.picture}`);
  const starts = course?.publish_at && startsText(course);
  const detail = dotted(
    course?.is_series && countText(course.count, true),
    lengthText(course?.duration_seconds),
    starts,
  );
  showItem(src, course?.title ?? name, detail, ...content);
}

/** The prices of this pass, among those of the other passes that open the buyer's video. */
function cardPlansOf({ plans = [], prices, contract, pass_name }: Sale): Plan[] {
  const pass = contract.toLowerCase();
  const isOwn = (plan: Plan): boolean => prices.some((p) => p.sale === plan.sale);
  const listed = plans.filter((plan) => plan.kind === 'card' && (isOwn(plan) || plan.pass !== pass));
  const unlisted = prices.filter((p) => !listed.some((plan) => plan.sale === p.sale));
  return [
    ...listed,
    ...unlisted.map((p): Plan => ({ ...p, kind: 'card', pass, pass_name, sufficient: !p.insufficient })),
  ];
}

/** `choose` is called with the id of another price. */
export function termsOf(sale: Sale, price: Price, isMember: boolean, choose: (sale: string) => void): HTMLElement[] {
  const { course } = sale;
  const getsTrial = !!sale.email_login && !sale.no_trial && !isMember;
  const asOffered = <T extends { trial_days?: number }>(plan: T): T => (getsTrial ? plan : { ...plan, trial_days: 0 });
  const offered = asOffered(price);
  const today = offered.trial_days ? moneyText(0, parseAmount(price.price).currency) : chargeText(price);

  const rows = planRows(
    cardPlansOf(sale).map(asOffered),
    course && { isSeries: course.is_series, count: course.count },
  );
  const total = make(
    'div',
    { class: 'item total' },
    make('div', {}, make('b', {}, t('Total today')), make('small', {}, paymentTerms(offered))),
    make('b', {}, today),
  );

  const paysElsewhere = sale.overlaps?.some((o) => o.renews);
  return [
    ...caveatsOf(sale, price).map(notice),
    ...(paysElsewhere ? [secondary(portalChoice(sale))] : []),
    ...(sale.test ? [notice(t('This is a test. No real money is paid.'))] : []),
    ...(sale.sold_out ? [notice(t('The passes are sold out. Only former members can join again.'))] : []),
    planList(rows, price.sale, (plan) => choose(plan.sale ?? '')),
    total,
  ];
}

/** Nobody who buys for an email address expects to resell. */
export function smallPrint(sale: Sale, price: Price): HTMLElement[] {
  const isBound = price.no_resale && !sale.email_login;
  return [
    ...(isBound ? [t('It stays on your passkey, and cannot be resold.')] : []),
    t('The seller can take the pass back, for example after a refund.'),
  ].map((text) => make('small', { class: 'centre' }, text));
}
