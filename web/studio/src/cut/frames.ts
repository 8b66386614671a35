// The frames of a video, by their numbers. Pure: no DOM, no network.
import { duration, type Video } from '../types';
import { exactClock, typedTime } from '../video/chapterlines';

export class Frames {
  readonly rate: number;
  readonly count: number;

  constructor(v: Video) {
    this.rate = v.source ? v.source.frame_rate_num / v.source.frame_rate_den : 25;
    this.count = Math.round(duration(v) * this.rate);
  }

  /** The frame that a player shows at a position. After a seek, that can be a little before the frame's time. */
  shownAt(seconds: number): number {
    return Math.min(this.count - 1, Math.floor(seconds * this.rate + 0.01));
  }

  /** When a frame begins, in seconds. */
  timeOf(frame: number): number {
    return Math.round((1000 * frame) / this.rate) / 1000;
  }

  textOf(frame: number): string {
    return exactClock(this.timeOf(frame));
  }

  /** The frame that begins nearest to a typed time, as the origin rounds it. Undefined if the text is no time. */
  typed(text: string): number | undefined {
    const seconds = typedTime(text);
    return seconds === undefined ? undefined : Math.round(seconds * this.rate);
  }
}

/** Whether the origin can cut a video. A show's recording must be transcoded first. */
export const canBeCut = (v: Video): boolean => !!v.manifest && !v.manifest.target_seconds;
