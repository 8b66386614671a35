// Who may watch, in a sentence, with the way to change it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useCount } from '../gate/count';
import { GivePasses } from '../passes/give';
import { Sentence } from '../gate/sentence';
import { t } from '../lang';
import { to } from '../route';
import type { Series } from '../types';
import { useLoad } from '../use';
import type { SectionProps } from './section';

export function WhoMayWatch({ video: v, may }: SectionProps): JSX.Element {
  const series = useLoad<Series>(v.series ? `/v1/series/${v.series}` : null).data;
  const shared = series?.gate ? series : undefined; // its rule is that of all its videos
  const [arrived, setArrived] = useState(0);
  const count = useCount(v.gate && !v.gate.public ? v.gate : undefined, arrived);
  return (
    <section class="panel">
      <h2>{t('Who may watch')}</h2>
      <p>{v.gate ? <Sentence gate={v.gate} /> : t('Nobody yet.')}</p>
      {count && <p class="up1 note">{count.counting ? t('Being counted') : t('{n} wallets today', { n: count.wallets })}</p>}
      {may && v.gate && <GivePasses gate={v.gate} arrived={setArrived} />}
      {shared && <p class="note up1">{t('As for all videos of “{series}”.', { series: shared.title })}</p>}
      {may && <p class="up2"><a class={v.gate ? 'button' : 'button main'} href={shared ? to('series', shared.id, 'gate') : to('video', v.id, 'gate')}>{v.gate ? t('Change') : t('Say who may watch')}</a></p>}
    </section>
  );
}
