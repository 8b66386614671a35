// Reports how long a viewer has watched in each quality, and how long they have waited for media in between.
import { eventLine, type Outbox } from './outbox';

const reportEvery = 30_000; // ms
/** One stall counts for at most this many ms: its viewer has given up, or the device is asleep. */
const longestStall = 60_000;
/** The element reports progress several times a second, unless the device is asleep. */
const longestStep = 5_000;

type Phase = 'idle' | 'playing' | 'stalled';

export class PlayTime {
  private phase: Phase = 'idle';
  private since = 0; // when the phase began
  private counted = 0; // until when
  private reported = performance.now();
  private height = 0;
  private readonly played = new Map<number, number>(); // ms by height
  private stalled = 0;
  private readonly leaving = (): void => this.report();

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly outbox: Outbox,
  ) {
    video.addEventListener('playing', () => this.enter('playing'));
    video.addEventListener('waiting', () => this.phase === 'playing' && this.enter('stalled'));
    video.addEventListener('pause', () => this.end());
    video.addEventListener('resize', () => this.count());
    video.addEventListener('timeupdate', () => {
      this.count();
      if (this.counted - this.reported >= reportEvery) this.report();
    });
  }

  /** Says that the picture is gone although the viewer wants it, and may have it. That counts as a stall. */
  interrupt(): void {
    if (this.phase === 'playing') this.enter('stalled');
  }

  /** Reports the rest, and counts nothing until the element plays again. */
  end(): void {
    this.enter('idle');
    this.report();
  }

  private enter(phase: Phase): void {
    this.count();
    if (this.phase === 'stalled' && phase === 'playing') this.outbox.retry();
    this.phase = phase;
    this.since = this.counted;

    if (phase === 'idle') document.removeEventListener('visibilitychange', this.leaving);
    else document.addEventListener('visibilitychange', this.leaving);
  }

  private count(): void {
    const now = performance.now();
    if (this.phase === 'playing') {
      const step = Math.min(now - this.counted, longestStep);
      this.played.set(this.height, (this.played.get(this.height) ?? 0) + step);
    } else if (this.phase === 'stalled') {
      this.stalled += Math.max(0, Math.min(now, this.since + longestStall) - this.counted);
    }

    this.counted = now;
    this.height = Math.min(this.video.videoWidth, this.video.videoHeight);
  }

  private report(): void {
    this.count();
    const all = [...this.played].map(
      ([height, ms]) => `com.streamgate-height=${height},com.streamgate-played=${Math.round(ms)}`,
    );
    if (this.stalled > 0) all.push(`com.streamgate-stalled=${Math.round(this.stalled)}`);

    this.played.clear();
    this.stalled = 0;
    this.reported = this.counted;
    this.outbox.retry();
    void this.outbox.post(all.map((keys) => eventLine(`${keys},e=t`)));
  }
}
