// A customer's library: their passes, and the courses that those open. Pure: no DOM, no network.
import type { PlanList, SaleLists, SaleOffer } from '../api/api';
import type { Membership } from '../pass/price';
import { finished, type Seen, type StoredPosition } from '../playback/seen';
import { type Episode, numberText, progressOf, seriesPath } from '../series/list';
import { startsText } from '../upcoming/starts';
import type { List, Tile } from './tiles';
import { home } from './texts';

/** It has sales only once it has ended. */
export interface HeldPass extends SaleLists<SaleOffer>, PlanList {
  chain: number;
  contract: string;
  name: string;
  ends_at?: string;
  ended?: boolean;
  /** Its sales were not read in time. */
  partial?: boolean;
  membership?: Membership;
}

export interface Course {
  title: string;
  /** The id of the series, if the viewer may see its page. */
  series?: string;
  /** The videos are episodes. */
  in_order?: boolean;
  by_card?: boolean;
  videos: Episode[];
}

/** The answer to GET /v1/library. */
export interface Library {
  passes: HeldPass[];
  courses: Course[];
  positions?: StoredPosition[];
  partial?: boolean;
  more?: boolean;
}

type SeenAt = (id: string) => Seen | undefined;

function tileOf(course: Course, video: Episode, seenAt: SeenAt): Tile {
  const seen = video.upcoming ? undefined : seenAt(video.id);
  const number = course.in_order && numberText(video.position ?? course.videos.indexOf(video) + 1, course.by_card);
  const state = video.upcoming ? startsText(video) : seen && finished(seen) && home.seen;
  return { video, seen, note: [number, state].filter(Boolean).join(' · ') };
}

export const listOf = (course: Course, seenAt: SeenAt): List => ({
  title: course.title,
  byCard: course.by_card,
  tiles: course.videos.map((v) => tileOf(course, v, seenAt)),
  ...(course.series && { page: seriesPath(course.series) }),
});

/** What to watch next in a course, and when the viewer last watched in it; undefined if they have seen it all. */
export function nextIn(course: Course, seenAt: SeenAt): { tile: Tile; when: number } | undefined {
  const { next, step } = progressOf(course.videos, seenAt);
  if (!next || step === 'again') return undefined;
  const when = Math.max(...course.videos.map((v) => seenAt(v.id)?.when ?? 0));
  return { tile: tileOf(course, next, seenAt), when };
}
