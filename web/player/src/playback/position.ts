// Where playback starts, and where it goes on after a stop.

export class Position {
  /** Where the next start is, in seconds. In a show, 0 means the live edge. */
  start = 0;
  private linked: number | undefined; // where a link says to start
  private reached: number | undefined; // since the last start
  private sameViewer = false; // whoever signs in next

  constructor(private readonly video: HTMLVideoElement) {
    // The element forgets its time when the browser changes the source, as for AirPlay.
    for (const event of ['timeupdate', 'seeking']) video.addEventListener(event, () => this.note());
  }

  /** Starts where a link says, or else where the viewer stopped. */
  resumeAt(stopped: number, linked?: number): void {
    this.start = linked ?? stopped;
    this.linked = linked;
  }

  /** Whether a link says where to start. */
  get isLinked(): boolean {
    return this.linked !== undefined;
  }

  /** Makes the current position the next start. From the last second, a video of this length starts again. */
  save(length: number): void {
    this.note();
    if (this.reached !== undefined) this.start = length - this.reached > 1 ? this.reached : 0;
    this.reached = undefined;
    this.sameViewer = false;
  }

  /** Keeps the position through the next sign-in, because its viewer had watched without one. */
  keepForSignIn(): void {
    this.sameViewer = true;
  }

  /** Resets the position, unless it is kept for this sign-in. */
  forget(): void {
    if (!this.sameViewer) this.reset();
  }

  /** Returns to the beginning, or to where the link says. */
  reset(): void {
    this.start = this.linked ?? 0;
  }

  private note(): void {
    const { currentTime, played } = this.video;
    if (currentTime > 0 || played.length > 0) this.reached = currentTime;
  }
}
