// What the watch page shows once the video plays: its description and chapters, and the details panel with state, edge,
// block, protocol, rendition and buffer.
import { showAbout } from './about';
import { el, make } from '../ui/dom';
import { t } from '../lang';
import { showEnding } from './ending';
import * as page from './page';
import type { Parts } from '../parts';
import { contractRows, type Row, saveReceipt } from '../card/proof';
import type { Store } from '../state';
import { offerTranscript } from '../transcript/offer';

function showFacts(rows: Row[]): void {
  el('facts').replaceChildren(...rows.flatMap(([name, value]) => [make('dt', {}, name), make('dd', {}, value || '–')]));
}

/** Offers the latest receipt as a download. */
function showReceipt(store: Store): void {
  const b = el<HTMLButtonElement>('receipt');
  b.hidden = !store.now.receipt;
  b.onclick = () => store.now.receipt && saveReceipt(store.now.receipt);
}

export function showDetails(parts: Parts): void {
  const { store, player, screen, about } = parts;
  showReceipt(store);
  if (!page.hasWords()) return;
  showAbout(parts);
  showEnding(parts);
  offerTranscript(parts);
  const { now: p } = store;
  const { video } = screen;
  const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
  const last = requests.filter((r) => r.name.includes('/play/')).at(-1)?.nextHopProtocol ?? '';
  const ahead = video.buffered.length > 0 ? Math.max(0, video.buffered.end(video.buffered.length - 1) - video.currentTime) : 0;
  showFacts([
    [t('State'), p.reason && p.reason !== p.phase ? `${p.phase} (${p.reason})` : p.phase],
    [t('Edge'), p.node],
    [t('Block seen'), p.block ? String(p.block) : ''],
    [t('Decided at'), p.receipt?.block_number ? t('block {block}', { block: String(p.receipt.block_number) }) : ''],
    [t('Protocol'), last],
    [t('Rendition'), player.quality.shown()],
    [t('Buffered'), player.playing ? `${ahead.toFixed(1)} s` : ''],
    ...contractRows(about.facts?.gate.needs),
  ]);
}
