// AirPlay from Safari while hls.js plays. An Apple TV cannot play a MediaSource, so the element gets the playlist as a
// second source. The Apple TV requests it from the edge, so the cut-off holds there too.

/** While it connects, Safari reports the target as wireless, local and wireless again. */
const settledAfter = 1_000; // ms

export class AirPlay {
  private readonly source = document.createElement('source');
  private settling: ReturnType<typeof setTimeout> | undefined;

  /** `ended` is called when the picture has returned to this device. Safari then stays with the second source. */
  constructor(
    private readonly video: HTMLVideoElement & { webkitCurrentPlaybackTargetIsWireless?: boolean },
    ended: () => void,
  ) {
    this.source.type = 'application/vnd.apple.mpegurl';
    video.addEventListener('webkitcurrentplaybacktargetiswirelesschanged', () => {
      clearTimeout(this.settling);
      if (!this.active) this.settling = setTimeout(ended, settledAfter);
    });
  }

  get active(): boolean {
    return this.video.webkitCurrentPlaybackTargetIsWireless === true;
  }

  /** Adds the second source, or updates its address. hls.js removes it whenever it attaches. */
  offer(url: string): void {
    if (!('ManagedMediaSource' in window)) return;
    this.source.src = url;
    if (!this.source.parentNode) this.video.append(this.source);
    this.video.disableRemotePlayback = false;
  }
}
