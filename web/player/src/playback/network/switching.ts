// Lets a show change its rendition at the end of a segment without loading that segment again. The sound, and with
// it the buffer, can end half an audio frame before the segment does. While hls.js loads parts, it takes that for
// missing media, and a distant viewer stalls until all of them have arrived a second time.
import Hls, { type LevelDetails, type MediaFragment } from 'hls.js';

/** A segment counts as buffered if less than this is missing, in seconds. */
const negligible = 0.05;

/**
 * Corrects the segment that hls.js has `chosen` for a buffer that ends at `position`, in the `previous` one. Null means
 * that a later playlist will list the right one.
 */
export function withoutRepeat(
  chosen: MediaFragment,
  previous: MediaFragment,
  position: number,
  { live, endSN, partList }: LevelDetails,
): MediaFragment | null {
  const isOtherRendition = chosen.sn === previous.sn && chosen.level !== previous.level;
  const isBuffered = chosen.sn <= endSN && chosen.end - position < negligible;
  if (!live || !isOtherRendition || !isBuffered) return chosen;

  const nextPart = partList?.find((part) => part.fragment.sn === chosen.sn + 1);
  if (!nextPart) return chosen.sn === endSN ? null : chosen;

  // With rare key frames, the next segment may depend on this one.
  return nextPart.independent ? nextPart.fragment : chosen;
}

export class SwitchWithoutRepeat extends Hls.DefaultConfig.streamController {
  protected override getNextFragment(position: number, details: LevelDetails): MediaFragment | null {
    const chosen = super.getNextFragment(position, details);
    if (!chosen || !this.fragPrevious || !this.loadingParts) return chosen;
    return withoutRepeat(chosen, this.fragPrevious, position, details);
  }
}
