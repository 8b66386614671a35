// Chooses the rendition of a show. hls.js weighs each download by its duration, so it would underrate a good connection
// on which parts arrive quickly. And it finishes a segment that the connection cannot carry, however long that takes.
import Hls, { type Events, type FragBufferedData, type FragLoadingData, type Part } from 'hls.js';
import { SegmentAbr } from './network/segmentrate';

/** With this weight, one late part lowers the estimate below the source, and about ten quick ones restore it. */
const weight = 3;
/** A connection counts as twice the highest rendition at most, or else as this. Higher rates would take long to forget. */
const ample = 5e6; // bit/s
/** The rendition rises only after this many parts, when the start is over. */
const enoughParts = 12;
/** A player keeps up while fewer seconds than this are listed and not loaded. */
const usualBacklog = 1.25;
/** It gives up a rendition whose next part has not come this many ms after it was due. */
const overdue = 1_000;
/** After that, it stays with the small rendition for this many ms. The time doubles with each further failure. */
const firstPenalty = 10_000;
const maxPenalty = 160_000;

export class PartAwareAbr extends SegmentAbr {
  private newest: Part | undefined; // that was buffered; undefined while whole segments are loaded
  private watchdog: ReturnType<typeof setInterval> | undefined;
  private parts = 0; // that were measured
  private penalty = firstPenalty;
  private smallUntil = 0;

  override get nextAutoLevel(): number {
    const { hls, newest } = this;
    if (performance.now() < this.smallUntil) return 0;
    const best = super.nextAutoLevel;
    if (!newest || hls.loadLevel > hls.maxAutoLevel || hls.loadLevelObj?.loadError) return best;

    // Another rendition must be loaded from the beginning of a segment, and one lost packet is no reason for that.
    const details = hls.latestLevelDetails;
    const keepsUp = (details?.edge ?? 0) - newest.end < usualBacklog;
    const isLater = (part: Part): boolean => part.fragment.sn === newest.fragment.sn && part.index > newest.index;
    const segmentIsComplete = newest.fragment.sn <= (details?.endSN ?? -1) && !details?.partList?.some(isLater);
    const mayRise = keepsUp && segmentIsComplete && this.parts >= enoughParts;
    if (best > hls.loadLevel) return mayRise ? best : hls.loadLevel;
    return keepsUp ? hls.loadLevel : best;
  }

  override set nextAutoLevel(level: number) {
    super.nextAutoLevel = level;
  }

  override destroy(): void {
    clearInterval(this.watchdog);
    super.destroy();
  }

  protected override onFragLoading(event: Events.FRAG_LOADING, data: FragLoadingData): void {
    super.onFragLoading(event, data);
    if (data.frag.sn === 'initSegment') return;
    clearInterval(this.watchdog);
    if (!data.part) return;

    this.clearTimer(); // hls.js's own watchdog cannot see the progress of a part that was requested ahead
    if (data.frag.level > 0) this.watch(data, data.part);
  }

  protected override onFragBuffered(event: Events.FRAG_BUFFERED, data: FragBufferedData): void {
    const { part } = data;
    this.newest = part ?? undefined;
    if (!part) super.onFragBuffered(event, data);
    if (!part?.stats.loaded || part.stats.aborted) return;

    clearInterval(this.watchdog);
    this.parts++;
    const { loaded, loading } = part.stats;
    const took = Math.max(1, loading.end - loading.first);
    const most = Math.max(ample, 2 * (this.hls?.levels.at(-1)?.maxBitrate ?? 0));
    const ms = weight * Math.max(took, 1000 * part.duration);
    this.bwEstimator.sample(ms, ms * Math.min(loaded / took, most / 8000));
  }

  /** Falls back if the parts from `first` on arrive more slowly than they play. */
  private watch({ frag }: FragLoadingData, first: Part): void {
    const { hls } = this;
    const begun = performance.now() + this.bwEstimator.getEstimateTTFB();

    this.watchdog = setInterval(() => {
      const parts = hls.latestLevelDetails?.partList ?? [];
      const wanted = parts.filter((part) => part.fragment.sn === frag.sn && part.index >= first.index);
      const arrived = wanted.filter((part) => part.stats.loading.end > 0).length;
      const due = begun + 1000 * first.duration * arrived;
      if (!hls.autoLevelEnabled || !frag.loader || performance.now() < due + overdue) return;

      clearInterval(this.watchdog);
      this.smallUntil = performance.now() + this.penalty;
      this.penalty = Math.min(2 * this.penalty, maxPenalty);
      frag.abortRequests();
      hls.trigger(Hls.Events.FRAG_LOAD_EMERGENCY_ABORTED, { frag, part: first, stats: first.stats });
    }, 100);
  }
}
