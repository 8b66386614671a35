// Measures the connection by whole segments. hls.js counts the time until a segment is decrypted, so it would take the
// wait for a key, or a busy device, for a slow connection.
import Hls, { type Events, type FragBufferedData, type Fragment } from 'hls.js';

/** The first segments are small and meet a new connection, so they underrate it. Among this many, the best counts. */
const warmingUp = 6;
/** With this many seconds buffered, a wrong guess causes no stall, so a better rendition may take more of the connection. */
const safeBuffer = 10;
const shareWhenSafe = 0.85;

/** Whether the browser had the segment from an earlier visit, and the edge only confirmed it. */
function wasCached({ url, stats }: Fragment): boolean {
  const entries = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
  const transferred = entries.findLast((entry) => entry.name.startsWith(url))?.transferSize;
  return !!transferred && transferred < stats.loaded / 2;
}

export class SegmentAbr extends Hls.DefaultConfig.abrController {
  private measured = 0;

  override get nextAutoLevel(): number {
    // The buffer shrinks while a playlist loads. hls.js would choose again, and each playlist would abort a segment.
    const awaitsPlaylist = this.hls?.loadLevelObj && !this.hls.loadLevelObj.details;
    return awaitsPlaylist ? this.hls.loadLevel : super.nextAutoLevel;
  }

  override set nextAutoLevel(level: number) {
    super.nextAutoLevel = level;
  }

  protected override onFragBuffered(_: Events.FRAG_BUFFERED, { frag }: FragBufferedData): void {
    const { aborted, loaded, loading } = frag.stats;
    if (frag.type !== 'main' || frag.sn === 'initSegment' || aborted || wasCached(frag)) return;

    // An unusually late response counts, because the edge's own link may be the slow one.
    const usualWait = this.bwEstimator.getEstimateTTFB();
    const wait = Math.min(loading.first - loading.start, usualWait);
    const took = Math.max(1, wait / 2, loading.end - loading.start - wait);

    this.measured++;
    const isBest = (8000 * loaded) / took > this.bwEstimator.getEstimate();
    if (this.measured <= warmingUp && isBest) {
      this.resetEstimator();
      this.bwEstimator.sampleTTFB(usualWait);
    }
    this.bwEstimator.sample(took, loaded);

    const isSafe = (this.hls.mainForwardBufferInfo?.len ?? 0) >= safeBuffer;
    this.hls.config.abrBandWidthUpFactor = isSafe ? shareWhenSafe : Hls.DefaultConfig.abrBandWidthUpFactor;
  }
}
