// A show that began with only sound can get a picture. A MediaSource keeps the tracks that it began with, so playback
// must start again when it crosses that point, in either direction.
import type { FragmentLoaderContext, LoaderContext, LoaderResponse } from 'hls.js';

/** Playback starts again this many seconds before the other tracks, or `stalledBefore` if it has stalled. */
const before = 0.15;
const stalledBefore = 1;
/** It starts a little inside their first segment, so that hls.js does not load the one before. */
const inside = 0.05;

export class TrackChange {
  private tracks: string | undefined; // of the first init segment
  private loading = 0; // where the segment begins that hls.js wants
  private withheld = false; // that segment's init segment

  /** `restart` is called with the position at which playback must start again. */
  constructor(
    private readonly video: HTMLVideoElement,
    private readonly restart: (at: number) => void,
  ) {
    for (const event of ['timeupdate', 'waiting', 'seeking', 'error'])
      video.addEventListener(event, () => this.check());
  }

  /** Forgets the tracks, because playback has stopped. */
  stop(): void {
    this.tracks = undefined;
    this.withheld = false;
  }

  /** Notes that hls.js loads a segment, or its init segment. */
  loads(segment: { sn: number | 'initSegment'; start: number }): void {
    if (segment.sn === 'initSegment') return;
    this.loading = segment.start;
    this.withheld = false;
  }

  /** Reports whether hls.js may have a response. It keeps waiting for an init segment with other tracks. */
  admits(context: LoaderContext, { data }: LoaderResponse): boolean {
    const { frag } = context as Partial<FragmentLoaderContext>;
    const isMain = frag?.sn === 'initSegment' && frag.type === 'main';
    if (!isMain || 'keyInfo' in context || !(data instanceof ArrayBuffer)) return true;
    const boxes = new TextDecoder('latin1').decode(data);
    const tracks = ['vmhd', 'smhd'].filter((header) => boxes.includes(header)).join();
    this.tracks ??= tracks;
    this.withheld = tracks !== this.tracks;
    if (this.withheld) setTimeout(() => this.check());
    return !this.withheld;
  }

  private check(): void {
    const { currentTime, readyState, error } = this.video;
    const margin = readyState < HTMLMediaElement.HAVE_FUTURE_DATA ? stalledBefore : before;
    const arrived = currentTime > this.loading - margin;
    // A failed element never arrives, and hls.js would notice only with its next append.
    if (this.withheld && (arrived || error)) this.restart(Math.max(currentTime, this.loading + inside));
  }
}
