// Gets the keys for a seek at once. The edge holds each key until it is due, and hls.js would wait for that of the old
// position. Only requests that are marked as urgent may use the session's reserve (docs/threat-model.md).
import Hls from 'hls.js';
import type { Requests } from '../loader';

/** Keys are urgent for this many ms after a seek. */
const urgentFor = 10_000;
/** Seeks that follow each other within this many ms, as with an arrow key, request only the keys of the last. */
const seriesGap = 300;
/** With this many seconds in the buffer, a key comes in time anyway. */
const enoughBuffer = 4;

/** The key window of a key's URL, NaN for other URLs. */
export const windowOf = (url = ''): number => Number(/\/key\/(\d+)$/.exec(url)?.[1]);

export class SeekKeys {
  private soughtAt = -Infinity;
  private settledAt = 0;
  private readonly sentAsUrgent = new Set<string>();

  constructor(
    private readonly hls: Hls,
    private readonly video: HTMLVideoElement,
    private readonly requests: Pick<Requests, 'openKeys' | 'abandonKeys'>,
  ) {
    const seeking = (): void => this.seeking();
    video.addEventListener('seeking', seeking);
    hls.on(Hls.Events.DESTROYING, () => video.removeEventListener('seeking', seeking));
  }

  /** Resolves when a key may be requested, and says whether it is urgent. */
  async clear(url: string): Promise<boolean> {
    const pause = this.settledAt - performance.now();
    if (pause > 0) await new Promise((resolve) => setTimeout(resolve, pause));

    const urgent = performance.now() - this.soughtAt < urgentFor && this.isNear(url);
    if (urgent) this.sentAsUrgent.add(url);
    else this.sentAsUrgent.delete(url);
    return urgent;
  }

  private seeking(): void {
    const { hls, video, requests } = this;
    const firstPart = hls.latestLevelDetails?.partList?.[0];
    if (firstPart && video.currentTime >= firstPart.start) return; // at the live edge, keys are due when they exist

    const now = performance.now();
    if (now - this.soughtAt < seriesGap) this.settledAt = now + seriesGap;
    this.soughtAt = now;

    const hasTime = (hls.mainForwardBufferInfo?.len ?? 0) >= enoughBuffer;
    const holdsUp = (url: string): boolean => !this.isNear(url) || !this.sentAsUrgent.has(url);
    if (hasTime || !hls.bufferingEnabled || !requests.openKeys().some(holdsUp)) return;

    requests.abandonKeys();
    hls.startLoad(video.currentTime, true); // video and audio would each go on waiting for their segment
  }

  /** Whether a key is for the position or next to it. The windows of the sound begin a little earlier or later. */
  private isNear(url: string): boolean {
    const playing = this.hls.latestLevelDetails?.fragments.findLast((frag) => frag.start <= this.video.currentTime);
    return Math.abs(windowOf(url) - windowOf(playing?.decryptdata?.uri)) <= 1;
  }
}
