// Keeps captions above the control bar in Firefox. Other browsers let the style move them (bar.css).

/** Moves the cues at the bottom above `seekbar` while the bar is visible. */
export function liftCaptions(
  frame: HTMLElement,
  video: HTMLVideoElement,
  seekbar: HTMLElement,
  signal: AbortSignal,
): void {
  if (CSS.supports('selector(::-webkit-media-text-track-container)')) return;
  const place = (): void => {
    const { top, height } = video.getBoundingClientRect();
    const percent = Math.floor((100 * (seekbar.getBoundingClientRect().top - top)) / height);
    const lifted = frame.dataset.quiet === undefined && percent > 0 && percent <= 100;
    for (const track of video.textTracks) {
      for (const cue of (track.cues ?? []) as Iterable<VTTCue>) {
        if (cue.line === 0) continue; // at the top
        cue.snapToLines = !lifted;
        cue.lineAlign = lifted ? 'center' : 'start'; // Firefox swaps 'center' and 'end'
        cue.line = lifted ? percent : 'auto';
      }
    }
  };
  const visibility = new MutationObserver(place);
  const size = new ResizeObserver(place);
  visibility.observe(frame, { attributeFilter: ['data-quiet'] });
  size.observe(video);
  video.addEventListener('cueadded', place, { signal });
  video.textTracks.addEventListener('change', place, { signal });
  signal.addEventListener('abort', () => {
    visibility.disconnect();
    size.disconnect();
  });
}
