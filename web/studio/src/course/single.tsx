// The price of one film or show. Like a course, it gets a pass of its own and a sale by card.
import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import { Finish, type Outcome } from '../gate/finish';
import { t } from '../lang';
import type { Collection } from '../passes/pass';
import { saveBeforePublishing } from '../saving/unsaved';
import { type Video, videoPath } from '../types';
import { call } from '../api';
import { Fault, Ring } from '../ui/bits';
import { useAct } from '../use';
import { type CardSale, readShop, type Shop, useRecords } from './records';
import { amountHint, amountOf, ensurePass, forever, hasPeriod, optionsOf, passWith, setOnlyPrice } from './selling';
import { NeedsStripe } from './stripe';
import { videoSymbol } from './symbols';

const readShopOf = (video: string): Promise<Shop> => readShop((pass) => pass.symbol === videoSymbol(video));

function salesOf(video: string, shop: Shop): CardSale[] {
  const pass = passWith(shop.passes, videoSymbol(video));
  return shop.sales.filter((sale) => sale.contract === pass?.contract && hasPeriod(sale, forever));
}

/** Can be repeated. A new price keeps the options of the old one. */
async function sell(video: string, price: string): Promise<Collection> {
  const [shop, { title }] = await Promise.all([readShopOf(video), call<Video>('GET', videoPath(video))]);
  const pass = await ensurePass(shop, { symbol: videoSymbol(video), name: title });

  const sales = salesOf(video, shop);
  await setOnlyPrice(pass, { price, ...forever, ...optionsOf(sales[0]) }, sales);
  return pass;
}

interface Props {
  video: string;
  outcome: Outcome;
  busy: boolean;
  /** Puts the pass into the video's gate. */
  priced: (pass: Collection, publish: boolean) => void;
}

export function SinglePrice({ video, outcome, busy, priced }: Props): JSX.Element {
  const { data: shop, error, reload } = useRecords(() => readShopOf(video), video);
  const [typed, setTyped] = useState<string>();
  const id = useId();
  const act = useAct();
  if (!shop) return <Fault error={error} />;
  if (!shop.cards.account) {
    return (
      <div class="field">
        <p class="note">{t('Selling by card needs Stripe.')}</p>
        <NeedsStripe shop={shop} reload={reload} />
      </div>
    );
  }

  const [soldFor = '', currency = shop.cards.account.currency ?? 'USD'] =
    salesOf(video, shop)[0]?.price.split(' ') ?? [];
  const amount = typed ?? soldFor;
  const value = amountOf(amount);
  const isWrong = amount.trim() !== '' && !value;
  const finish = async (publish: boolean): Promise<void> => {
    await saveBeforePublishing();
    priced(await sell(video, `${value} ${currency}`), publish);
  };

  let note = isWrong ? amountHint() : t('Paid once, with no end date. You can change the price later.');
  if (act.busy) note = t('Preparing the sale. This can take a minute.');
  return (
    <div class="field">
      <label for={id}>{t('Price in {currency}', { currency })}</label>
      <input
        id={id}
        inputMode="decimal"
        autocomplete="off"
        aria-invalid={isWrong}
        value={amount}
        onInput={(e) => setTyped(e.currentTarget.value)}
      />
      <p class={isWrong ? 'note stop' : 'note'} role="status">
        {act.busy && <Ring is="turn" />} {note}
      </p>
      <p class="buttons up1">
        <Finish
          outcome={outcome}
          disabled={busy || act.busy || !value}
          finish={(publish) => void act.run(() => finish(publish))}
        />
      </p>
      <Fault error={act.error} />
    </div>
  );
}
