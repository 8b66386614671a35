// The prices by card of a video that has a rule of its own, and the form that sets one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { priceText } from '../../../player/src/pass/money';
import { call } from '../api';
import { admits, withPasses } from '../course/gates';
import { readShop, useRecords } from '../course/records';
import { SinglePrice } from '../course/single';
import { videoSymbol } from '../course/symbols';
import { ConfirmLoss, type LossQuestion } from '../customers/loss';
import { t } from '../lang';
import type { Collection } from '../passes/pass';
import { type Video, videoPath } from '../types';
import { setGate } from './actions';
import type { SectionProps } from './section';

export function Price({ video: v, may, busy, save }: SectionProps): JSX.Element | null {
  const { data: shop, reload } = useRecords(() => readShop((pass) => admits(v.gate, pass)), JSON.stringify(v.gate));
  const [isOpen, setOpen] = useState(false);
  const [asked, ask] = useState<LossQuestion>();
  if (!shop?.cards.account) return null;

  const priced = (pass: Collection): void => {
    const does = (): void =>
      void save(async () => {
        const now = await call<Video>('GET', videoPath(v.id));
        if (!admits(now.gate, pass)) await setGate(v.id, withPasses(now.gate, [pass]), now);
        await reload();
        setOpen(false);
        return undefined;
      });
    if (v.gate?.public !== true) {
      does();
      return;
    }

    ask({
      question: t('Everybody with the link can watch now. Viewers who have not paid lose the picture at once.'),
      change: { action: 'set_gate', videos: [v.id], gate: withPasses(undefined, [pass]) },
      yes: t('Start selling'),
      does,
    });
  };

  const own = shop.passes.find((pass) => pass.symbol === videoSymbol(v.id));
  const isSold = shop.sales.some((sale) => sale.contract === own?.contract);
  return (
    <div class="up1">
      {shop.sales.length > 0 && <p class="note">{shop.sales.map(priceText).join(' · ')}</p>}
      {may && (
        <button type="button" class="plain flush" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isSold ? t('Change the price') : t('Sell it by card')}
        </button>
      )}
      {isOpen && !asked && <SinglePrice video={v.id} outcome="save" busy={busy} priced={priced} />}
      {asked && <ConfirmLoss {...asked} close={() => ask(undefined)} />}
    </div>
  );
}
