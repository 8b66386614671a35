// The episodes of a series, and where a viewer continues. Pure: no DOM, no network.
import type { GateFacts } from '../pass/rule';
import { finished, type Seen } from '../playback/seen';
import type { Upcoming } from '../upcoming/starts';

export interface Episode extends Upcoming {
  id: string;
  title: string;
  duration_seconds: number;
  poster?: string;
  gate?: GateFacts;
}

export const seriesPath = (id: string): string => `/series/${encodeURIComponent(id)}`;

/** The page of a video. With `series`, the viewer stays in that series whatever its visibility. */
export const watchPath = (id: string, series?: string): string =>
  `/watch/${encodeURIComponent(id)}${series ? `?series=${encodeURIComponent(series)}` : ''}`;

export interface Progress {
  /** How many episodes were watched to the end. */
  watched: number;
  /** What to watch now; undefined if nothing is published yet. */
  next: Episode | undefined;
  step: 'start' | 'continue' | 'again';
}

/** Finds the episode that was watched last, or the first unfinished one after it, or else before it. */
export function progressOf(episodes: Episode[], seenAt: (id: string) => Seen | undefined): Progress {
  const all = episodes.filter((e) => !e.upcoming).map((episode) => ({ episode, seen: seenAt(episode.id) }));
  const last = all.reduce((best, e, i) => ((e.seen?.when ?? 0) > (all[best]?.seen?.when ?? 0) ? i : best), 0);
  const open = [...all.slice(last), ...all.slice(0, last)].filter((e) => !e.seen || !finished(e.seen));
  const step = all.every((e) => !e.seen) ? 'start' : open.length > 0 ? 'continue' : 'again';
  return { watched: all.length - open.length, next: (open[0] ?? all[0])?.episode, step };
}
