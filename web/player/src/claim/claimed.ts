// A link whose pass has arrived: its videos, where the pass is, and the ways to move it.
import { t } from '../lang';
import { endedText, renewalText } from '../pass/ending';
import { endsSoon, neverEnds, validText } from '../pass/validity';
import { planLinks } from '../pass/plans';
import { canBeMended, isRunning, membershipText, otherPlans, portalChoice } from '../pass/price';
import { fragmentFor } from '../passkey/known';
import { picture } from '../shop/picture';
import { short } from '../text/short';
import { together } from '../text/words';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { addressForm, type Chosen, hasTyped, walletChoices } from './destination';
import { accountFold, buyer } from './email';
import { type Act, type Claim, passkeyOf, secret } from './link';
import { otherDevices, purchaseOf, sums } from './paid';
import { domainOf, moveChoices, moveTo } from './passkey';
import { showStranded } from './stranded';
import { choices, fold, linkToCopy, lostLink, note, secondary, show, showDone, toAccountPage, view } from './view';

export function showClaimed(c: Claim, act: Act): void {
  if (c.gone) {
    show('no', c.pass_name, note(t('The pass has left the wallet {wallet}.', { wallet: short(c.wallet ?? '') })));
    return;
  }

  const isOver = c.ended && c.videos.length === 0;
  const isWorthMoving = !isOver || isRunning(c.membership);
  if (c.not_moved && isWorthMoving)
    view.problem ||= together(t('The pass could not be moved.'), t('Ask whoever sent you the link.'));
  if (c.stranded_at && isWorthMoving) {
    showStranded(c, c.stranded_at, act);
    return;
  }
  if (isOver && c.ends_at) {
    showEnded(c, c.ends_at);
    return;
  }

  const domain = c.passkey && domainOf(c);
  const onlyHere = t(
    'This passkey does not sync, so it may work only on this device. To watch elsewhere, move the pass to another passkey, such as one on your phone.',
  );
  const purchase = isInOtherAccount(c) ? undefined : purchaseOf(secret());
  const ends = c.ends_at && !c.ended ? validity(c, c.ends_at) : [];
  const moves = [
    ...(domain && c.email_login ? [accountFold(c, act)] : []),
    ...(domain ? [toPasskey(c, domain, act)] : []),
    ...(domain && !c.no_resale ? [toWallet(act)] : []),
  ];
  const isMoving = moves.some((one) => one.hasAttribute('open'));
  const content = [
    ...(c.membership ? [] : ends),
    ...firstVideo(c, purchase?.cover),
    ...(c.membership ? ends : []), // watching comes first
    ...(purchase ? [sums(purchase, c.in_account ? buyer.account?.email : '')] : []),
    ...(purchase && c.in_account ? [otherDevices()] : []),
    ...otherVideos(c),
    ...(c.in_account && !isInOtherAccount(c) ? [secondary([toAccountPage])] : []),
    ...((c.free && !c.in_account) || view.triesElsewhere ? [linkToCopy()] : []),
    ...(c.device_bound ? [make('p', { class: 'notice' }, onlyHere)] : []),
    ...(purchase && moves.length > 0 ? [fold(t('More options'), isMoving, ...moves)] : moves),
    ...(c.passkey && !c.free ? lostLink() : []),
  ];

  if (purchase) showDone(purchase.isCourse ? t('The course is yours') : t('Thank you'), whereItIs(c), ...content);
  else show('in', c.pass_name, note(whereItIs(c)), ...content);
}

/** On a shared computer, the device may be signed in to somebody else's. */
const isInOtherAccount = (c: Claim): boolean => !!c.in_account && !!buyer.account && !buyer.has(c.wallet);

/** Leads to a page of an edge, and tells it where the pass is. */
function hrefOf(c: Claim, url: string): string {
  if (isInOtherAccount(c)) return `/account?${new URLSearchParams({ return: url, prompt: 'other' })}`;
  return url + (c.in_account ? '#email' : fragmentFor(passkeyOf(c)));
}

const link = (c: Claim, label: string, action: string, url: string): Choice => ({
  label,
  action,
  href: hrefOf(c, url),
  run: () => undefined,
});

/** The one main button, perhaps below a picture. */
function firstVideo(c: Claim, cover: string | undefined): HTMLElement[] {
  const [first] = c.videos;
  if (!first) return [note(t('Its videos will appear here once they are published.'))];

  const start = choices([link(c, t('Watch “{title}”', { title: first.title }), 'watch', first.url)]);
  return [cover ? make('div', { class: 'panel covered' }, picture('cover', cover), start) : start];
}

