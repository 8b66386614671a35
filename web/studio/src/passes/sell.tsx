// The form that starts a sale.
import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { coinOf } from '../../../player/src/pass/coin';
import type { Wallet } from '../../../player/src/signin/wallets';
import { smallest } from '../gate/names';
import { t } from '../lang';
import { Who } from '../signin/who';
import { Fault, Ring } from '../ui/bits';
import { useAct } from '../use';
import { ConfirmSale } from './confirmsale';
import { Field, submit } from './parts';
import { money, type Pass, type Sale, secondsPerDay } from './pass';
import { sellOther, sellOwn, type Terms } from './startsale';
import { Validity } from './validity';
import { Sender } from './wallet';

interface Props {
  pass: Pass;
  wallet: Wallet | undefined;
  earlier: Sale[];
  /** Gets the address of the sale, or nothing if the creator cancels. */
  close: (sale?: string) => void;
}

const weiOf = (price: string): string | undefined =>
  /^0+([.,]0*)?$/.test(price.trim()) ? '0' : smallest(price.trim().replace(/^[.,]/, '0.'), 18);

export function Sell({ pass, wallet, earlier, close }: Props): JSX.Element {
  const own = pass.collection;
  const left = own?.left ?? 10_000;
  const needsExpiry = !own && pass.videos.some((v) => v.checks_expiry);
  const [price, setPrice] = useState('');
  const [number, setNumber] = useState(String(Math.min(100, left)));
  const [limit, setLimit] = useState<string>(); // until the creator types one, it follows the other terms
  const [ends, setEnds] = useState('');
  const [lasts, setLasts] = useState(needsExpiry ? 30 * secondsPerDay : 0);
  const [creator, setCreator] = useState(useContext(Who).wallet ?? '');
  const [selfPaid, setSelfPaid] = useState(false);
  const [asked, setAsked] = useState<Terms>();
  const act = useAct();
  const wei = weiOf(price);
  const expires = !!(own?.lasts_seconds || lasts);
  const perWallet = limit ?? (expires && wei !== '0' ? number : '1');
  const ask = async (): Promise<void> => {
    if (!wei) throw new Error(t('Enter the price as a number, such as 0.02.'));
    setAsked({
      creator: wei === '0' ? '' : creator.trim(),
      price_wei: wei,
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
    wei && wei !== '0' ? t('Viewers pay {price}.', { price: money(wei, pass.chain) }) : t('0 for free passes.');
  return (
    <form
      class="panel pass-form lower"
      aria-label={t('Sell passes')}
      onSubmit={submit(() => act.run(ask))}
      onInput={() => setAsked(undefined)}
    >
      <Field
        label={t('Price in {coin}', { coin: coinOf(pass.chain) })}
        value={price}
        set={setPrice}
        required
        note={priceNote}
      />
      <Field label={t('Number of passes')} value={number} set={setNumber} required max={left} />
      <Field
        label={t('Limit per wallet')}
        value={perWallet}
        set={setLimit}
        required
        max={10_000}
        note={
          expires && wei !== '0'
            ? t('Each purchase counts, also after a pass has expired. With 1, members cannot buy again.')
            : ''
        }
      />
      <div class="field">
        <label for="sale-ends">{t('End of the sale (optional)')}</label>
        <input id="sale-ends" type="datetime-local" value={ends} onInput={(e) => setEnds(e.currentTarget.value)} />
      </div>
      {needsExpiry && <Validity seconds={lasts} set={setLasts} />}
      {wei !== '0' && (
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
