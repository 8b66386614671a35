// Leaks: whether a video's copies are marked or show their viewer, and whom a found copy came from.
import type { JSX } from 'preact';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import { useMay } from '../signin/who';
import type { Video } from '../types';
import { change } from './actions';
import { Choice } from './choice';
import { FoundCopy } from './foundcopy';
import type { SectionProps } from './section';
import { prepared } from './status';

function note(v: Video): string {
  if (v.gate?.public && v.traced)
    return t('While everyone may watch, copies of viewers who do not sign in name nobody.');
  if (v.traced && !v.trace) return t('This file keeps its watermark. The next one will have none.');
  if (v.trace && !v.traced && prepared(v))
    return t('This file has no watermark. Replace it below, and the new one will have one.');
  return t(
    'The watermark is hard to see, but can show as faint blotches on flat slides, above all dark ones. Viewers are told of it. The video takes twice the time to prepare, and twice the space.',
  );
}

export function Tracing({ video: v, save, busy, may }: SectionProps): JSX.Element | null {
  // Only the origin knows whether an earlier file is marked.
  const mayBeMarked = v.traced || !!v.previous?.length;
  const mayTrace = useMay('sessions:read') && mayBeMarked && prepared(v);
  const isForAll = v.gate?.public && !v.trace && !mayBeMarked && !v.viewer_overlay;
  if (isForAll || v.source?.card || !(may || mayTrace)) return null;
  const set = (what: Parameters<typeof change>[1]): void => void save(() => change(v.id, what, v));
  return (
    <section aria-label={t('Leaks')}>
      <h2>{t('Leaks')}</h2>
      {may && !isOpenShow(v) && (
        <Choice
          on={!!v.trace}
          disabled={busy}
          set={(trace) => set({ trace })}
          title={t('Watermark each viewer’s copy')}
        >
          {note(v)}
        </Choice>
      )}
      {may && (
        <Choice
          on={!!v.viewer_overlay}
          disabled={busy}
          set={(on) => set({ viewer_overlay: on })}
          title={t('Show the viewer’s address over the picture')}
        >
          {t('It is faint, and discourages screen recordings. Somebody who knows browsers can remove it.')}
        </Choice>
      )}
      {mayTrace && <FoundCopy video={v.id} />}
    </section>
  );
}
