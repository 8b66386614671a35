// Watches the browser's own HLS player, which plays on iPhones before iOS 17.1 and during AirPlay. It reports no
// status codes, and may give up without an error.
import { Attempts } from './attempts';
import type { Show } from './show';

/** It cannot tell the edge its speed, so keys are due no faster than this (docs/threat-model.md). */
export const fastestNative = 1.25;

const lookEvery = 2_000; // ms
/** A picture that stands still for this many looks has stalled. */
const stalledLooks = 10;
const retryStep = 1_000; // ms
/** The short form of the playlist whose last line says whether a show is interrupted. */
const showPlaylist = 'source/parts.m3u8?_HLS_skip=YES';
/** By the code of a MediaError. */
const errorNames = ['mediaError', 'mediaAborted', 'mediaNetworkError', 'mediaDecodeError', 'mediaNotSupported'];

export interface NativeOwner {
  /** The address of a file of the session. */
  url(path: string): string;
  /** Starts playback again where it was. */
  restart(): void;
  /** Checks the session's state, which may be the cause. */
  doubt(): void;
  broken(what: string): void;
}

export class NativePlayback {
  /** Whether the video is a show that has not ended. */
  isShow = false;
  private off: AbortController | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined; // the next look, or the next attempt
  private readonly attempts = new Attempts();
  private standstill = { at: 0, looks: 0 };

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly show: Show,
    private readonly owner: NativeOwner,
  ) {}

  get active(): boolean {
    return this.off !== undefined;
  }

  /** Watches the element, which has the master playlist as its source, and moves it to `at` seconds. */
  watch(at: number): void {
    const { video } = this;
    this.off = new AbortController();
    const { signal } = this.off;
    const seek = (): void => {
      // In a show, this player counts from the oldest segment that is still listed.
      if (at > 0 && !this.isShow) video.currentTime = at;
    };
    if (video.readyState === video.HAVE_NOTHING) video.addEventListener('loadedmetadata', seek, { signal, once: true });
    else seek();
    const error = ({ target }: Event): void => {
      // For AirPlay, Safari gives up the first <source> and goes on with the last. Their errors do not bubble.
      if (target === video || target === video.lastElementChild) this.failed(errorNames[video.error?.code ?? 0]);
    };
    video.addEventListener('error', error, { signal, capture: true });
    video.addEventListener('ratechange', () => this.limitSpeed(), { signal });
    this.limitSpeed();
    this.standstill = { at: 0, looks: 0 };
    this.timer = setTimeout(() => this.look(signal), lookEvery);
  }

  stop(): void {
    this.off?.abort();
    this.off = undefined;
    clearTimeout(this.timer);
  }

  private limitSpeed(): void {
    if (this.video.playbackRate > fastestNative) this.video.playbackRate = fastestNative;
  }

  private look(signal: AbortSignal): void {
    this.timer = setTimeout(() => this.look(signal), lookEvery);
    if (this.isShow) void this.readShow(signal);
    const { currentTime, duration, paused } = this.video;
    const mayWait = this.isShow ? this.show.interrupted : duration === Infinity; // the latter is still transcoding
    const stands = !paused && !mayWait && currentTime === this.standstill.at;
    this.standstill = { at: currentTime, looks: stands ? this.standstill.looks + 1 : 0 };
    if (this.standstill.looks === stalledLooks) this.failed('mediaStalled');
  }

  /** Tells the show what hls.js would: whether it runs, and where its live edge is. */
  private async readShow(signal: AbortSignal): Promise<void> {
    let m3u8: string;
    try {
      const resp = await fetch(this.owner.url(showPlaylist), { signal: AbortSignal.timeout(lookEvery) });
      if (!resp.ok) return;
      m3u8 = await resp.text();
    } catch {
      return; // the session's events tell of a lost edge
    }
    if (signal.aborted) return;
    const { seekable, currentTime } = this.video;
    const edge = seekable.length > 0 ? seekable.end(seekable.length - 1) : currentTime;
    const reconnected = this.show.readNative(m3u8, edge);
    this.isShow = this.show.running;
    // Safari stops reloading a playlist that has not changed for a while.
    if (reconnected && this.show.following) this.owner.restart();
  }

  private failed(what = 'mediaError'): void {
    clearTimeout(this.timer);
    const attempt = this.attempts.failed();
    if (attempt === 0) {
      this.owner.broken(what);
      return;
    }
    this.timer = setTimeout(() => this.owner.restart(), attempt * retryStep);
    this.owner.doubt();
  }
}
