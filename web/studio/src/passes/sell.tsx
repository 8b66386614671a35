// The form that starts a sale.
import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { century } from '../../../player/src/pass/ending';
import type { Wallet } from '../../../player/src/signin/wallets';
import { smallest } from '../gate/names';
import { t } from '../lang';
import { Who } from '../signin/who';
import { Fault, Ring } from '../ui/bits';
import { useAct } from '../use';
import { ConfirmSale } from './confirmsale';
import { Field, submit } from './parts';
import { type Pass, type Sale, secondsPerDay } from './pass';
import { coinUnit, isFree, type Priced, priceText } from './prices';
import { sellOther, sellOwn, type Terms } from './startsale';
import { Term, Validity } from './validity';
import { Sender } from './wallet';

interface Props {
  pass: Pass;
  wallet: Wallet | undefined;
  earlier: Sale[];
  /** Gets the address of the sale, or nothing if the creator cancels. */
  close: (sale?: string) => void;
}

/** The price that a creator has typed, in a token or else in the chain's coin. Undefined if it is no such amount. */
function priceOf(typed: string, currency: Pass['currencies'][number] | undefined): Priced | undefined {
  if (/^0+([.,]0*)?$/.test(typed.trim())) return { price_wei: '0' };
  const amount = smallest(typed.trim().replace(/^[.,]/, '0.'), currency?.decimals ?? 18);
  if (!amount) return undefined;
  return currency ? { price: { ...currency, amount } } : { price_wei: amount };
}

export function Sell({ pass, wallet, earlier, close }: Props): JSX.Element {
  const own = pass.collection;
  const left = own?.left ?? 10_000;
  const needsExpiry = !own && pass.videos.some((v) => v.needs_expiry);
  const [price, setPrice] = useState('');
  const [token, setToken] = useState(''); // empty for the chain's coin
  const [number, setNumber] = useState(String(Math.min(100, left)));
  const [limit, setLimit] = useState<string>(); // until the creator types one, it follows the other terms
  const [ends, setEnds] = useState('');
  const [lasts, setLasts] = useState(needsExpiry ? 30 * secondsPerDay : 0);
  const [creator, setCreator] = useState(useContext(Who).wallet ?? '');
  const [selfPaid, setSelfPaid] = useState(false);
  const [asked, setAsked] = useState<Terms>();
  const act = useAct();
  const currency = pass.currencies.find((c) => c.token === token);
  const { symbol, decimals } = currency ?? coinUnit(pass.chain);
  const priced = priceOf(price, currency);
  const isPaid = !priced || !isFree(priced);
  const expires = lasts !== century && !!(own?.lasts_seconds || lasts);
  const perWallet = limit ?? (expires && isPaid ? number : '1');
  const ask = async (): Promise<void> => {
    if (!priced && currency)
      throw new Error(t('Enter the price as a number with at most {decimals} decimals, such as 9.50.', { decimals }));
    if (!priced) throw new Error(t('Enter the price as a number, such as 0.02.'));
    setAsked({
      creator: isPaid ? creator.trim() : '',
      ...priced,
      number: Number(number),
      per_wallet: Number(perWallet),
      lasts_seconds: lasts,
      ...(ends && { ends_at: new Date(ends).toISOString() }),
    });
  };
  const start = async (terms: Terms): Promise<void> => {
    setAsked(undefined);
    if (own) close(await sellOwn(pass, terms, selfPaid ? await Sender.connect(wallet, pass.chain) : undefined));
    else close(await sellOther(pass, terms, wallet, earlier));
  };
  const priceNote =
    priced && isPaid ? t('Viewers pay {price}.', { price: priceText(priced, pass.chain) }) : t('0 for free passes.');
  return (
    <form
      class="panel pass-form lower"
      aria-label={t('Sell passes')}
      onSubmit={submit(() => act.run(ask))}
      onInput={() => setAsked(undefined)}
    >
      {pass.currencies.length > 0 && (
        <div class="field">
          <label for="sale-currency">{t('Currency')}</label>
          <select id="sale-currency" value={token} onChange={(e) => setToken(e.currentTarget.value)}>
            <option value="">{coinUnit(pass.chain).symbol}</option>
            {pass.currencies.map((c) => (
              <option key={c.token} value={c.token}>
                {c.symbol}
              </option>
            ))}
          </select>
        </div>
      )}
      <Field label={t('Price in {coin}', { coin: symbol })} value={price} set={setPrice} required note={priceNote} />
      <Field label={t('Number of passes')} value={number} set={setNumber} required max={left} />
      <Field
        label={t('Limit per wallet')}
        value={perWallet}
        set={setLimit}
        required
        max={10_000}
        note={
          expires && isPaid
            ? t('Each purchase counts, also after a pass has expired. With 1, members cannot buy again.')
            : ''
        }
      />
      <div class="field">
        <label for="sale-ends">{t('End of the sale (optional)')}</label>
        <input id="sale-ends" type="datetime-local" value={ends} onInput={(e) => setEnds(e.currentTarget.value)} />
      </div>
      {needsExpiry && <Validity seconds={lasts} set={setLasts} />}
      <Term usual={own?.lasts_seconds} seconds={lasts} set={setLasts} />
      {isPaid && (
        <div>
          <Field
            label={t('Your wallet, which gets the money')}
            value={creator}
            set={setCreator}
            required
            note={t('Only this wallet can collect it, so do not use an address at an exchange.')}
          />
          {wallet && !asked && (
            <button type="button" class="up1" onClick={() => void act.run(() => wallet.address().then(setCreator))}>
              {t('Use {wallet}', { wallet: wallet.name })}
            </button>
          )}
        </div>
      )}
      {own && wallet && (
        <label class="choice">
          <input type="checkbox" checked={selfPaid} onChange={(e) => setSelfPaid(e.currentTarget.checked)} />
          {t('Pay the setup fee from my wallet, instead of the operator’s daily budget')}
        </label>
      )}
      <p class="note" role="status">
        {act.busy ? (
          <>
            <Ring is="turn" /> {t('Keep this page open. Your wallet may ask you to confirm.')}
          </>
        ) : (
          t('The terms cannot be changed later, but you can end the sale and start another.')
        )}
      </p>
      {asked && (
        <ConfirmSale
          pass={pass}
          terms={asked}
          start={() => void act.run(() => start(asked))}
          back={() => setAsked(undefined)}
        />
      )}
      <p class="buttons" hidden={!!asked}>
        <button type="submit" class="main" disabled={act.busy}>
          {t('Start the sale')}
        </button>
        <button type="button" onClick={() => close()}>
          {t('Cancel')}
        </button>
      </p>
      <Fault error={act.error} />
    </form>
  );
}
