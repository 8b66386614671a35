// The pieces of the home page's lists.
import type { Seen } from '../playback/seen';

/** What a tile shows of a video. */
export interface Pictured {
  id: string;
  title: string;
  duration_seconds: number;
  poster?: string;
  blurred?: boolean;
}

export interface Tile<V = Pictured> {
  video: V;
  note: string;
  seen: Seen | undefined;
}

export interface List {
  title: string;
  tiles: Tile[];
  /** The page with all of them. */
  page?: string;
  /** It is a course, and has lessons. */
  byCard?: boolean | undefined;
}
