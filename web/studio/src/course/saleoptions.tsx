// The folds below the prices of a course.
import type { JSX } from 'preact';
import { t } from '../lang';
import { CustodyNote } from '../passes/emaillogin';
import { Field } from '../passes/parts';
import { pageOf } from '../passes/pass';
import { to } from '../route';
import type { Editor } from './editor';
import { admits } from './gates';
import { commonCurrency, commonOptions } from './plans';
import type { optionNames } from './selling';
import { Fold, Tick } from './step';

function option(editor: Editor, name: (typeof optionNames)[number], label: string, note?: string): JSX.Element {
  const { choices, edits, edit } = editor;
  const set = (isOn: boolean): void => edit({ options: { ...edits.options, [name]: isOn } });
  return <Tick label={label} note={note} isOn={!!commonOptions(choices, edits)[name]} set={set} />;
}

export function SaleOptions(editor: Editor): JSX.Element {
  const { choices, market, edits, edit } = editor;
  const options = commonOptions(choices, edits);
  const hasMembership = choices.some((c) => c.isOn && c.period.every);

  return (
    <Fold name={t('Currency, tax, codes and free days')}>
      <p class="note">{t('A change here applies to every ticked plan, including those that other courses share.')}</p>
      <Field
        label={t('Currency')}
        value={commonCurrency(choices, market, edits)}
        set={(code) => edit({ currency: code.trim().toUpperCase() })}
        maxLength={3}
        note={t('Such as EUR or USD.')}
      />
      {hasMembership && market.hasEmailLogin && (
        <Field
          label={t('Free days')}
          value={String(options.trial_days || '')}
          set={(days) => edit({ options: { ...edits.options, trial_days: Math.trunc(Number(days)) } })}
          max={365}
          note={t('Each new member gets one trial, and enters a card for it. Leave it empty for none.')}
        />
      )}
      <div>
        {option(editor, 'tax', t('Let Stripe Tax work out the tax that the price includes'))}
        {options.tax && option(editor, 'tax_on_top', t('Add the tax on top of the price instead'))}
        {option(editor, 'promotion_codes', t('Accept the promotion codes of my Stripe account'))}
        {options.promotion_codes &&
          option(editor, 'pass_codes', t('Make each plan a product at Stripe, so that a code can be limited to it'))}
      </div>
    </Fold>
  );
}

export function Advanced(editor: Editor): JSX.Element {
  const { series, market } = editor;
  const passes = market.passes.filter((pass) => admits(series.gate, pass));

  return (
    <Fold name={t('Advanced')}>
      <p class="note">
        {t(
          'Each buyer gets a pass, which is an NFT. Publishing creates its collection, and your paying account covers the fees. A pass keeps the name that it was created with.',
        )}
      </p>
      {market.hasEmailLogin && <CustodyNote />}
      {option(editor, 'no_resale', t('No resale'), t('Passes stay on passkeys, so a refund always ends them.'))}
      {passes.map((pass) => (
        <p key={pass.contract}>
          <a href={pageOf(pass, 'sales')}>{t('Sales and orders of “{name}”, also for crypto', { name: pass.name })}</a>
        </p>
      ))}
      {series.gate && (
        <p>
          <a href={to('series', series.id, 'gate')}>{t('Let in holders of other passes')}</a>
        </p>
      )}
    </Fold>
  );
}
