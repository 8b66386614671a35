// How far ahead the player loads.
import Hls from 'hls.js';

/** In seconds: before the viewer has pressed Play, and while they skip through a gated video. */
export const shortBuffer = 10;
/** A gated video never has more, because its viewer keeps the keys after losing the right. */
const gatedBuffer = 30;
const publicBuffer = 36;
/** The edge refills its reserve for seeks with keys that the buffer leaves over: one seek's worth in this many ms. */
const refillPerSeek = 30_000;
const longestRefill = 6 * refillPerSeek;

export class BufferLength {
  /** Whether anybody may watch. It can change during playback. */
  isPublic = false;
  private hls: Hls | undefined;
  private shortUntil = 0;

  constructor(private readonly video: HTMLVideoElement) {
    video.addEventListener('timeupdate', () => this.update());
    video.addEventListener('seeking', () => this.noteSeek());
  }

  start(hls: Hls): void {
    this.hls = hls;
    hls.on(Hls.Events.DESTROYING, () => (this.hls = undefined));
  }

  private noteSeek(): void {
    const leftBuffer = this.video.played.length > 0 && this.hls?.mainForwardBufferInfo?.len === 0;
    if (!leftBuffer) return;

    const now = performance.now();
    this.shortUntil = Math.min(Math.max(now, this.shortUntil) + refillPerSeek, now + longestRefill);
    this.update();
  }

  private update(): void {
    if (this.hls) this.hls.config.maxBufferLength = this.wanted(this.hls);
  }

  private wanted(hls: Hls): number {
    if (this.video.played.length === 0) return shortBuffer;
    if (this.isPublic) return publicBuffer;
    if (performance.now() < this.shortUntil) return shortBuffer;

    // hls.js loads one more segment whenever it has less than this. The target duration is rounded.
    const longestSegment = (hls.latestLevelDetails?.targetduration ?? 0) + 0.5;
    return Math.max(shortBuffer, gatedBuffer - longestSegment);
  }
}
