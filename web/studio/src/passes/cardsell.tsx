// The form that sets a price by card.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { century } from '../../../player/src/pass/ending';
import { call } from '../api';
import { t } from '../lang';
import { Fault } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { Field, submit } from './parts';
import { type Pass, pathOf } from './pass';
import { span } from './validity';

type Plan = 'once' | 'forever' | 'month' | 'year';

const noOptions = { no_resale: false, tax: false, tax_on_top: false, promotion_codes: false, pass_codes: false };

interface Props {
  pass: Pass;
  /** That of the Stripe account. */
  currency: string;
  close: () => void;
}

export function SellByCard({ pass, currency: usual, close }: Props): JSX.Element {
  const lasts = pass.collection?.lasts_seconds ?? 0;
  const [amount, setAmount] = useState('');
  const [currency, setCurrency] = useState(usual);
  const [plan, setPlan] = useState<Plan>('once');
  const [options, setOptions] = useState(noOptions);
  const [trial, setTrial] = useState('');
  const isMembership = plan === 'month' || plan === 'year';
  const link = useLoad<{ url?: string }>(pathOf(pass, '/offer')).data?.url;
  const act = useAct();
  const start = async (): Promise<void> => {
    const period = isMembership
      ? { every: plan, trial_days: Number(trial) }
      : { lasts_seconds: plan === 'forever' ? century : 0 };
    await call('POST', `/v1/passes/${pass.contract}/card_sales`, {
      price: `${amount} ${currency}`,
      ...period,
      ...options,
      tax_on_top: options.tax && options.tax_on_top,
      pass_codes: options.promotion_codes && options.pass_codes,
    });
    close();
  };
  const option = (name: keyof typeof options, label: string): JSX.Element => (
    <label class="choice">
      <input
        type="checkbox"
        checked={options[name]}
        onChange={(e) => setOptions({ ...options, [name]: e.currentTarget.checked })}
      />
      {label}
    </label>
  );
  return (
    <form class="panel pass-form lower" aria-label={t('Set a price')} onSubmit={submit(() => act.run(start))}>
      <Field label={t('Price')} value={amount} set={setAmount} required />
      <Field
        label={t('Currency')}
        value={currency}
        set={setCurrency}
        required
        maxLength={3}
        note={t('Such as EUR or USD.')}
      />
      {lasts > 0 ? (
        <div class="field">
          <label for="card-plan">{t('How often is it paid?')}</label>
          <select id="card-plan" value={plan} onChange={(e) => setPlan(e.currentTarget.value as Plan)}>
            <option value="once">{t('Once, for {span}', { span: span(lasts) })}</option>
            <option value="forever">{t('Once, forever')}</option>
            <option value="month">{t('Every month')}</option>
            <option value="year">{t('Every year')}</option>
          </select>
        </div>
      ) : (
        <p class="note">{t('It is paid once. For a membership, create a pass that expires.')}</p>
      )}
      {isMembership && (
        <Field
          label={t('Free days')}
          value={trial}
          set={setTrial}
          max={365}
          note={t('Each customer gets one trial, and enters a card for it. Leave it empty for none.')}
        />
      )}
      <div>
        {option('no_resale', t('No resale: keep it on passkeys, so that a refund or a dispute always ends it'))}
        {option('tax', t('Let Stripe Tax work out the tax that the price includes'))}
        {options.tax && option('tax_on_top', t('Add the tax on top of the price instead'))}
        {option('promotion_codes', t('Accept the promotion codes of my Stripe account'))}
        {options.promotion_codes &&
          option('pass_codes', t('Make this pass a product at Stripe, so that a code can be limited to it'))}
      </div>
      {link && !link.includes('/buy?sale=') && (
        <p class="note pass-warning">{t('This replaces the link to {link}.', { link })}</p>
      )}
      <p class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Start selling')}
        </button>
        <button type="button" onClick={close}>
          {t('Cancel')}
        </button>
      </p>
      <Fault error={act.error} />
    </form>
  );
}
