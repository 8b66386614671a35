// Offers the transcript on the watch page. Its code and its text load only when the viewer opens it.
import './offer.css';
import { patiently } from '../browser/patiently';
import { t } from '../lang';
import type { Parts } from '../parts';
import { el, make } from '../ui/dom';

let panel: HTMLDetailsElement | undefined;

/** Adds the closed panel once a video with captions plays. Call it again whenever that may have changed. */
export function offerTranscript(parts: Parts): void {
  const hasCaptions = !!parts.about.facts?.captions?.length;
  if (hasCaptions && parts.player.playing) panel ??= addPanel(parts);
  if (panel) panel.hidden = !hasCaptions;
}

function addPanel(parts: Parts): HTMLDetailsElement {
  const summary = make('summary', { 'data-action': 'transcript' }, t('Transcript'));
  const note = make('p', { id: 'transcript-note', class: 'hint', role: 'status' });
  const details = make('details', { id: 'transcript', class: 'panel' }, summary, note);

  const start = async (): Promise<void> => {
    note.textContent = t('Loading');
    try {
      const { Panel } = await patiently(() => import('./panel'));
      new Panel(parts, details, note).start();
    } catch {
      note.textContent = t('The transcript could not be loaded. Load the page again.');
    }
  };
  details.addEventListener('toggle', start, { once: true });

  // In one column (watch.css), the side panels follow the description, too far from the picture.
  const oneColumn = matchMedia('(max-width: 60rem), (orientation: landscape) and (max-height: 30rem)');
  const place = (): void => {
    const list = details.querySelector('#transcript-lines');
    const top = list?.scrollTop ?? 0; // an element that moves loses it
    if (oneColumn.matches) el('rule').after(details);
    else el('demo').before(details);
    list?.scrollTo({ top });
  };
  oneColumn.addEventListener('change', place);
  place();
  return details;
}
