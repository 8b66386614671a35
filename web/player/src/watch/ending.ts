// The line below the title that says until when a member may watch.
import { linkWords } from '../pass/offertexts';
import type { Parts } from '../parts';
import { endsSoon, validText } from '../pass/ending';
import { el, make } from '../ui/dom';

const line = make('p', { id: 'ending' });

export function showEnding({ store, about }: Parts): void {
  const { phase, endsAt } = store.now;
  // A video that plays beyond that date has had its pass renewed.
  if (phase !== 'active' || !(Date.parse(endsAt) > Date.now())) {
    line.remove();
    return;
  }
  const text = validText(endsAt);
  if (line.isConnected && line.firstChild?.textContent === text) return;
  const link = endsSoon(endsAt) && about.facts?.offer?.link;
  line.classList.toggle('soon', endsSoon(endsAt));
  line.replaceChildren(
    text,
    ...(link ? [' ', make('a', { href: link.url, target: '_blank', rel: 'noopener' }, linkWords(link))] : []),
  );
  el('rule').before(line);
}
