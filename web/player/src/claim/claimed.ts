// A link whose pass has arrived: its videos, where the pass is, and the ways to move it.
import { t } from '../lang';
import { fragmentFor } from '../passkey/known';
import { short } from '../text/short';
import { together } from '../text/words';
import { make } from '../ui/dom';
import { addressForm, type Chosen, hasTyped, walletChoices } from './destination';
import { type Act, type Claim, passkeyOf } from './link';
import { domainOf, moveChoices, moveTo } from './passkey';
import { choices, fold, linkToCopy, note, secondary, show, view } from './view';

export function showClaimed(c: Claim, act: Act): void {
  const videos = c.videos.map((v) => ({
    label: t('Watch “{title}”', { title: v.title }),
    action: 'watch',
    href: v.url + fragmentFor(passkeyOf(c)),
    run: () => undefined,
  }));
  if (c.not_moved) view.problem ||= together(t('The pass could not be moved.'), t('Ask whoever sent you the link.'));
  const domain = c.passkey && domainOf(c);
  const onlyHere = t(
    'This passkey does not sync, so it may work only on this device. To watch elsewhere, move the pass to another passkey, such as one on your phone.',
  );
  show(
    'in',
    c.pass_name,
    note(whereItIs(c)),
    videos.length > 0 ? choices(videos) : note(t('Its videos will appear here once they are published.')),
    ...(c.free || view.triesElsewhere ? [linkToCopy()] : []),
    ...(c.device_bound ? [make('p', { class: 'notice' }, onlyHere)] : []),
    ...(domain ? [toPasskey(c, domain, act), toWallet(act)] : []),
  );
}

function whereItIs(c: Claim): string {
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
