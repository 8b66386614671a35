// The viewer's passes on the home page: until when each is valid, and the way to continue one that has ended.
import type { SaleOffer } from '../api/api';
import { t } from '../lang';
import { endedText, renewalText } from '../pass/ending';
import { endsSoon, neverEnds, validText } from '../pass/validity';
import { limitText } from '../pass/obstacles';
import { isFree, salesOf, saleWords } from '../pass/offertexts';
import { missingText, planLinks } from '../pass/plans';
import { canBeMended, isRunning, type Membership, membershipText, otherPlans, portalChoice } from '../pass/price';
import { together } from '../text/words';
import { button, type Choice } from '../ui/choice';
import { el, make } from '../ui/dom';
import type { HeldPass } from './library';

/** Shows how far a purchase is, perhaps with a button. */
export type Say = (text: string, choice?: Choice) => void;

/** Buys a pass, and reports its progress. Missing for a viewer with a passkey, which cannot buy. */
export type Buy = (sale: SaleOffer, say: Say) => Promise<void>;

export function showPasses(passes: HeldPass[], buy: Buy | undefined): void {
  el('passes').hidden = passes.length === 0;
  el('held').replaceChildren(
    ...passes.map((p) => (isRunning(p.membership) ? memberItem(p, p.membership) : item(p, buy))),
  );
}

/** A pass that renews itself, or would with another card. */
function memberItem(pass: HeldPass, m: Membership): HTMLElement {
  return make(
    'li',
    canBeMended(m) ? { class: 'soon' } : {},
    make('h3', { dir: 'auto' }, pass.name),
    make('p', {}, membershipText(m, pass.ends_at, pass.ended)),
    make(
      'div',
      { class: 'buttons' },
      ...[...portalChoice(m), ...otherPlans(pass.link && `${pass.link.url}&member`)].map(button),
    ),
  );
}

function item(pass: HeldPass, buy: Buy | undefined): HTMLElement {
  const { ends_at: endsAt } = pass;
  const needsAttention = !!endsAt && (!!pass.ended || endsSoon(endsAt));
  const status = make('p', { role: 'status' });
  const buttons = make('div', { class: 'buttons' });
  const buying = (sale: SaleOffer) => async (): Promise<void> => {
    buttons.hidden = true; // so that a second press cannot buy a second pass
    await buy?.(sale, (text, choice) => status.replaceChildren(text, ...(choice ? [' ', button(choice)] : [])));
    buttons.hidden = false;
  };
  // Free passes are claimed on a video's page, and an ended pass leads to no video.
  const sales = buy ? (salesOf(pass) ?? []).filter((s) => !isFree(s)) : [];
  const offers: Choice[] = sales
    .filter((s) => s.open)
    .map((s) => ({ label: saleWords(s), action: 'get-pass', run: buying(s) }));
  if (needsAttention) offers.push(...planLinks(pass, 'offer'));
  buttons.append(...offers.map((c, i) => button({ ...c, main: i === 0 && !!pass.ended })));

  let text = endsAt && !neverEnds(endsAt) ? validText(endsAt) : t('You have this pass.');
  if (endsAt && pass.ended) {
    text = together(
      t('{sentence}.', { sentence: endedText(endsAt) }),
      limitText(sales),
      pass.partial ? missingText({ missing_prices: pass.missing_prices ?? 'reading' }) : '',
      offers.length > 0 || pass.partial ? '' : renewalText(),
    );
  }
  const name = make('h3', { dir: 'auto' }, pass.name);
  return make('li', needsAttention ? { class: 'soon' } : {}, name, make('p', {}, text), status, buttons);
}
