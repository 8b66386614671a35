// What a viewer sees before a wallet is asked for: the poster, who may watch, how to get a pass, and the ways to sign in.
import { button, type Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { t } from '../lang';
import { isFree, openSales, takeBackText, termsText } from '../pass/offertexts';
import { missingText, planLinks, withCaveat } from '../pass/plans';
import { known } from '../passkey/known';
import type { Parts } from '../parts';
import { audienceText } from '../pass/rule';
import { cardPlans, isSoldByCard } from '../shop/bycard';
import { icon } from '../ui/icon';
import { emailAccount } from '../signin/emailstate';
import { clock } from '../text/clock';
import { together } from '../text/words';

const lastWay = 'streamgate:wallet';

/** Whether the viewer has followed the page of their pass. They may have paid a moment ago. */
const comesWithPass = (): boolean => /^#(passkey=|wallet$)/.test(location.hash);

/** The poster and the title, with what opens the video. */
export function teaser(parts: Parts): HTMLElement[] {
  const { about, api, store } = parts;
  const { facts } = about;
  if (!facts) return [];

  const { offer = {} } = facts;
  const open = openSales(offer);
  const sales = open.map((s) => make('p', { class: 'price' }, withCaveat(termsText(s), offer, s)));
  const signsInWithWallet = ['wallets', 'apps', 'link', 'window', 'none'].includes(store.now.ways);
  if (open.length > 0 && signsInWithWallet) {
    const next = open.some(isFree) ? t('Sign in to claim one.') : t('Sign in to buy one.');
    sales.push(make('p', {}, together(next, takeBackText(open))));
  }
  if (offer.missing_prices) sales.push(make('p', {}, missingText(offer)));

  const video = make(
    'p',
    { class: 'video' },
    make('bdi', {}, facts.title),
    make('span', {}, facts.upcoming ? '' : facts.live ? t('Live') : clock(facts.duration_seconds)),
  );
  const words = make(
    'div',
    {},
    video,
    make('b', {}, isSoldByCard(facts) ? t('For customers') : audienceText(facts.gate)),
  );
  const picture = facts.poster ? [make('img', { src: api.url(facts.poster), alt: '' })] : [];
  const links = comesWithPass() ? [] : planLinks(offer, 'shop', parts.id);
  if (links.length === 0) return [...picture, words, ...sales];

  const buttons = links.map((link, i) => button({ ...link, main: i === 0 && leadsToShop(parts) }));
  return [...picture, words, make('div', { class: 'choices shop' }, ...buttons), ...sales];
}

/** The poster with a lock. */
export function veil({ about, api }: Parts): Element[] {
  const { poster, blurred } = about.facts ?? {};
  const picture = poster ? [make('img', { src: api.url(poster), alt: '', class: blurred ? 'blurred' : '' })] : [];
  return [...picture, icon('lock')];
}

/** Whether this browser has never signed in. */
export const isStranger = (): boolean =>
  !known() && !emailAccount() && !comesWithPass() && !withStorage((s) => s.getItem(lastWay));

/** Whether the creator's shop is the next step: the viewer is a stranger, and has no other way to a pass. */
export function leadsToShop({ about, store }: Parts): boolean {
  const offer = about.facts?.offer;
  const paysByCard = cardPlans(offer).length > 0 && store.now.ways !== 'wallets';
  return !!offer?.link && (openSales(offer).length === 0 || paysByCard) && !about.facts?.for_wallets && isStranger();
}

/**
 * The ways to sign in, with one main button unless the shop is. With `remember`, that is the wallet or app which the
 * viewer chose last time.
 */
export function signInChoices(choices: Choice[], remember: boolean, shopIsMain = false): Choice[] {
  const isWallet = (c: Choice): boolean => remember && /^(wallet|app):/.test(c.action);
  const stored = withStorage((s) => s.getItem(lastWay));
  const last = choices.find((c) => isWallet(c) && !c.folded && c.label === stored);
  const main = last ?? choices.find((c) => c.main);
  return [...(last ? [last] : []), ...choices.filter((c) => c !== last)].map((c) => ({
    ...c,
    main: c === main && !shopIsMain,
    ...(c === last && { note: t('used last time') }),
    run() {
      if (isWallet(c)) withStorage((s) => s.setItem(lastWay, c.label)); // a wallet's id changes with each page
      c.run();
    },
  }));
}

function withStorage<T>(use: (s: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined; // the browser keeps nothing
  }
}
