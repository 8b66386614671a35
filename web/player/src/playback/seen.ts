// How far the viewer has watched each video. Only this browser knows it: the player writes it, and the
// home page reads it.
import { isPreview } from '../preview/id';

/** A place in a video: seconds, of its whole length, and when it was written (ms since 1970). */
export interface Seen {
  at: number;
  of: number;
  when: number;
}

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
export function noteSeen(video: string, at: number, of: number, store: Pick<Storage, 'setItem'> | undefined = storage()): void {
  try {
    store?.setItem(key(video), JSON.stringify({ at, of, when: Date.now() } satisfies Seen));
  } catch {
    // storage is full or blocked: the viewer has to find the place by hand
  }
}

const every = 5_000; // ms

/** Writes where the viewer is, until `off`. */
export function remember(video: string, element: HTMLVideoElement, off: AbortSignal, store: Pick<Storage, 'setItem'> | undefined = storage()): void {
  if (isPreview(video)) return; // its id is never used again
  let written = 0;
  const write = (): void => {
    const { currentTime, duration } = element;
    if (element.dataset?.live !== undefined) return; // a reload returns to the live edge
    if (!(currentTime >= 1) || !Number.isFinite(duration) || element.seeking || element.played.length === 0) return; // nothing of that place was seen yet
    written = Date.now();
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
