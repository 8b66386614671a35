// What the home page shows for what is known. Pure: no DOM, no network.
import { finished, type Seen } from '../playback/seen';
import { audienceText, type GateFacts, numbered } from '../pass/rule';
import { type HeldPass, type Library, listOf, nextIn } from './library';
import { home } from './texts';
import type { List, Pictured, Tile } from './tiles';
import { seriesPath } from '../series/list';
import { together } from '../text/words';

export interface Listed extends Pictured {
  created_at: string;
  gate: GateFacts & { public: boolean };
  /** It is sold by card, and its gate names a token that only wallets can have. */
  by_card?: boolean;
  for_wallets?: boolean;
  /** `first` tells series apart. Without `id`, the series has no page that everybody may see. */
  series?: { id?: string; title: string; first: string; position: number };
}

export interface Opening {
  id: string;
  opens: 'yes' | 'no' | 'unknown';
  tokens?: string[];
}

/** Whose wallet it is, and what it opens: `stale` while no chain can be read. */
export type Viewer = 'nobody' | 'stale' | { wallet: string; videos: Opening[]; library?: Library; passkey?: boolean };

/** What the list says besides its videos. */
export interface Site {
  /** There may be more videos. */
  partial?: boolean;
  /** Viewers who sign in may have further videos. */
  library?: boolean;
  passkey_domain?: string;
  site_moved?: boolean;
  account_page?: string;
}

export interface Shown {
  state: 'empty' | 'signed-out' | 'signed-in' | 'stale';
  title: string;
  text: string;
  /** Where the viewer stopped last, if they can go on there, or the next episode of their course. */
  goOn: Tile | undefined;
  /** The viewer has not begun that course. */
  starts?: boolean;
  passes?: HeldPass[];
  /** Whether signing in, or another account, is the next thing to do. */
  signIn?: boolean;
  series: List[];
  /** The videos that are in no series. */
  lists: List[];
}

const mostEpisodes = 6; // of a series that has a page

type SeenAt = (id: string) => Seen | undefined;

/** Arranges the page. `seenAt` says how far the viewer has watched a video. */
export function arrange(videos: Listed[], viewer: Viewer, seenAt: SeenAt, site: Site = {}): Shown {
  const library = typeof viewer === 'object' ? viewer.library : undefined;
  const isCustomer = library && library.passes.length + library.courses.length > 0;
  let page: Shown;
  if (isCustomer) page = withLibrary(videos, viewer, library, seenAt);
  else if (videos.length === 0 && site.library) page = onlyForCustomers(viewer);
  else page = arranged(videos, viewer, seenAt);
  if (viewer === 'nobody' && site.library && videos.length > 0) page = { ...page, text: home.signInForMore, signIn: true };
  const isPartial = site.partial || library?.partial;
  return { ...page, text: together(page.text, isPartial ? home.partial : '', library?.more ? home.tooMany : '') };
}

/** The page of a site that lists nothing, for a viewer who is not known as a customer. */
function onlyForCustomers(viewer: Viewer): Shown {
  const nothing = { goOn: undefined, series: [], lists: [] };
  if (viewer === 'stale') return { state: 'stale', ...home.stale(), ...nothing };
  if (viewer === 'nobody') return { state: 'signed-out', ...home.customers(), ...nothing, signIn: true };
  return { state: 'signed-in', ...home.noPass(), ...nothing, signIn: true };
}

/** A customer's passes and courses, and below them the other videos that are listed. */
function withLibrary(videos: Listed[], viewer: Viewer, { passes, courses }: Library, seenAt: SeenAt): Shown {
  const own = new Set(courses.flatMap((c) => c.videos.map((v) => v.id)));
  const rest = arranged(videos.filter((v) => !own.has(v.id)), viewer, seenAt);
  const candidates = courses.flatMap((c) => nextIn(c, seenAt) ?? []);
  if (rest.goOn) candidates.push({ tile: rest.goOn, when: rest.goOn.seen?.when ?? 0 });
  const [next] = candidates.sort((a, b) => b.when - a.when);
  // The list of the other videos has left this one out, to show it above.
  const displaced = rest.goOn && rest.goOn !== next?.tile && !videos.find((v) => v.id === rest.goOn?.video.id)?.series;
  const lists = displaced && rest.goOn ? [{ title: home.goOn, tiles: [rest.goOn] }, ...rest.lists] : rest.lists;
  const ofCourses = courses.map((c) => listOf(c, seenAt));
  const isOther = ({ page }: List): boolean => !page || !ofCourses.some((c) => c.page === page);
  const series = [...ofCourses, ...rest.series.filter(isOther)];
  const words = home.library(own.size, passes.some((p) => !p.ended));
  return { state: 'signed-in', ...words, passes, goOn: next?.tile, starts: next?.when === 0, series, lists };
}

