// What a refused viewer can do, besides signing in with another account: get a free pass or one for
// sale, and visit the creator's page.
import type { SaleOffer } from './api';
import { words } from './errors';
import type { Choice } from './choice';
import { linkWords, saleWords } from './refusaltexts';
import type { Parts } from './parts';

/** The buttons under a refusal, before those of the wallets. */
export function refusalActions(p: Parts): Choice[] {
  const { refusal } = p.store.now;
  const open = refusal?.sales?.find((s) => s.open);
  const choices: Choice[] = [];
  if (open) choices.push({ label: saleWords(open), action: 'get-pass', main: true, run: () => void getPass(p, open) });
  if (refusal?.link) choices.push({ label: linkWords(refusal.link), action: 'offer', href: refusal.link.url, newTab: true, main: !open, run: () => undefined });
  // The video starts by itself when a pass arrives. Checking again helps if the server could not wait for that.
  return [...choices, { label: 'Check again', action: 'check-again', run: () => void p.session.open(false) }];
}

/** Gets a pass with the viewer's wallet. The session opens by itself when the pass has arrived. */
async function getPass(p: Parts, sale: SaleOffer): Promise<void> {
  const account = p.store.now.refusal?.wallet ?? '';
  p.screen.showChoices([]);
  try {
    const { buy } = await import('./buy'); // few viewers need it
    await buy(p, sale, account);
  } catch (e) {
    if (!['denied', 'claiming'].includes(p.store.now.phase)) return; // the pass has arrived, or the viewer has moved on
    p.store.send({ type: 'not-claimed', detail: words(e) });
    p.login.offer();
  }
}
