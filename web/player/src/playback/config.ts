// The settings of hls.js that every session shares.
import type { HlsConfig } from 'hls.js';
import { shortBuffer } from './network/bufferlength';

/** The edge holds key requests until the key is due, so a slow key response is not an error. */
export const config: Partial<HlsConfig> = {
  // Unused features: level caps by player size and by dropped frames, ID3.
  capLevelController: undefined as unknown as HlsConfig['capLevelController'],
  fpsController: undefined as unknown as HlsConfig['fpsController'],
  id3TrackController: undefined as unknown as HlsConfig['id3TrackController'],
  // The page detects draining and dead edges sooner and directs each request itself (`route`).
  // Content steering would interfere with that.
  contentSteeringController: undefined as unknown as HlsConfig['contentSteeringController'],
  // Use prefetched segments (prefetch.ts) at once instead of at the next tick of hls.js, up to
  // 100 ms after the element is ready.
  startFragPrefetch: true,
  maxBufferLength: shortBuffer, // until BufferLength raises it
  maxBufferSize: 0, // hls.js would buffer longer until it has this many bytes
  backBufferLength: 30,
  // After a tunnel, the renditions whose requests failed are as good as before.
  errorPenaltyExpireMs: 4_000,
  // A dead edge does not answer. Time out while the buffer still lasts, so that another edge can
  // take over.
  fragLoadPolicy: {
    default: {
      maxTimeToFirstByteMs: 4_000,
      maxLoadTimeMs: 30_000,
      timeoutRetry: { maxNumRetry: 6, retryDelayMs: 0, maxRetryDelayMs: 1_000 },
      errorRetry: { maxNumRetry: 8, retryDelayMs: 300, maxRetryDelayMs: 2_000 },
    },
  },
  keyLoadPolicy: {
    default: { maxTimeToFirstByteMs: 50_000, maxLoadTimeMs: 55_000, timeoutRetry: null, errorRetry: null },
  },
};

/** Tells the edge how fast the viewer plays, so that keys are due in time. */
export function withSpeed(url: string, speed: number): string {
  return speed > 1 && /\/key\/\d+$/.test(url) ? `${url}?speed=${speed}` : url;
}