function otherVideos(c: Claim): HTMLElement[] {
  const rest = c.videos.slice(1);
  if (rest.length === 0) return [];

  const items = rest.map((v, i) => {
    const beginsCourse = v.course && v.course !== c.videos[i]?.course;
    const title = make('a', { href: hrefOf(c, v.url), dir: 'auto' }, v.title);
    return make('li', {}, ...(beginsCourse ? [make('b', { dir: 'auto' }, v.course ?? '')] : []), title);
  });
  const home = c.home_url ? [link(c, t('All your videos'), 'home', c.home_url)] : [];
  const list = make('ol', { class: 'course', 'aria-label': t('More videos') }, ...items);
  return [make('section', { class: 'panel' }, make('h2', {}, t('More videos')), list), secondary(home)];
}

/** A member's link goes with them to this origin's own prices, and to no other page. */
function offerURL({ offer_url: first, membership }: Claim, url = first): string | undefined {
  const isOurs = url?.startsWith(`${location.origin}/buy?`);
  return membership && isOurs ? `${url}#${secret()}` : url;
}

/** The pages on which the pass is sold again. */
const shop = (c: Claim): Choice[] =>
  planLinks({ plans: c.plans ?? [] }, 'offer').map((way) => ({ ...way, href: offerURL(c, way.href) ?? '' }));

const isReplaced = (c: Claim): boolean => c.membership?.reason === 'replaced';

const replacedText = (): string => t('You have changed to another plan, which has a link of its own.');

function validity(c: Claim, endsAt: string): HTMLElement[] {
  const m = c.membership;
  if (isRunning(m)) {
    const isInOrder = m.state === 'active' && !canBeMended(m);
    const text = make('p', { class: isInOrder ? 'soft' : 'notice' }, membershipText(m, endsAt));
    return [text, secondary([...portalChoice(m), ...otherPlans(offerURL(c))])];
  }
  if (isReplaced(c)) return [note(replacedText())];
  if (neverEnds(endsAt)) return [];
  if (!endsSoon(endsAt)) return [note(validText(endsAt))];
  return [make('p', { class: 'notice' }, validText(endsAt)), secondary(shop(c))];
}

function showEnded(c: Claim, endedAt: string): void {
  if (isReplaced(c)) {
    const home = c.home_url ? [link(c, t('All your videos'), 'home', c.home_url)] : [];
    show('in', c.pass_name, note(replacedText()), choices(home), ...lostLink());
    return;
  }
  if (isRunning(c.membership)) {
    const ways = [...portalChoice(c.membership), ...otherPlans(offerURL(c))];
    show('no', c.pass_name, note(membershipText(c.membership, endedAt, true)), choices(ways));
    return;
  }
  const canBuy = c.on_sale && !c.passkey && !c.in_account && c.home_url;
  const offers = [...(canBuy ? [link(c, t('Get another pass'), 'home', canBuy)] : []), ...shop(c)];
  const next = offers.length > 0 ? t('Get another pass to continue.') : renewalText();
  show('no', c.pass_name, make('h2', {}, endedText(endedAt)), note(next), choices(offers));
}

function whereItIs(c: Claim): string {
  if (isInOtherAccount(c))
    return t('This device is signed in as {email}, but the pass is in another account. Sign in with its address.', {
      email: buyer.account?.email ?? '',
    });
  if (c.in_account) return t('The pass is in your account. Sign in with your email address on any device.');
  if (!c.passkey)
    return t('The pass went to the wallet {wallet}. Sign in with it to watch.', { wallet: short(c.wallet ?? '') });
  return t('The pass is on your passkey. Keep this link: it leads to your videos, and you need it to move the pass.');
}

function toPasskey(c: Claim, domain: string, act: Act): HTMLElement {
  return fold(
    t('Move the pass to another passkey'),
    view.problem !== '',
    note(
      t(
        'First choose the other passkey; your browser can offer your phone. Then confirm with the one that has the pass.',
      ),
    ),
    secondary(moveChoices(c, domain, act)),
  );
}

function toWallet(act: Act): HTMLElement {
  const move: Chosen = (address) => act(async () => moveTo(await address()));
  return fold(
    t('Move the pass to a wallet'),
    view.problem !== '' && hasTyped(),
    note(t('Afterwards you sign in with that wallet, and no longer with the passkey.')),
    secondary(walletChoices((wallet) => t('Move it to {wallet}', { wallet }), move)),
    addressForm(t('Move the pass'), move),
  );
}
