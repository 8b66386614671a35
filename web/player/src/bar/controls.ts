// The player's own controls: the keyboard, and the control bar.
import { fullScreen } from './fullscreen';
import { patiently } from '../browser/patiently';
import { translated } from '../lang';
import type { Screen } from '../ui/screen';
import { keep, settings } from '../playback/settings';
import { isTV, moveFocus } from '../ui/tv';
import type { Parts } from '../parts';

const seekSeconds = 5;
const slowest = 0.5;
const fastest = 2;
const speedStep = 0.25;

/** Adds the controls when a player starts. They end with `off`. */
export function controls({ screen, player, host }: Parts, off: AbortSignal): void {
  const where = host.keys ?? screen.frame;
  restoreChoices(screen.video);
  host.keys?.addEventListener('click', () => screen.unlock(), { signal: off, capture: true });
  keys(where, screen, () => player.playing, off);
  if (isTV()) where.addEventListener('keydown', (e) => !player.playing && moveFocus(screen.frame, (e as KeyboardEvent).key) && e.preventDefault(), { signal: off });
}

/** Applies the choices of the last visit. */
function restoreChoices(video: HTMLVideoElement): void {
  const { speed, volume, muted } = settings();
  if (speed && speed >= slowest && speed <= fastest) video.defaultPlaybackRate = video.playbackRate = speed;
  if (volume !== undefined && volume >= 0 && volume <= 1) video.volume = volume;
  if (muted) video.muted = true;
}

const withBar = new WeakSet<Parts>();

/** Adds the control bar after the first frame, once the facts are known. Without it, the browser's own controls stay. */
export async function addBar(parts: Parts, off: AbortSignal): Promise<void> {
  if (withBar.has(parts) || parts.store.now.phase !== 'active' || !parts.about.facts) return;
  withBar.add(parts);
  try {
    await parts.player.shows();
    const [{ startBar }] = await Promise.all([patiently(() => import('./bar')), translated()]);
    if (!off.aborted) startBar(parts, off);
  } catch {
    withBar.delete(parts); // tried again with the next session
  }
}

/** Keyboard shortcuts. They work anywhere in `where` except in input fields. */
function keys(where: EventTarget, { video, frame }: Screen, playing: () => boolean, signal: AbortSignal): void {
  const pressed = (e: KeyboardEvent): void => {
    const target = e.composedPath()[0] as HTMLElement;
    if (e.ctrlKey || e.metaKey || e.altKey || !playing()) return;
    if (target.closest(':read-write, select')) return;
    if (target.closest('input, button, summary, a') && e.key !== 'f' && e.key !== 'm') return;
    if (act(video, frame, e.key, target === video && video.controls)) e.preventDefault();
  };
  where.addEventListener('keydown', pressed as EventListener, { signal });
}

/** Handles a key. Returns false if it is not a shortcut. With `own`, the browser's controls handle space and arrows. */
function act(video: HTMLVideoElement, frame: HTMLElement, key: string, own: boolean): boolean {
  switch (key) {
    case ' ':
      if (own) return false;
      toggle(video);
      return true;
    case 'k':
      toggle(video);
      return true;
    case 'ArrowLeft':
    case 'ArrowRight':
      if (own) return false;
      video.currentTime += key === 'ArrowLeft' ? -seekSeconds : seekSeconds;
      return true;
    case 'm':
      video.muted = !video.muted;
      return true;
    case 'f':
      void fullScreen(frame, video);
      return true;
    case 'c':
      frame.querySelector<HTMLElement>('[data-action="captions"]:not([hidden])')?.click();
      return true;
    case '<':
    case '>': {
      const speed = Math.min(fastest, Math.max(slowest, video.playbackRate + (key === '<' ? -speedStep : speedStep)));
      video.defaultPlaybackRate = video.playbackRate = speed;
      keep({ speed });
      return true;
    }
  }
  return false;
}

function toggle(video: HTMLVideoElement): void {
  if (video.paused) void video.play().catch(() => undefined);
  else video.pause();
}
