// WebKit on Linux plays with GStreamer. If it seeks while it decodes its first frame, the seek may never end, or the
// page may freeze: https://bugs.webkit.org/show_bug.cgi?id=272975. hls.js does that for a start in the first segment.
import { SwitchWithoutRepeat } from './network/switching';
import { usesAppleWebKit } from './show';

/** Media that begins within this many seconds is decoded without a seek. */
const atBeginning = 0.25;

export const usesGStreamer = (userAgent: string): boolean => usesAppleWebKit(userAgent) && userAgent.includes('Linux');

function decodesFirstFrame({ buffered, readyState }: HTMLMediaElement): boolean {
  return readyState < HTMLMediaElement.HAVE_CURRENT_DATA && buffered.length > 0 && buffered.start(0) < atBeginning;
}

export class SeekAfterFirstFrame extends SwitchWithoutRepeat {
  protected override seekToStartPos(): void {
    const { media } = this;
    const seek = (): void => super.seekToStartPos();
    if (media && decodesFirstFrame(media)) media.addEventListener('loadeddata', seek, { once: true });
    else seek();
  }
}
