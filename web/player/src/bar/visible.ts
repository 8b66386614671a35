// When the control bar is visible, and what a press on the picture does.
import { fullScreen } from './fullscreen';

const idleAfter = 3_000; // ms

/** Hides bar and pointer while the video plays and nobody moves. The keyboard focus keeps the bar visible. */
export function hideWhenIdle(frame: HTMLElement, video: HTMLVideoElement, busy: () => boolean, signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const hide = (): void => {
    const focused = (frame.getRootNode() as ShadowRoot).activeElement;
    const used = focused?.closest('#bar') && focused.matches(':focus-visible');
    if (video.paused || busy() || used) wake();
    else frame.dataset.quiet = '';
  };
  const wake = (): void => {
    delete frame.dataset.quiet;
    clearTimeout(timer);
    timer = setTimeout(hide, idleAfter);
  };
  for (const what of ['pointermove', 'pointerdown', 'keydown', 'focusin']) frame.addEventListener(what, wake, { signal });
  for (const what of ['play', 'pause', 'emptied']) video.addEventListener(what, wake, { signal });
  frame.addEventListener('pointerleave', (e) => e.pointerType === 'mouse' && hide(), { signal });
  signal.addEventListener('abort', () => clearTimeout(timer));
  waiting(frame, video, () => busy() && wake(), signal);
  wake();
}

const patience = 600; // ms until a pause in the picture is worth a sign

/** Shows a sign while the picture waits for the network, and calls `shown` with it. */
function waiting(frame: HTMLElement, video: HTMLVideoElement, shown: () => void, signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const end = (): void => {
    clearTimeout(timer);
    delete frame.dataset.busy;
  };
  video.addEventListener('waiting', () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      frame.dataset.busy = '';
      shown();
    }, patience);
  }, { signal });
  for (const what of ['playing', 'emptied', 'pause', 'ended']) video.addEventListener(what, end, { signal });
  signal.addEventListener('abort', end);
}

/** A click plays or pauses, a double click changes to full screen. On a touch screen, a tap shows or hides the bar. */
export function pointer(frame: HTMLElement, video: HTMLVideoElement, signal: AbortSignal): void {
  let wasQuiet = false;
  let byFinger = false; // iOS reports the click of a tap with pointerType 'mouse'
  const down = (e: PointerEvent): void => {
    wasQuiet = frame.dataset.quiet !== undefined;
    byFinger = e.pointerType === 'touch';
  };
  video.addEventListener('pointerdown', down, { signal, capture: true });
  video.addEventListener('click', () => {
    if (byFinger) {
      if (!wasQuiet && !video.paused) frame.dataset.quiet = '';
    } else if (video.paused) void video.play().catch(() => undefined);
    else video.pause();
  }, { signal });
  video.addEventListener('dblclick', () => void fullScreen(frame, video), { signal });
}
