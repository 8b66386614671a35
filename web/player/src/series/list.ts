// The episodes of a series, and where a viewer continues. Pure: no DOM, no network.
import { t } from '../lang';
import type { GateFacts } from '../pass/rule';
import { finished, type Seen } from '../playback/seen';
import type { Upcoming } from '../upcoming/starts';

export interface Episode extends Upcoming {
  id: string;
  title: string;
  duration_seconds: number;
  poster?: string;
  /** The poster is a frame that was blurred. */
  blurred?: boolean;
  summary?: string;
  /** Its number, in a list that may have only a part of the series. */
  position?: number;
  captions?: boolean;
  /** Set in lists that have no gates. */
  free?: boolean;
  gate?: GateFacts;
}

export const seriesPath = (id: string): string => `/series/${encodeURIComponent(id)}`;

/** The page of a video. With `series`, the viewer stays in that series whatever its visibility. */
export const watchPath = (id: string, series?: string): string =>
  `/watch/${encodeURIComponent(id)}${series ? `?series=${encodeURIComponent(series)}` : ''}`;

/** A video's picture. For a viewer who is signed in, the edge decides whether it is sharp. */
export function posterOf(video: Pick<Episode, 'id' | 'poster' | 'blurred'>, isSignedIn: boolean): string | undefined {
  return video.blurred && isSignedIn ? `/v1/videos/${encodeURIComponent(video.id)}/thumbnail.jpg` : video.poster;
}

export const isFreeEpisode = ({ free, gate }: Episode): boolean => !!free || !!gate?.public;

/** Such as "Episode 2". A series that is sold by card is a course, and has lessons. */
export const numberText = (number: number, byCard: boolean | undefined): string =>
  byCard ? t('Lesson {number}', { number }) : t('Episode {number}', { number });

export const countText = (n: number, byCard: boolean | undefined): string =>
  byCard ? t('{n} lessons', { n }) : t('{n} episodes', { n });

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
