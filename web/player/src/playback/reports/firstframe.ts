// Reports a viewer's whole wait for the first frame, or that they left before it. The page's inline script begins the
// wait, because on a slow connection much of it passes before the player has loaded.
import { eventLine, send, target } from './outbox';

export class FirstFrame {
  private master = '';
  private readonly over = new AbortController();

  /** `since` is when the viewer asked for the video, by performance.now(). */
  constructor(private readonly since = performance.now()) {}

  /** Takes the playlist of the viewer's active session. Without one, nothing is reported. */
  admit(master: string): void {
    if (this.master) return;
    this.master = master;
    if (document.hidden) this.cancel(); // nobody waits for a tab in the background

    // Phones often discard a hidden page without a further event.
    const { signal } = this.over;
    document.addEventListener('visibilitychange', () => this.exit(), { signal });
    window.addEventListener('pagehide', () => this.exit(), { signal });
  }

  /** Ends the wait at the first frame, when sound without a picture starts, or when a paused video has loaded. */
  watch(video: HTMLVideoElement): void {
    const shown = (): void => this.report(`cen="start",e=ce,msd=${Math.round(performance.now() - this.since)}`);
    const { signal } = this.over;
    video.requestVideoFrameCallback?.(shown);
    video.addEventListener('playing', shown, { signal });
    video.addEventListener('loadeddata', () => video.paused && shown(), { signal });
  }

  exit(): void {
    this.report('cen="exit",e=ce');
  }

  cancel(): void {
    this.over.abort();
  }

  private report(keys: string): void {
    if (this.master && !this.over.signal.aborted) void send(target(this.master), eventLine(keys));
    this.cancel();
  }
}
