// What the home page shows for what is known. Pure: no DOM, no network.
import { finished, type Seen } from '../playback/seen';
import { audienceText, type GateFacts, numbered } from '../pass/rule';
import { home } from './texts';
import { seriesPath } from '../series/list';
import { together } from '../text/words';

/** What a tile shows of a video. */
export interface Pictured {
  id: string;
  title: string;
  duration_seconds: number;
  poster?: string;
}

export interface Listed extends Pictured {
  created_at: string;
  gate: GateFacts & { public: boolean };
  /** `first` tells series apart. Without `id`, the series has no page that everybody may see. */
  series?: { id?: string; title: string; first: string; position: number };
}

export interface Opening {
  id: string;
  opens: 'yes' | 'no' | 'unknown';
  tokens?: string[];
}

/** Whose wallet it is, and what it opens: `stale` while no chain can be read. */
export type Viewer = 'nobody' | 'stale' | { wallet: string; videos: Opening[] };

export interface Tile<V = Listed> {
  video: V;
  note: string;
  seen: Seen | undefined;
}

export interface List {
  title: string;
  tiles: Tile[];
  /** The page with all of them. */
  page?: string;
}

export interface Shown {
  state: 'empty' | 'signed-out' | 'signed-in' | 'stale';
  title: string;
  text: string;
  /** Where the viewer stopped last, if they can go on there. */
  goOn: Tile | undefined;
  /** Whether signing in, or another account, is the next thing to do. */
  signIn?: boolean;
  series: List[];
  /** The videos that are in no series. */
  lists: List[];
}

const mostEpisodes = 6; // of a series that has a page

/** Arranges the page. `seenAt` says how far the viewer has watched a video. `partial`: there may be more videos. */
export function arrange(videos: Listed[], viewer: Viewer, seenAt: (id: string) => Seen | undefined, partial = false): Shown {
  const page = arranged(videos, viewer, seenAt);
  return partial ? { ...page, text: together(page.text, home.partial) } : page;
}

function arranged(videos: Listed[], viewer: Viewer, seenAt: (id: string) => Seen | undefined): Shown {
  if (videos.length === 0) return { state: 'empty', ...home.empty(), goOn: undefined, series: [], lists: [] };
  const openings = new Map(typeof viewer === 'object' ? viewer.videos.map((o) => [o.id, o]) : []);
  const opens = (v: Listed): Opening['opens'] => (v.gate.public ? 'yes' : (openings.get(v.id)?.opens ?? (viewer === 'nobody' ? 'no' : 'unknown')));
  const tiles = (which: Opening['opens'], note: (v: Listed, s: Seen | undefined) => string): Tile[] =>
    videos.filter((v) => opens(v) === which).map((video) => ({ video, seen: seenAt(video.id), note: note(video, seenAt(video.id)) }));
  const open = tiles('yes', (v, s) => (s && finished(s) ? home.seen : home.since(v.created_at)));
  const closed = tiles('no', (v) => audienceText(v.gate));
  const unknown = tiles('unknown', (v) => audienceText(v.gate));
  const goOn = open.filter((t) => t.seen && !finished(t.seen)).sort((a, b) => (b.seen?.when ?? 0) - (a.seen?.when ?? 0))[0];
  const single = (t: Tile): boolean => !t.video.series && t !== goOn;
  const series = bySeries(videos, [...open, ...unknown, ...closed]);
  const lists = [
    { title: viewer === 'nobody' || viewer === 'stale' ? home.openToAll : home.openToYou, tiles: open.filter(single) },
    { title: home.unknown, tiles: unknown.filter(single) },
    { title: viewer === 'nobody' ? home.withPass : home.withOtherPass, tiles: closed.filter(single) },
  ].filter((l) => l.tiles.length > 0);
  if (viewer === 'nobody') return { state: 'signed-out', ...home.signedOut(videos.length, closed.length), goOn, series, lists, signIn: closed.length > 0 };
  if (viewer === 'stale') return { state: 'stale', ...home.stale(), goOn, series, lists };
  const passes = new Set(open.flatMap(({ video }) => passNames(video.gate, openings.get(video.id)?.tokens)));
  return { state: 'signed-in', ...home.opens(open.length, videos.length, [...passes]), goOn, series, lists, signIn: open.length === 0 };
}

/** The passes that open a video. None if its rule has several parts, because the ids do not say which they belong to. */
function passNames({ needs }: GateFacts, ids: string[] = []): string[] {
  const name = needs?.name;
  if (!name) return [];
  return ids.length > 0 ? ids.map((id) => numbered(name, id)) : [name];
}

/** Groups episodes in their order. The series with the newest video comes first. */
function bySeries(videos: Listed[], tiles: Tile[]): List[] {
  const all = new Map(videos.flatMap(({ series: s }): [string, List][] => (s ? [[s.first, { title: s.title, tiles: [], ...(s.id && { page: seriesPath(s.id) }) }]] : [])));
  for (const t of tiles.sort((a, b) => (a.video.series?.position ?? 0) - (b.video.series?.position ?? 0))) {
    const list = all.get(t.video.series?.first ?? '');
    if (list && (!list.page || list.tiles.length < mostEpisodes)) list.tiles.push(t);
  }
  return [...all.values()];
}
