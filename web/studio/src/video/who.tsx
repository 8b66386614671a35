// Who may watch, in a sentence, with the way to change it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ConfirmLossButton } from '../customers/loss';
import { type Count, useCount } from '../gate/count';
import { GivePasses } from '../passes/give';
import { Sentence, useIsPaid } from '../gate/sentence';
import { t } from '../lang';
import { to } from '../route';
import type { Series } from '../types';
import { ConfirmButton } from '../ui/bits';
import { useLoad } from '../use';
import { change } from './actions';
import { Price } from './price';
import { NextGateNotice } from './replace';
import type { SectionProps } from './section';

export function WhoMayWatch(props: SectionProps): JSX.Element {
  const { video: v, may, save } = props;
  const isPaid = useIsPaid(v.gate);
  const series = useLoad<Series>(v.series ? `/v1/series/${v.series}` : null).data;
  const shared = series?.gate ? series : undefined; // its rule is that of all its videos but the free ones
  const isFree = !!shared && !!v.free;
  const [arrived, setArrived] = useState(0);
  const count = useCount(v.gate && !v.gate.public && !isPaid ? v.gate : undefined, arrived);
  const setFree = (free: boolean) => (): void => void save(() => change(v.id, { free }, v));
  return (
    <section class="panel">
      <h2>{t('Who may watch')}</h2>
      <p>{v.gate ? <Sentence gate={v.gate} /> : t('Nobody yet.')}</p>
      <NextGateNotice video={v} />
      {count && (
        <p class="up1 note">{countText(count)}</p>
      )}
      {v.gate && !shared && (!v.series || series) && <Price {...props} />}
      {may && v.gate && !isPaid && <GivePasses gate={v.gate} arrived={setArrived} />}
      {shared && (
        <p class="note up1">
          {isFree
            ? t('A free episode. The other videos of “{series}” keep their rule.', { series: shared.title })
            : t('As for all videos of “{series}”.', { series: shared.title })}
        </p>
      )}
      {may && (
        <p class="buttons up2">
          {shared && isPaid && <a class="button" href={to('course', shared.id)}>{t('Change the prices')}</a>}
          {!isFree && (
            <a class={v.gate ? 'button' : 'button main'} href={to('video', v.id, 'gate')}>
              {v.gate ? t('Change') : t('Say who may watch')}
            </a>
          )}
          {shared && !isFree && !v.gate?.public && (
            <ConfirmLossButton change={{ action: 'set_gate', videos: [v.id], gate: { public: true } }}
              label={t('Make it a free episode')}
              question={t('Let everybody watch this one video? The others of the series keep their rule.')}
              yes={t('Make it free')}
              does={setFree(true)}
            />
          )}
          {shared && (isFree || v.next_gate) && (
            <ConfirmButton
              label={t('Use the rule of the series')}
              question={t('Viewers who do not meet it lose the picture at once.')}
              yes={t('Use the rule')}
              does={setFree(false)}
            />
          )}
        </p>
      )}
    </section>
  );
}

function countText({ counting, wallets, reason }: Count): string {
  if (counting) return t('Being counted');
  return wallets === 0 && reason ? t('The holders cannot be counted') : t('{n} wallets today', { n: wallets });
}
