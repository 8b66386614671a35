// The list of plans, which is the same on the page of a course and at the checkout.
import type { Plan } from '../api/api';
import { t } from '../lang';
import { make } from '../ui/dom';
import type { PlanRow } from './planrows';

export const keyOf = (plan: Plan): string => plan.sale ?? plan.url ?? '';

function heading(group: PlanRow['group']): string {
  const headings = {
    wallet: t('Pay with a wallet'),
    once: t('Pay once'),
    member: t('Become a member'),
    elsewhere: t('Buy elsewhere'),
  };
  return headings[group];
}

/** A single plan is shown without a choice. `chosen` is a key. */
export function planList(rows: PlanRow[], chosen: string, choose: (plan: Plan) => void): HTMLElement {
  const [only] = rows;
  if (only && rows.length === 1) return make('div', { class: 'plans' }, make('p', { class: 'plan' }, ...words(only)));

  const list = make('fieldset', { class: 'plans' }, make('legend', { class: 'unseen' }, t('Choose your plan')));
  const hasGroups = rows.some((row) => row.group !== only?.group);
  for (const [i, row] of rows.entries()) {
    if (hasGroups && row.group !== rows[i - 1]?.group) list.append(make('small', {}, heading(row.group)));

    const radio = make('input', { type: 'radio', name: 'plan', value: keyOf(row.plan) });
    radio.checked = radio.value === chosen;
    radio.addEventListener('change', () => choose(row.plan));
    list.append(make('label', { class: 'plan' }, radio, ...words(row)));
  }
  return list;
}

function words({ name, tag, detail, amount, per }: PlanRow): HTMLElement[] {
  const saving = tag ? [' ', make('span', { class: 'tag' }, tag)] : [];
  return [
    make('span', { class: 'what' }, make('bdi', {}, name), ...saving, ' ', make('small', {}, detail)),
    make('span', { class: 'price' }, amount, ' ', make('small', {}, per)),
  ];
}
