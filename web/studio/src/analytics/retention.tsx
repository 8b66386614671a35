// How far a video was watched, and how well it played.
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { number, percent } from '../format';
import { t } from '../lang';
import { duration, type Video } from '../types';
import { useLoad } from '../use';
import { Chart } from './chart';
import { type Figures, refresh } from './data';
import { type Period, query } from './period';
import { Playback, type PlaybackFigures } from './playback';
import { countTicks, timeTicks } from './scale';

export interface Statistics extends Figures, PlaybackFigures {
  retention: { at: number; share: number; plays: number }[];
}

/** With fewer plays, shares mislead, and plain counts are shown. */
const enoughPlays = 30;

/** Says where most plays ended, if many did at one place. */
export function dropOff({ retention, plays }: Pick<Statistics, 'retention' | 'plays'>): string {
  if (plays < enoughPlays) return t('How often each part was played, in {n} plays.', { n: plays });
  let worst = { at: 0, lost: 0 };
  for (let i = 1; i < retention.length - 1; i++) {
    const lost = (retention[i - 1]?.share ?? 0) - (retention[i]?.share ?? 0);
    if (lost > worst.lost) worst = { at: retention[i]?.at ?? 0, lost };
  }
  return worst.lost >= 0.1
    ? t('{part} of the audience left at {time}.', {
        part: percent(Math.round(100 * worst.lost)),
        time: clock(worst.at),
      })
    : t('There is no one place at which many viewers left.');
}

export function Retention({ video: v, period }: { video: Video; period: Period }): JSX.Element | null {
  const { data: s, reload } = useLoad<Statistics>(`/v1/videos/${v.id}/statistics?${query(period)}`, refresh);
  const length = duration(v);
  const drawn = useRef(length);
  useEffect(() => {
    if (drawn.current !== length) reload(); // its file was replaced
    drawn.current = length;
  }, [length, reload]);
  const parts = s?.retention.filter((p) => p.at < length) ?? [];
  if (!s) return null;
  if (parts.length === 0) {
    // A show has no curve until its recording is watched.
    return (
      <div class="panel up2">
        <Playback of={s} />
      </div>
    );
  }

  const few = s.plays < enoughPlays;
  const ticks = few ? countTicks(Math.max(...parts.map((p) => p.plays))) : [0, 0.25, 0.5, 0.75, 1];
  const x = (seconds: number): number => (100 * seconds) / length;
  const y = (p: Statistics['retention'][number]): string =>
    (100 - (100 * (few ? p.plays : p.share)) / (ticks.at(-1) ?? 1)).toFixed(2);
  const line = `M${parts.map((p, i) => (i === 0 ? `0 ${y(p)}` : `H${x(p.at).toFixed(2)}V${y(p)}`)).join('')}H100`;
  const summary = dropOff({ retention: parts, plays: s.plays });
  return (
    <div class="panel retention up2">
      <h3>{t('Audience retention')}</h3>
      <Chart
        label={summary}
        y={ticks.map((n) => (few ? number(n) : percent(100 * n)))}
        x={timeTicks(length)
          .filter((at) => at <= length)
          .map((at) => [x(at), clock(at)])}
      >
        <path class="area" d={`${line}V100H0Z`} />
        <path class="line" d={line} />
      </Chart>
      <p class="note up1">
        {summary}{' '}
        {v.show ? t('The live show is not included.') : v.replaced && t('Plays of the earlier file are included.')}
      </p>
      <div class="up2">
        <Playback of={s} />
      </div>
    </div>
  );
}
