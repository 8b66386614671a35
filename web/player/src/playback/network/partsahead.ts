// Requests the parts of a show, and their keys, as soon as a playlist lists them. hls.js requests one after the other,
// and each key before its part, so at a distance it would fall behind.
import Hls, { type Part } from 'hls.js';
import type { Prefetched } from '../prefetch';

/** How many parts are on their way at once. More would delay the first, because they share the connection. */
const atOnce = (roundTrip: number): number => Math.min(2 + Math.floor(roundTrip / 0.15), 6);

/** A part that yields no media holds up the next one for this many ms. */
const parsedWithin = 500;

/**
 * Hands hls.js a part only when it has decrypted the one before. Otherwise a short part overtakes a long one, which
 * leaves a hole in the buffer, or shifts the timeline.
 */
function keepOrder(hls: Hls, ahead: Prefetched): void {
  let release = (): void => undefined;
  hls.on(Hls.Events.BUFFER_APPENDING, (_, { part }) => part && release());
  hls.on(Hls.Events.FRAG_LOADED, (_, { part }) => {
    if (!part) return;
    ahead.notBefore = new Promise((resolve) => {
      release = resolve;
      setTimeout(resolve, parsedWithin);
    });
  });
}

/** `roundTrip` is in seconds. */
export function requestPartsAhead(hls: Hls, ahead: Prefetched, roundTrip: number): void {
  let next: { level: number; segment: number; index: number } | undefined; // the part that hls.js needs first
  let requested = new Set<string>();

  const wantedFiles = (): Set<string> => {
    if (next?.level !== hls.loadLevel) return new Set();
    const { level, segment, index } = next;
    const parts = hls.levels[level]?.details?.partList ?? [];
    const first = parts.findIndex((part) => part.fragment.sn === segment && part.index === 0);
    // A viewer who has paused falls behind until the playlist has dropped their parts.
    const listed = first < 0 ? [] : parts.slice(first + index);
    const coming = listed.slice(0, atOnce(roundTrip));

    const keys = coming.flatMap(({ fragment: { decryptdata } }) => (decryptdata ? [decryptdata.uri] : []));
    return new Set([...keys, ...coming.map((part) => part.url)]);
  };

  const update = (): void => {
    const wanted = wantedFiles();
    for (const url of requested) if (!wanted.has(url)) ahead.cancel(url);
    for (const url of wanted) if (!requested.has(url)) ahead.add(url);
    requested = wanted;
  };

  const moveTo = (part: Part | null | undefined, offset: number): void => {
    next = part ? { level: part.fragment.level, segment: part.fragment.sn, index: part.index + offset } : undefined;
    update();
  };

  keepOrder(hls, ahead);
  hls.on(Hls.Events.FRAG_LOADING, (_, { frag, part }) => frag.sn === 'initSegment' || moveTo(part, 0));
  hls.on(Hls.Events.FRAG_LOADED, (_, { part }) => part && moveTo(part, 1));
  hls.on(Hls.Events.LEVEL_UPDATED, update);
  hls.on(Hls.Events.LEVEL_SWITCHING, () => moveTo(undefined, 0));
  hls.on(Hls.Events.DESTROYING, () => moveTo(undefined, 0));
}
