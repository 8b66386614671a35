// What the control bar adds during a show.
import { t } from '../lang';
import type { Show } from '../playback/show';
import { make } from '../ui/dom';

/** The button that returns to the live edge, and the notice of an interruption or the end. */
export function liveControls(
  video: HTMLVideoElement,
  show: Show,
  rehearsal: boolean,
  signal: AbortSignal,
): [HTMLElement, HTMLElement] {
  const button = make('button', { id: 'live', type: 'button', 'data-action': 'live' });
  const notice = make('p', { id: 'interrupted', role: 'status' });
  button.addEventListener('click', () => show.rejoin());
  let ran = false;
  const liveLabel = (): string => (rehearsal ? t('Rehearsal') : t('Live'));
  const ending = (): string =>
    rehearsal
      ? t('The rehearsal is over. Press play to watch it again.')
      : t('The show has ended. Press play for its recording.');
  const draw = (): void => {
    ran ||= show.running;
    button.hidden = !show.running;
    button.classList.toggle('on', show.following && !show.interrupted && !video.paused);
    say(button, show.following ? liveLabel() : t('Back to live'));
    if (show.interrupted && show.following)
      say(notice, t('The show is paused. When it resumes, it plays here by itself.'));
    else say(notice, ran && video.ended ? ending() : '');
  };
  for (const what of ['show', 'ended', 'play', 'pause', 'seeked']) video.addEventListener(what, draw, { signal });
  draw();
  return [button, notice];
}

/** Screen readers would repeat a text that is set again. */
function say(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
