// Frees what a show's viewer has watched. hls.js does that when playback enters a segment, which at the live edge is
// just when a part arrives. If the two overlap, it forgets the segment's earlier parts, and stalls for seconds.
import Hls from 'hls.js';

/** While parts are loaded, trims the buffer only after the newest one, when the next is furthest away. */
export function trimBetweenParts(hls: Hls, video: HTMLVideoElement): void {
  const keep = hls.config.backBufferLength;
  hls.on(Hls.Events.FRAG_BUFFERED, (_, { part }) => {
    hls.config.backBufferLength = part ? Infinity : keep;
    const newest = part && part.relurl === hls.latestLevelDetails?.partList?.at(-1)?.relurl;
    const endOffset = video.currentTime - keep;
    if (newest && video.buffered.length > 0 && video.buffered.start(0) < endOffset - keep) {
      hls.trigger(Hls.Events.BUFFER_FLUSHING, { startOffset: 0, endOffset, type: null });
    }
  });
}
