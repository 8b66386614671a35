// What a viewer sees before a wallet is asked for: the poster, who may watch, how to get a pass, and the ways to sign in.
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { t } from '../lang';
import { isFree, linkWords, openSales, termsText } from '../pass/offertexts';
import type { Parts } from '../parts';
import { audienceText } from '../pass/rule';
import { clock } from '../text/clock';

const lastWay = 'streamgate:wallet';

/** The poster and the title, with what opens the video. */
export function teaser({ about: { facts }, api, store }: Parts): HTMLElement[] {
  if (!facts) return [];
  const link = facts.offer?.link;
  const open = openSales(facts.offer);
  const sales = open.map((s) => make('p', { class: 'price' }, termsText(s)));
  const signsInWithWallet = ['wallets', 'apps', 'link', 'window', 'none'].includes(store.now.ways);
  if (open.length > 0 && signsInWithWallet) {
    sales.push(make('p', {}, open.some(isFree) ? t('Sign in to claim one.') : t('Sign in to buy one.')));
  }
  const video = make(
    'p',
    { class: 'video' },
    make('bdi', {}, facts.title),
    make('span', {}, facts.upcoming ? '' : facts.live ? t('Live') : clock(facts.duration_seconds)),
  );
  const words = make('div', {}, video, make('b', {}, audienceText(facts.gate)));
  if (link)
    words.append(
      make('a', { href: link.url, target: '_blank', rel: 'noopener', 'data-action': 'shop' }, linkWords(link)),
    );
  return [...(facts.poster ? [make('img', { src: api.url(facts.poster), alt: '' })] : []), words, ...sales];
}

/** The ways to sign in, with one main button. With `remember`, that is the wallet or app which the viewer chose last time. */
export function signInChoices(choices: Choice[], remember: boolean): Choice[] {
  const isWallet = (c: Choice): boolean => remember && /^(wallet|app):/.test(c.action);
  const stored = withStorage((s) => s.getItem(lastWay));
  const last = choices.find((c) => isWallet(c) && !c.folded && c.label === stored);
  const main = last ?? choices.find((c) => c.main);
  return [...(last ? [last] : []), ...choices.filter((c) => c !== last)].map((c) => ({
    ...c,
    main: c === main,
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
