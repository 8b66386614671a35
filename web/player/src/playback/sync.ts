// Makes a signed-in viewer's position follow them to their other devices. Nothing waits for it, and nothing is retried.
import type { Position } from './position';
import { claimSeen, finished, readPositions, seen, seenOf, seenOwner } from './seen';

/** An answer that takes longer would interrupt a viewer who has settled in. */
const answerWithin = 4_000; // ms

/** What PositionSync needs of a session. */
export interface SyncedSession {
  /** Where its position is read and written. Undefined if it has none, or the edge keeps none. */
  readonly positionUrl: string | undefined;
}

export class PositionSync {
  private wallet: string; // whose position the player has, in lower case; empty for anybody's
  private hasPlayed = false;
  private reached: number | undefined; // in this session
  private sent: number | undefined;
  private resuming = new AbortController();

  /** `isOwnPage` says whether this browser remembers positions too. */
  constructor(
    private readonly id: string,
    private readonly video: HTMLVideoElement,
    private readonly position: Position,
    private readonly session: SyncedSession,
    private readonly isOwnPage: boolean,
  ) {
    this.wallet = isOwnPage ? seenOwner() : '';
  }

  /** Sends the position at a pause, at the end and when the page is hidden, until `off`. */
  listen(off: AbortSignal): void {
    const options = { signal: off };
    this.video.addEventListener('timeupdate', () => this.note(), options);
    for (const event of ['pause', 'ended']) this.video.addEventListener(event, () => this.send(), options);
    // Phones may discard a hidden page without a pagehide.
    document.addEventListener('visibilitychange', () => document.hidden && this.send(), options);
  }

  /** Call it before a new session of a signed-in viewer plays. Moves to where they stopped on another device. */
  begin(wallet: string): void {
    if (this.wallet && this.wallet !== wallet.toLowerCase()) this.position.reset();
    this.wallet = wallet.toLowerCase();
    if (this.isOwnPage) claimSeen(wallet);

    const continuesHere = this.hasPlayed && this.position.start > 0;
    if (!continuesHere && !this.position.isLinked) void this.resume();
  }

  /** Call it before the session ends. */
  end(): void {
    this.resuming.abort();
    this.send();
    this.reached = undefined;
    this.sent = undefined;
  }

  private note(): void {
    const { currentTime, seeking, played, dataset } = this.video;
    if (currentTime < 1 || seeking || played.length === 0 || dataset.live !== undefined) return;
    this.reached = currentTime;
    this.hasPlayed = true;
  }

  private send(): void {
    this.note();
    const url = this.session.positionUrl;
    // Closing a tab that was paused yesterday must not replace today's position from another device.
    if (!url || this.reached === undefined || this.reached === this.sent) return;
    this.sent = this.reached;

    const headers = { 'Content-Type': 'application/json', 'Suppress-Status': '1' };
    const body = JSON.stringify({ position_seconds: this.reached });
    fetch(url, { method: 'PUT', headers, body, keepalive: true, credentials: 'omit' }).catch(() => undefined);
  }

  private async resume(): Promise<void> {
    const url = this.session.positionUrl;
    if (!url) return;
    this.resuming = new AbortController();
    const { signal } = this.resuming;
    const { start } = this.position;
    const local = this.isOwnPage ? seen(this.id) : undefined; // playback is about to replace it

    const stored = (await readPositions(url, answerWithin))?.positions[0];
    if (!stored || signal.aborted) return;
    const remote = seenOf(stored);
    const newest = local && local.when > remote.when ? local : remote;
    const target = finished(newest) ? 0 : newest.at;

    const seek = (): void => {
      const advance = this.video.currentTime - start;
      const hasViewerMoved = this.video.played.length > 0 && (advance < -1 || advance > answerWithin / 1000 + 1);
      if (Math.abs(target - start) > 1 && !hasViewerMoved) this.video.currentTime = target;
    };
    // WebKit on Linux may freeze if it seeks before its first frame: see firstseek.ts.
    if (this.video.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA) seek();
    else this.video.addEventListener('loadeddata', seek, { once: true, signal });
  }
}
