// Explains a picture that stands still because the edge answers 503, for example while it reaches no origin.
import { make } from '../ui/dom';
import { t } from '../lang';

/** A single refusal is usually over before anybody has read about it. */
const minRefusals = 2;

/** The explanation, which is empty while the video can play. The player sends `unavailable` for each 503. */
export function outageNotice(video: HTMLVideoElement, signal: AbortSignal): HTMLElement {
  const notice = make('p', { id: 'outage', role: 'status' });
  let refusals = 0; // since playback stalled
  video.addEventListener('unavailable', () => {
    if (video.readyState < video.HAVE_FUTURE_DATA && ++refusals === minRefusals) notice.textContent = t('The server cannot deliver this video right now. It continues by itself.');
  }, { signal });
  const clear = (): void => {
    refusals = 0;
    notice.textContent = '';
  };
  for (const what of ['canplay', 'playing', 'emptied']) video.addEventListener(what, clear, { signal });
  return notice;
}
