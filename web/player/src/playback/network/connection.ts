// What is known about the connection and the screen before the first segment has been measured.
import { isSlow, savesData, settings } from '../settings';

/** Bits a second that a connection is assumed to carry on a first visit. */
const unknownRate = 5e6;
/** The first segment should arrive in this share of its playing time. */
const loadingShare = 0.25;
/**
 * A new connection doubles its rate with each round trip, so distance limits the first segment whatever the bandwidth.
 * This many bits for each round trip allow 5 Mbit/s at 20 ms, and 1 Mbit/s at 100 ms.
 */
const bitsPerRoundTrip = 100_000;

/** The limits of the first rendition. If none is within them, the smallest plays. */
export interface FirstLimits {
  bitrate: number;
  /** Of the shorter side, in pixels. */
  height: number;
}

/** The quickest response of the server at `url`, or else of the page's own server, in seconds; 0 if unknown. */
export function roundTrip(url: string): number {
  const entries = (type: string) => (performance.getEntriesByType?.(type) ?? []) as PerformanceResourceTiming[];
  const page = entries('navigation');
  const uncached = entries('resource').filter((entry) => entry.transferSize > 0);

  const root = new URL('/', new URL(url, document.baseURI)).href;
  const atServer = [...page, ...uncached].filter((entry) => entry.name.startsWith(root));
  const timed = (atServer.length > 0 ? atServer : page).filter((entry) => entry.responseStart > 0);
  const waits = timed.map((entry) => entry.responseStart - entry.requestStart);
  return waits.length > 0 ? Math.max(0, Math.min(...waits)) / 1000 : 0;
}

export function firstLimits(url: string): FirstLimits {
  const height = Math.ceil(Math.min(screen.width, screen.height) * devicePixelRatio) || 1080;
  if (savesData() || isSlow()) return { bitrate: 1, height };

  const byRate = loadingShare * (Number(settings().line) || unknownRate);
  const byDistance = bitsPerRoundTrip / roundTrip(url);
  return { bitrate: Math.ceil(Math.min(byRate, byDistance)), height };
}