const isForCustomers = (v: Listed): boolean => !!v.by_card && !v.for_wallets;

function arranged(videos: Listed[], viewer: Viewer, seenAt: SeenAt): Shown {
  if (videos.length === 0) return { state: 'empty', ...home.empty(), goOn: undefined, series: [], lists: [] };
  const openings = new Map(typeof viewer === 'object' ? viewer.videos.map((o) => [o.id, o]) : []);
  const opens = (v: Listed): Opening['opens'] => (v.gate.public ? 'yes' : (openings.get(v.id)?.opens ?? (viewer === 'nobody' ? 'no' : 'unknown')));
  const tiles = (which: Opening['opens'], note: (v: Listed, s: Seen | undefined) => string): Tile<Listed>[] =>
    videos.filter((v) => opens(v) === which).map((video) => ({ video, seen: seenAt(video.id), note: note(video, seenAt(video.id)) }));
  const unwatched = (v: Listed): string => (v.by_card && v.gate.public ? home.free : home.since(v.created_at));
  const open = tiles('yes', (v, s) => (s && finished(s) ? home.seen : unwatched(v)));
  const needs = (v: Listed): string => (isForCustomers(v) ? home.forCustomers : audienceText(v.gate));
  const closed = tiles('no', needs);
  const unknown = tiles('unknown', needs);
  const isShop = closed.length > 0 && closed.every(({ video }) => isForCustomers(video));
  const otherPass = viewer === 'nobody' ? home.withPass : home.withOtherPass;
  const goOn = open.filter((t) => t.seen && !finished(t.seen)).sort((a, b) => (b.seen?.when ?? 0) - (a.seen?.when ?? 0))[0];
  const single = (t: Tile<Listed>): boolean => !t.video.series && t !== goOn;
  const series = bySeries(videos, [...open, ...unknown, ...closed]);
  const lists = [
    { title: viewer === 'nobody' || viewer === 'stale' ? home.openToAll : home.openToYou, tiles: open.filter(single) },
    { title: home.unknown, tiles: unknown.filter(single) },
    { title: isShop ? home.more : otherPass, tiles: closed.filter(single) },
  ].filter((l) => l.tiles.length > 0);
  if (viewer === 'nobody') return { state: 'signed-out', ...home.signedOut(videos.length, closed.length), goOn, series, lists, signIn: closed.length > 0 };
  if (viewer === 'stale') return { state: 'stale', ...home.stale(), goOn, series, lists };
  const passes = new Set(open.flatMap(({ video }) => passNames(video.gate, openings.get(video.id)?.tokens)));
  return { state: 'signed-in', ...home.opens(open.length, videos.length, [...passes], viewer.passkey), goOn, series, lists, signIn: open.length === 0 };
}

/** The passes that open a video. None if its rule has several parts, because the ids do not say which they belong to. */
function passNames({ needs }: GateFacts, ids: string[] = []): string[] {
  const name = needs?.name;
  if (!name) return [];
  return ids.length > 0 ? ids.map((id) => numbered(name, id)) : [name];
}

/** Groups episodes in their order. The series with the newest video comes first. */
function bySeries(videos: Listed[], tiles: Tile<Listed>[]): List[] {
  const all = new Map(videos.flatMap(({ series: s }): [string, List][] => (s ? [[s.first, { title: s.title, tiles: [], ...(s.id && { page: seriesPath(s.id) }) }]] : [])));
  for (const t of tiles.sort((a, b) => (a.video.series?.position ?? 0) - (b.video.series?.position ?? 0))) {
    const list = all.get(t.video.series?.first ?? '');
    if (list && t.video.by_card) list.byCard = true;
    if (list && (!list.page || list.tiles.length < mostEpisodes)) list.tiles.push(t);
  }
  return [...all.values()];
}
