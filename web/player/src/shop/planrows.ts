// What the list of plans says about each: what it opens, what it costs and whether it renews. Pure: no DOM, no network.
import type { Plan } from '../api/api';
import { t } from '../lang';
import { century } from '../pass/ending';
import { amountText, moneyText, parseAmount, priceText } from '../pass/money';
import { planWords } from '../pass/plans';
import { duration } from '../text/duration';
import { together } from '../text/words';
import { isOnChain } from './bycard';
import { dotted } from './texts';

/** What a page sells: a series with so many videos, or a single video. */
export interface Goods {
  isSeries: boolean;
  count: number;
}

export interface PlanRow {
  plan: Plan;
  group: 'once' | 'member' | 'wallet' | 'elsewhere';
  name: string;
  /** Its trial, and what it saves. */
  tag: string;
  detail: string;
  amount: string;
  per: string;
}

const groups: PlanRow['group'][] = ['wallet', 'once', 'member', 'elsewhere'];

/** `goods` is undefined for a pass that is sold without a video, and for a series that is no course. */
export function planRows(plans: Plan[], goods: Goods | undefined): PlanRow[] {
  const rows = plans.map((plan) => rowOf(plan, plans, goods));
  return groups.flatMap((group) => rows.filter((row) => row.group === group));
}

function rowOf(plan: Plan, all: Plan[], goods: Goods | undefined): PlanRow {
  const row = { plan, tag: '', detail: '', amount: '', per: '' };
  if (plan.kind === 'link') return { ...row, group: 'elsewhere', name: planWords(plan, all) };
  if (plan.every) return { ...row, ...membership(plan, all, goods) };

  const price = plan.price ?? '';
  const byCard = plan.kind === 'card';
  const amount = byCard ? amountText(price) : price;
  const name = plan.words || (byCard && ownName(plan, all, goods)) || plan.pass_name || t('Pass');
  const detail = dotted(reach(plan, goods), validity(plan));
  if (price.startsWith('0 ')) return { ...row, group: 'wallet', name, detail, amount: t('Free') };
  return { ...row, group: isOnChain(plan) ? 'wallet' : 'once', name, detail, amount, per: withTax(plan, t('once')) };
}

const withTax = (plan: Plan, per: string): string => (plan.tax_on_top ? t('{per}, plus tax', { per }) : per);

const opensAll = (plan: Plan, goods: Goods): boolean => (goods.isSeries ? !!plan.opens_series : plan.sufficient);

/** "This course", if the plan sells just that and no other pass could be meant. */
function ownName(plan: Plan, all: Plan[], goods: Goods | undefined): string {
  if (!goods || !opensAll(plan, goods) || plan.more_videos) return '';

  const isAlike = (p: Plan): boolean => p.kind === 'card' && !p.every && p.pass !== plan.pass && !p.more_videos;
  if (all.some(isAlike)) return '';
  return goods.isSeries ? t('This course') : t('This video');
}

function reach(plan: Plan, goods: Goods | undefined): string {
  if (!plan.sufficient) return t('not enough by itself');

  const n = plan.video_count;
  if (!goods || !opensAll(plan, goods)) return n ? t('{n} videos', { n }) : '';

  const more = plan.more_videos;
  if (more)
    return goods.isSeries ? t('This course and {n} more videos', { n: more }) : t('{n} videos', { n: more + 1 });
  return goods.isSeries && goods.count > 1 ? t('All {n} lessons', { n: goods.count }) : '';
}

function validity({ lasts_seconds: lasts }: Plan): string {
  return lasts && lasts < century ? t('valid for {time}', { time: duration(lasts) }) : t('No end date');
}

function membership(plan: Plan, all: Plan[], goods: Goods | undefined): Omit<PlanRow, 'plan'> {
  const isYearly = plan.every === 'year';
  const isAmongOthers = all.some((p) => p.every && p.pass !== plan.pass);
  const name = plan.words || dotted(isAmongOthers && plan.pass_name, isYearly ? t('Yearly') : t('Monthly'));
  const { value, currency } = parseAmount(plan.price ?? '');
  const terms = isYearly
    ? t('Comes to {price} a month', { price: moneyText(value / 12, currency) })
    : t('Cancel at any time');

  return {
    group: 'member',
    name,
    tag: dotted(plan.trial_days ? t('{n}-day free trial', { n: plan.trial_days }) : '', isYearly && saving(plan, all)),
    detail: dotted(reach(plan, goods), terms),
    amount: amountText(plan.price ?? ''),
    per: withTax(plan, isYearly ? t('a year') : t('a month')),
  };
}

/** What a year saves against twelve months of the same pass. */
function saving(yearly: Plan, all: Plan[]): string {
  const { value, currency } = parseAmount(yearly.price ?? '');
  const months = all
    .filter((p) => p.every === 'month' && p.pass === yearly.pass)
    .map((p) => parseAmount(p.price ?? ''))
    .filter((month) => month.currency === currency);
  if (months.length === 0) return '';

  const saved = Math.round(100 * (12 * Math.min(...months.map((m) => m.value)) - value)) / 100;
  return saved > 0 ? t('Save {amount}', { amount: moneyText(saved, currency) }) : '';
}

type Terms = Pick<Plan, 'price' | 'every' | 'lasts_seconds' | 'trial_days' | 'tax' | 'tax_on_top'>;

/** What a buyer must read about paying, beside the button. */
export function paymentTerms(plan: Terms): string {
  return together(schedule(plan), plan.tax && !plan.tax_on_top ? t('Tax included.') : '');
}

function schedule(plan: Terms): string {
  const { lasts_seconds: lasts, trial_days: n } = plan;
  const price = priceText(plan);
  if (n) return t('The {n}-day free trial is for new members. Then it is {price} until you cancel.', { n, price });
  if (plan.every) return t('Renews at {price} until you cancel.', { price });
  return lasts && lasts < century
    ? t('One payment, valid for {time}.', { time: duration(lasts) })
    : t('One payment. It does not expire.');
}
