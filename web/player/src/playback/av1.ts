// Whether this device plays AV1. The first files come with the session, so the choice cannot wait for the browser's
// verdict: playback begins with AV1 wherever there is a decoder, and a bad verdict is remembered.
import { keep, settings } from './settings';

const week = 7 * 24 * 3_600_000; // ms
const typeOf = (codec = 'av01.0.08M.08'): string => `video/mp4; codecs="${codec}"`;

export function triesAV1(): boolean {
  const { MediaSource, ManagedMediaSource } = globalThis as unknown as Record<
    string,
    typeof window.MediaSource | undefined
  >;
  const avoided = Date.now() < (settings().noAV1Until ?? 0);
  return !avoided && !!(ManagedMediaSource ?? MediaSource)?.isTypeSupported(typeOf());
}

/** Uses H.264 for a week, in which the browser may have got a better decoder. */
export const avoidAV1 = (): void => keep({ noAV1Until: Date.now() + week });

interface Level {
  videoCodec?: string | undefined;
  width: number;
  height: number;
  bitrate: number;
  frameRate: number;
}

/** Whether a rendition plays smoothly and, on a phone or tablet, without draining the battery. */
export async function decodesWell({ videoCodec, width, height, bitrate, frameRate }: Level): Promise<boolean> {
  const video = { contentType: typeOf(videoCodec), width, height, bitrate, framerate: frameRate };
  try {
    const { smooth, powerEfficient } = await navigator.mediaCapabilities.decodingInfo({ type: 'media-source', video });
    return smooth && (powerEfficient || !matchMedia('(pointer: coarse)').matches);
  } catch {
    return false;
  }
}
