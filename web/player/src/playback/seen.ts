// How far the viewer has watched each video. The player writes it into this browser, pages add what the
// viewer's other devices have sent to the edge, and lists read it.
import { request } from '../api/api';
import { isPreview } from '../preview/id';
import { forgetVisits } from './settings';

/** A place in a video: seconds, of its whole length, and when it was written (ms since 1970). */
export interface Seen {
  at: number;
  of: number;
  when: number;
}

/** A position as the edge sends it. */
export interface StoredPosition {
  video: string;
  position_seconds: number;
  duration_seconds: number;
  age_seconds: number;
}

export interface StoredPositions {
  wallet: string;
  positions: StoredPosition[];
}

/** Names the wallet whose places these are. forgetVisits() removes it with them. */
const ownerKey = 'streamgate:seen:@owner';
const key = (video: string): string => `streamgate:seen:${video}`;
/** From here on, only the credits are left. */
const nearlyAll = 0.95;

/** Where the viewer stopped, or undefined if they have not watched the video on this device. */
export function seen(video: string, store: Pick<Storage, 'getItem'> | undefined = storage()): Seen | undefined {
  try {
    const s = JSON.parse(store?.getItem(key(video)) ?? 'null') as Partial<Seen> | null;
    if (!s || ![s.at, s.of, s.when].every(Number.isFinite)) return undefined;
    const { at, of, when } = s as Seen;
    return at > 0 && of > 0 ? { at: Math.min(at, of), of, when } : undefined;
  } catch {
    return undefined; // storage is blocked, or somebody else wrote it
  }
}

/** Writes that the viewer is at a place in a video of this length. */
export function noteSeen(video: string, at: number, of: number, store: Pick<Storage, 'setItem'> | undefined = storage(), when = Date.now()): void {
  try {
    store?.setItem(key(video), JSON.stringify({ at, of, when } satisfies Seen));
  } catch {
    // storage is full or blocked: the viewer has to find the place by hand
  }
}

/** The wallet whose places this browser has, in lower case. Empty if nobody has signed in. */
export const seenOwner = (): string => storage()?.getItem(ownerKey) ?? '';

/** Makes the places in this browser a wallet's. If they were another wallet's, it forgets them. */
export function claimSeen(wallet: string): void {
  const owner = seenOwner();
  if (owner && owner !== wallet.toLowerCase()) forgetVisits();
  try {
    storage()?.setItem(ownerKey, wallet.toLowerCase());
  } catch {
    // storage is full: no place can be written either
  }
}

export const seenOf = (p: StoredPosition): Seen => ({
  at: p.position_seconds,
  of: p.duration_seconds,
  when: Date.now() - p.age_seconds * 1000,
});

/** Takes over the positions that are newer than this browser's. */
export function mergeSeen({ wallet, positions }: StoredPositions): void {
  claimSeen(wallet);
  for (const p of positions) {
    const { at, of, when } = seenOf(p);
    if (when > (seen(p.video)?.when ?? 0)) noteSeen(p.video, at, of, storage(), when);
  }
}

/** Resolves to undefined if nobody is signed in, or the edge keeps no positions or does not answer `within` ms. */
export async function readPositions(url: string, within?: number): Promise<StoredPositions | undefined> {
  try {
    const resp = await request('GET', url, {}, undefined, within);
    return resp.ok ? ((await resp.json()) as StoredPositions) : undefined;
  } catch {
    return undefined;
  }
}

/** Merges the positions of the viewer who is signed in at this page's edge. Resolves to whether one is. */
export async function fetchSeen(): Promise<boolean> {
  const stored = await readPositions('/v1/library/positions');
  if (stored) mergeSeen(stored);
  return !!stored;
}

const every = 5_000; // ms

/** Writes where the viewer is, until `off`. */
export function remember(video: string, element: HTMLVideoElement, off: AbortSignal, store: Pick<Storage, 'setItem'> | undefined = storage()): void {
  if (isPreview(video)) return; // its id is never used again
  let written = 0;
  let writtenTime: number | undefined;
  const write = (): void => {
    const { currentTime, duration } = element;
    if (element.dataset?.live !== undefined) return; // a reload returns to the live edge
    if (!(currentTime >= 1) || !Number.isFinite(duration) || element.seeking || element.played.length === 0) return; // nothing of that place was seen yet
    if (currentTime === writtenTime) return; // it must not look newer than what another device has sent since
    written = Date.now();
    writtenTime = currentTime;
    noteSeen(video, element.ended ? duration : currentTime, duration, store);
  };
  element.addEventListener('timeupdate', () => Date.now() - written >= every && write(), { signal: off });
  for (const what of ['pause', 'seeked', 'ended']) element.addEventListener(what, write, { signal: off });
  window.addEventListener('pagehide', write, { signal: off });
}

export const finished = (s: Seen): boolean => s.at >= s.of * nearlyAll;

/** Where a video starts, in seconds: where the viewer stopped, or at the beginning. */
export function stoppedAt(video: string): number {
  const last = seen(video);
  return last && !finished(last) ? last.at : 0;
}

function storage(): Storage | undefined {
  try {
    return window.localStorage;
  } catch {
    return undefined;
  }
}
