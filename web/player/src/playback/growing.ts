// A video whose rest is still being prepared. hls.js only knows the part that is ready.
import Hls from 'hls.js';

export class Growing {
  /** While the rest of the video is being prepared: how many seconds are ready. */
  ready: number | undefined;
  /** The length of the video in seconds, once it is known. */
  whole = 0;
  private hls: Hls | undefined;
  private source: MediaSource | undefined;
  private held = false; // loads nothing, because the viewer is beyond what is ready

  constructor(private readonly video: HTMLVideoElement) {
    video.addEventListener('seeking', () => this.hold());
  }

  start(hls: Hls): void {
    this.hls = hls;
    hls.on(Hls.Events.MEDIA_ATTACHED, (_, { mediaSource }) => (this.source = mediaSource));
    hls.on(Hls.Events.BUFFER_APPENDED, () => this.lengthen());
    hls.on(Hls.Events.LEVEL_LOADED, (_, { details }) => {
      this.ready = details.live && !details.partTarget ? details.edge : undefined;
      this.lengthen();
      this.hold();
      this.video.dispatchEvent(new Event('progress')); // for the control bar
    });
  }

  stop(): void {
    this.hls = this.source = this.ready = undefined;
    this.held = false;
  }

  lasts(seconds: number): void {
    this.whole = seconds;
    this.lengthen();
  }

  /** Loads nothing while the viewer is beyond what is ready. hls.js would load the last segment again and again. */
  private hold(): void {
    const beyond = this.ready !== undefined && this.video.currentTime >= this.ready;
    // Each time, because hls.js resumes whenever loading is restarted.
    if (beyond) this.hls?.pauseBuffering();
    else if (this.held) this.hls?.resumeBuffering();
    this.held = beyond;
  }

  /** Makes the element as long as the video. */
  private lengthen(): void {
    const { source, whole, ready } = this;
    if (ready === undefined || source?.readyState !== 'open' || !(source.duration < whole)) return;
    if ([...source.sourceBuffers].some((b) => b.updating)) return; // done after the next segment
    source.duration = whole;
  }
}
