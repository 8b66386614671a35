// What the page of a series knows, and what follows from it. Pure: no DOM, no network.
import type { Plan } from '../api/api';
import type { HeldPass } from '../home/library';
import { finished, type Seen } from '../playback/seen';
import type { Promotion } from '../shop/promotion';
import { type Episode, isFreeEpisode } from './list';

/** The answer to GET /v1/series/{series}. */
export interface Series {
  id: string;
  title: string;
  description?: string;
  trailer?: string;
  cover?: string;
  cover_blurred?: boolean;
  by_card?: boolean;
  videos: Episode[];
  more?: boolean;
}

export interface Visit {
  series: Series;
  /** What the page sells, also if the viewer has it. */
  promotion: Promotion | undefined;
  isSignedIn: boolean;
  /** The viewer's passes, if they are signed in and may not watch. */
  passes: HeldPass[];
  /** The site's other offers. */
  others: Promotion[];
  seenAt: (id: string) => Seen | undefined;
}

/** What the viewer can buy; undefined if they have it, or if nothing is for sale. */
export const forSale = ({ promotion }: Visit): Promotion | undefined => (promotion?.held ? undefined : promotion);

/** The viewer's pass that one of the plans would renew or replace. */
export function ownPass({ promotion, passes }: Visit): HeldPass | undefined {
  const sells = (pass: HeldPass) => (plan: Plan) => plan.pass?.toLowerCase() === pass.contract.toLowerCase();
  return passes.find((pass) => pass.ended && promotion?.plans?.some(sells(pass)));
}

/** Whoever has watched a gated episode in this browser is a customer who is signed out, and must not buy again. */
export function isReturning({ series, isSignedIn, seenAt }: Visit): boolean {
  return !isSignedIn && series.videos.some((v) => !isFreeEpisode(v) && seenAt(v.id));
}

/** Whether the viewer is known to lack the gated episodes. */
export const isLockedOut = (visit: Visit): boolean => (visit.promotion ? !visit.promotion.held : !visit.isSignedIn);

export const firstFree = ({ videos }: Series): Episode | undefined =>
  videos.find((v) => isFreeEpisode(v) && !v.upcoming);

export function isWatched({ seenAt }: Visit, episode: Episode): boolean {
  const place = seenAt(episode.id);
  return !!place && finished(place);
}

/** The other courses that a pass of this one's plans opens too. */
export function alsoIncluded(visit: Visit): Promotion[] {
  const opened = (p: Promotion | undefined): string[] =>
    p?.plans?.flatMap((plan) => (plan.sufficient && plan.pass ? [plan.pass] : [])) ?? [];
  const own = opened(forSale(visit));
  return visit.others.filter(
    (p) => p.series && p.series !== visit.series.id && opened(p).some((pass) => own.includes(pass)),
  );
}
