// The prices of a course. They take effect when it is published.
import type { JSX } from 'preact';
import { amountText, moneyText } from '../../../player/src/pass/money';
import { list } from '../format';
import { t } from '../lang';
import { termText } from '../passes/validity';
import type { Editor } from './editor';
import { type Choice, sharersOf } from './plans';
import { Advanced, SaleOptions } from './saleoptions';
import { amountHint, amountOf } from './selling';
import { Step, Tick } from './step';

export function nameOf({ kind, period, recipe, partner }: Choice): string {
  if (partner) return t('Bundle with “{title}”', { title: partner.title });
  if (kind === 'membership') return period.every === 'month' ? t('Monthly membership') : t('Yearly membership');
  return kind === 'once' ? t('One payment') : recipe.name;
}

function periodText({ period: { every } }: Choice): string {
  if (!every) return t('once');
  return every === 'month' ? t('a month') : t('a year');
}

function membershipNote(choice: Choice, { series, market, choices }: Editor): string {
  const others = sharersOf(choice, series, market).length;
  const shared = others > 0 && t('One price for this course and {n} others in your membership', { n: others });
  if (choice.period.every === 'month') return shared || t('For all courses that you add to it');

  const monthly = choices.find((c) => c.key === 'month' && c.isOn && c.currency === choice.currency);
  const saved = 12 * (amountOf(monthly?.amount ?? '') ?? 0) - (amountOf(choice.amount) ?? Number.POSITIVE_INFINITY);
  if (shared || saved <= 0 || !isCurrency(choice.currency)) return shared || t('The same, paid once a year');
  return t('{amount} less than 12 monthly payments', { amount: moneyText(Number(saved.toFixed(2)), choice.currency) });
}

function noteOf(choice: Choice, editor: Editor): string {
  switch (choice.kind) {
    case 'once':
      return t('This course, with no end date');
    case 'membership':
      return membershipNote(choice, editor);
    case 'bundle':
      return t('Both courses, with no end date');
    case 'other': {
      const lasts = choice.period.lasts_seconds;
      const titles = sharersOf(choice, editor.series, editor.market).map((s) => s.title);
      const shared = titles.length > 0 && t('Also opens {titles}', { titles: list(titles) });
      return [t('Set under Passes'), lasts && termText(lasts), shared].filter(Boolean).join(' · ');
    }
  }
}

export const isCurrency = (code: string): boolean => /^[A-Z]{3}$/.test(code);

export function Prices(editor: Editor): JSX.Element {
  const { choices, edits, edit } = editor;
  const change = (choice: Choice, what: { isOn: boolean; amount?: string }): void => {
    const plans = { ...edits.plans, [choice.key]: { ...edits.plans?.[choice.key], ...what } };

    // A course that joins the membership is sold at all of its prices.
    const membership = choices.filter((c) => c.kind === 'membership');
    if (choice.kind === 'membership' && !membership.some((c) => c.isOffered)) {
      const priced = membership.filter((c) => c.sales.length > 0);
      const staysOut = !what.isOn && priced.includes(choice);
      if (what.isOn) for (const c of priced) plans[c.key] = { ...plans[c.key], isOn: true };
      if (staysOut) for (const c of membership) plans[c.key] = { ...plans[c.key], isOn: false };
    }
    edit({ plans });
  };

  const isShown = (c: Choice): boolean => c.kind !== 'bundle' || c.isOffered || !!edits.plans?.[c.key];
  const bundles = choices.filter((c) => !isShown(c));
  const addBundle = (key: string): void => {
    const bundle = bundles.find((c) => c.key === key);
    if (bundle) change(bundle, { isOn: true });
  };

  return (
    <Step number={3} title={t('Prices')} hint={t('Buyers see every plan that you tick.')}>
      <ul class="course-plans">
        {choices.filter(isShown).map((c) => (
          <PlanRow key={c.key} choice={c} note={noteOf(c, editor)} change={(what) => change(c, what)} />
        ))}
      </ul>
      {bundles.length > 0 && (
        <select aria-label={t('Add a bundle')} value="" onChange={(e) => addBundle(e.currentTarget.value)}>
          <option value="">{t('Add a bundle with…')}</option>
          {bundles.map((c) => (
            <option key={c.key} value={c.key}>
              {c.partner?.title}
            </option>
          ))}
        </select>
      )}
      {choices.some((c) => c.isOffered) && (
        <p class="note">{t('A new price applies to new buyers. Members keep the price at which they joined.')}</p>
      )}
      <div>
        <SaleOptions {...editor} />
        <Advanced {...editor} />
      </div>
    </Step>
  );
}

interface RowProps {
  choice: Choice;
  note: string;
  change: (what: { isOn: boolean; amount?: string }) => void;
}

function PlanRow({ choice, note, change }: RowProps): JSX.Element {
  const name = nameOf(choice);
  const isWrong = choice.isOn && choice.amount.trim() !== '' && !choice.terms;
  const stale = choice.isOn ? choice.sales.slice(1).map((sale) => amountText(sale.price)) : [];

  return (
    <li>
      <Tick label={name} note={note} isOn={choice.isOn} set={(isOn) => change({ isOn })} />
      <div class="course-amount">
        <span>{choice.currency}</span>
        <input
          inputMode="decimal"
          autocomplete="off"
          aria-label={t('{plan}: price in {currency}, {period}', {
            plan: name,
            currency: choice.currency,
            period: periodText(choice),
          })}
          aria-invalid={isWrong}
          value={choice.amount}
          onInput={(e) => change({ isOn: true, amount: e.currentTarget.value })}
        />
        <span>{periodText(choice)}</span>
      </div>
      {isWrong && (
        <p class="note stop" role="status">
          {amountHint()}
        </p>
      )}
      {stale.length > 0 && (
        <p class="note stop">{t('It is also on sale for {prices} until you publish.', { prices: list(stale) })}</p>
      )}
    </li>
  );
}
