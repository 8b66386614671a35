// Limits how often playback starts again after a failure, before the viewer is told.

const most = 3;
/** A failure after this long without one counts as the first. */
const forgottenAfter = 60_000; // ms

export class Attempts {
  private count = 0;
  private last = 0;

  /** Notes a failure. Returns the number of the next attempt, or 0 if playback should give up. */
  failed(): number {
    const now = performance.now();
    if (now - this.last > forgottenAfter) this.count = 0;
    this.last = now;
    this.count = this.count < most ? this.count + 1 : 0;
    return this.count;
  }
}
