// What viewers got, as their players report it.
import type { JSX } from 'preact';
import { number } from '../format';
import { t } from '../lang';

export interface PlaybackFigures {
  watch_seconds: number;
  startup: { count: number; median_ms: number; p95_ms: number };
  stalls: { count: number; per_hour: number };
  playback: {
    exits: number;
    errors: number;
    played_seconds: number;
    stalled_share: number;
    quality: { height: number; share: number }[];
  };
}

/** With fewer starts, or fewer seconds of watch time, percentiles and rates mislead. */
const enough = { starts: 20, seconds: 3600 };

const milliseconds = (ms: number): string => t('{n} ms', { n: Math.round(ms) });
const share = (part: number): string => t('{n} %', { n: Math.round(1000 * part) / 10 });

type Fact = [name: string, value: string];

export function playbackFacts({ watch_seconds, startup, stalls, playback }: PlaybackFigures): Fact[] {
  const facts: Fact[] = [];
  if (startup.count > 0) facts.push([t('Typical start time'), milliseconds(startup.median_ms)]);
  if (startup.count >= enough.starts) facts.push([t('Start time of the slowest 5 %'), milliseconds(startup.p95_ms)]);
  facts.push([t('Left before the first frame'), number(playback.exits)]);

  facts.push([t('Stalls'), number(stalls.count)]);
  const perHour = Math.round(10 * stalls.per_hour) / 10;
  if (watch_seconds >= enough.seconds) facts.push([t('Stalls per hour watched'), number(perHour)]);

  if (playback.played_seconds > 0) facts.push([t('Time stalled'), share(playback.stalled_share)]);
  facts.push([t('Playback errors'), number(playback.errors)]);
  for (const { height, share: part } of playback.quality) {
    const name = height > 0 ? t('Played in {quality}', { quality: `${height}p` }) : t('Played without a picture');
    facts.push([name, share(part)]);
  }
  return facts;
}

export function Playback({ of }: { of: PlaybackFigures }): JSX.Element {
  return (
    <>
      <h3>{t('Playback quality')}</h3>
      <dl class="facts playback">
        {playbackFacts(of).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
