// Full screen, with the control bar where the browser allows it.

/** What only Safari has. */
export interface AppleVideo extends HTMLVideoElement {
  readonly webkitDisplayingFullscreen?: boolean;
  webkitEnterFullscreen?(): void;
  webkitExitFullscreen?(): void;
  webkitShowPlaybackTargetPicker?(): void;
}

/** Enters or leaves full screen. A phone turns a wide picture sideways, if it can. */
export async function fullScreen(frame: HTMLElement, video: AppleVideo): Promise<void> {
  if (document.fullscreenElement) return document.exitFullscreen();
  if (!frame.requestFullscreen) {
    video.webkitEnterFullscreen?.(); // iPhones know it only for the video, with their own controls
    return;
  }
  try {
    await frame.requestFullscreen();
    if (video.videoWidth > video.videoHeight) await screen.orientation.lock?.('landscape');
  } catch {
    // refused by the page around the player, or not a phone
  }
}

/** Brings the picture back into the page from places that cannot show a message: picture in picture, an iPhone's full screen. */
export function returnToPage(video: AppleVideo): void {
  if (document.pictureInPictureElement === video) void document.exitPictureInPicture().catch(() => undefined);
  if (video.webkitDisplayingFullscreen) video.webkitExitFullscreen?.();
}
