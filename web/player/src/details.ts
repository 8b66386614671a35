// What the watch page shows once the video plays: its description and chapters, and the details panel with state, edge,
// block, protocol, rendition and buffer.
import type { VideoFacts } from './api';
import { clock } from './clock';
import { el, make } from './dom';
import { say, t } from './lang';
import * as page from './page';
import type { Parts } from './parts';
import type { Store } from './state';

let described: VideoFacts | undefined;

/** Shows the description, and the chapters as buttons that jump there. */
function describe(facts: VideoFacts, video: HTMLVideoElement): void {
  described = facts;
  const chapters = (facts.chapters ?? []).map(({ start, title }) => {
    const b = make('button', { type: 'button', class: 'quiet' }, make('span', {}, clock(start)), ` ${title}`);
    b.onclick = () => {
      video.currentTime = start;
      void video.play().catch(() => undefined); // the browser may want a click on the player
    };
    return make('li', {}, b);
  });
  const about = make('div', { id: 'about' });
  if (facts.description) about.append(make('p', {}, facts.description));
  if (chapters.length > 0) about.append(make('ol', { 'aria-label': t('Chapters') }, ...chapters));
  document.getElementById('about')?.remove();
  if (about.childElementCount > 0) el('rule').after(about);
}

function showFacts(rows: [string, string][]): void {
  el('facts').replaceChildren(...rows.flatMap(([name, value]) => [make('dt', {}, say(name)), make('dd', {}, value || '–')]));
}

/** Offers the latest receipt as a download. */
function showReceipt(store: Store): void {
  const b = el<HTMLButtonElement>('receipt');
  b.hidden = !store.now.receipt;
  b.onclick = () => {
    const href = URL.createObjectURL(new Blob([JSON.stringify(store.now.receipt, null, 2)], { type: 'application/json' }));
    make('a', { href, download: 'receipt.json' }).click();
    URL.revokeObjectURL(href);
  };
}

export function showDetails({ store, player, screen, about }: Parts): void {
  showReceipt(store);
  if (!page.hasWords()) return;
  if (about.facts && about.facts !== described) describe(about.facts, screen.video);
  const { now: p } = store;
  const { video } = screen;
  const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
  const last = requests.filter((r) => r.name.includes('/play/')).at(-1)?.nextHopProtocol ?? '';
  const ahead = video.buffered.length > 0 ? Math.max(0, video.buffered.end(video.buffered.length - 1) - video.currentTime) : 0;
  showFacts([
    ['State', p.reason && p.reason !== p.phase ? `${p.phase} (${p.reason})` : p.phase],
    ['Edge', p.node],
    ['Block seen', p.block ? String(p.block) : ''],
    ['Decided at', p.receipt?.block_number ? t('block {block}', { block: String(p.receipt.block_number) }) : ''],
    ['Protocol', last],
    ['Rendition', player.shown()],
    ['Buffered', player.playing ? `${ahead.toFixed(1)} s` : ''],
  ]);
}
