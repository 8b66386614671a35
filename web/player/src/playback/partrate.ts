// Measures the line by the parts of a show. hls.js weighs each download by its duration, and counts at least 50 ms.
// Parts arrive faster, so it would underrate a good line, and never leave the small rendition.
import Hls, { type Events, type FragBufferedData } from 'hls.js';

/** With this weight, one late part selects the small rendition, and about ten quick ones the source. */
const weight = 3;
/** A line counts as twice the highest rendition at most, or else as this. Higher rates would take long to forget. */
const ample = 5e6; // bit/s

export class PartAwareAbr extends Hls.DefaultConfig.abrController {
  protected override onFragBuffered(event: Events.FRAG_BUFFERED, data: FragBufferedData): void {
    super.onFragBuffered(event, data);
    const { part } = data;
    if (!part?.stats.loaded || part.stats.aborted) return;
    const { loaded, loading } = part.stats;
    const took = Math.max(1, loading.end - loading.first);
    const most = Math.max(ample, 2 * (this.hls?.levels.at(-1)?.maxBitrate ?? 0));
    const ms = weight * Math.max(took, 1000 * part.duration);
    this.bwEstimator.sample(ms, ms * Math.min(loaded / took, most / 8000));
  }
}
