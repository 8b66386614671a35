// Asks whether to move videos into a series, or to copy them there.
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { call } from '../api';
import type { LossQuestion } from '../customers/loss';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import { go, to } from '../route';
import type { Series, Video } from '../types';
import { Fault } from '../ui/bits';
import { useAct } from '../use';
import { prepared } from '../video/status';
import { seriesQuestion } from './rule';

/** Undefined if there is nothing to ask. Videos that only leave a series keep their rule. `copied` follows a copy. */
export async function joinQuestion(
  picked: Video[],
  id: string,
  all: Series[],
  copied = (): unknown => go(to('series', id)),
): Promise<Omit<LossQuestion, 'does'> | undefined> {
  const series = all.find((s) => s.id === id);
  if (!series) return undefined;

  const videos = picked.filter((v) => v.series !== id);
  const leaving = all.flatMap((s) => {
    const n = videos.filter((v) => v.series === s.id).length;
    return n > 0 ? t('{n} videos will leave “{series}”.', { n, series: s.title }) : [];
  });
  const effects = [...leaving, await seriesQuestion(videos, series)].join(' ').trim();
  if (!effects) return undefined;

  const canCopy = videos.every((v) => prepared(v) && !isOpenShow(v));
  return {
    question: `${t('Move to “{series}”?', { series: series.title })} ${effects}`,
    change: series.gate && { action: 'set_gate', videos: videos.map((v) => v.id), gate: series.gate },
    yes: t('Move'),
    children: canCopy && <CopyInstead key={id} videos={videos} series={series} done={copied} />,
  };
}

function CopyInstead({ videos, series, done }: { videos: Video[]; series: Series; done: () => unknown }): JSX.Element {
  const act = useAct();
  const copied = useRef(0); // a second press goes on where the first has failed
  const copy = async (): Promise<void> => {
    for (const v of videos.slice(copied.current)) {
      await call('POST', `/v1/videos/${v.id}:clip`, { series: series.id });
      copied.current++;
    }
    await done();
  };

  return (
    <span class="effects instead">
      {t(
        'Or copy, and nobody loses anything. A copy is a new draft in “{series}”, which you publish and edit separately.',
        { series: series.title },
      )}
      <span class="buttons">
        <button type="button" disabled={act.busy} onClick={() => void act.run(copy)}>
          {t('Copy')}
        </button>
      </span>
      <Fault error={act.error} />
    </span>
  );
}
