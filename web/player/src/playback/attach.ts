// Connects hls.js to the video element.
import Hls from 'hls.js';

/**
 * WebKit refuses the blob: address of a MediaSource in a sandbox without an origin, as in WordPress. It takes the
 * object itself, which other browsers refuse.
 */
function attachAsObject(hls: Hls, media: HTMLVideoElement): boolean {
  const Source = Hls.getMediaSource();
  if (!Source) return false;
  const mediaSource = new Source();
  try {
    media.srcObject = mediaSource;
  } catch {
    return false;
  }
  media.disableRemotePlayback = true; // an iPhone opens the source only then
  hls.once(Hls.Events.MEDIA_DETACHED, () => (media.srcObject = null));
  hls.attachMedia({ media, mediaSource });
  return true;
}

export function attach(hls: Hls, media: HTMLVideoElement): void {
  const isSandboxed = window.origin === 'null';
  if (!isSandboxed || !attachAsObject(hls, media)) hls.attachMedia(media);
}
