// Resumes loading after the network has failed. hls.js stops after a fatal error, but the session is still valid.
import Hls, { type ErrorData } from 'hls.js';
import { retryAfter } from '../../api/api';

/** First and longest delay after a fatal error. It doubles each time. */
const firstDelay = 500; // ms
const longestDelay = 8_000;

/** The longest pause that hls.js makes before a retry. */
const givenUpAfter = 8_000; // ms

/** The Retry-After of a failed request, in ms. */
function retryAfterOf({ networkDetails: n }: ErrorData): number {
  return n instanceof XMLHttpRequest ? retryAfter(n.getResponseHeader('Retry-After')) : 0;
}

export class Resume {
  private timer: ReturnType<typeof setTimeout> | undefined;
  private delay = firstDelay;
  private starvedAt: number | undefined; // the position at the last check

  constructor(private readonly hls: Hls) {
    hls.on(Hls.Events.FRAG_LOADED, () => (this.delay = firstDelay));
    hls.on(Hls.Events.DESTROYING, () => clearTimeout(this.timer));
  }

  /**
   * Whether playback waits for media that nobody is going to request. `idleFor` is the ms without a request. It takes two
   * checks at one position, because a seek within the buffer looks the same for a moment.
   */
  hasGivenUp(isStarved: boolean, idleFor: number): boolean {
    const before = this.starvedAt;
    this.starvedAt = isStarved ? this.hls.media?.currentTime : undefined;

    const standsStill = before !== undefined && before === this.starvedAt;
    return standsStill && this.timer === undefined && idleFor > givenUpAfter;
  }

  later(error: ErrorData): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.now(), Math.max(retryAfterOf(error), this.delay));
    this.delay = Math.min(2 * this.delay, longestDelay);
  }

  now(): void {
    const { hls } = this;
    const position = hls.media?.currentTime ?? 0;
    clearTimeout(this.timer);
    this.timer = undefined;
    hls.stopLoad(); // forgets the errors, which would count against the renditions

    if (hls.hasEnoughToStart) hls.startLoad(position, true);
    else if (hls.levels.length > 0) hls.startLoad(position || hls.config.startPosition);
    else if (hls.url) hls.loadSource(hls.url);
  }
}
