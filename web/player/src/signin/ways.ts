// Ways to sign in besides a wallet in this browser.
import { words } from '../api/errors';
import { t } from '../lang';
import { openSales, saleWords } from '../pass/offertexts';
import { fragmentFor, linked } from '../passkey/known';
import type { PublicSale } from '../api/api';
import type { Choice } from '../ui/screen';
import { isTV } from '../ui/tv';
import type { Parts } from '../parts';
import { getWallet, isPhone, walletApps } from './walletapps';

/** The buttons after those of the wallets. `wallets` is how many there are. */
export function otherWays(p: Parts, wallets: number): Choice[] {
  if (wallets > 0) return phone(p);
  if (isPhone()) return [...apps(p), ...phone(p), getWallet];
  if (isTV() && p.id && p.store.now.phase === 'signed-out') showCode(p); // a television has no wallet
  return [...phone(p, true), copyLink(p), getWallet, { label: 'Search again', action: 'discover', run: () => window.dispatchEvent(new Event('eip6963:requestProvider')) }];
}

/** Opens the video with the wallet on another device. That needs a video, and a login of the player's own. */
function phone(p: Parts, main = false): Choice[] {
  const { backend, handOver } = p.host;
  if (!p.id || backend || handOver) return [];
  return [{ label: isPhone() ? 'My pass is on another device' : 'Use the wallet on your phone', action: 'phone', main, run: () => showCode(p) }];
}

function showCode(p: Parts): void {
  import('../pairing/code').then(
    (m) => m.openWithPhone(p),
    (e: unknown) => p.store.send({ type: 'failed', detail: words(e) }),
  );
}

function apps(p: Parts): Choice[] {
  const opened = (name: string, link: string) => (): void => {
    p.store.send({ type: 'app', wallet: name });
    p.screen.showChoices([{ label: t('Open {app} again', { app: name }), action: 'app', href: link, main: true, run: () => undefined }, copyLink(p), { label: 'Choose another app', action: 'apps', run: () => p.login.offer() }]);
  };
  const links = walletApps(new URL(p.host.link()));
  return [...links.map((a, i) => ({ label: a.name, action: `app:${a.name}`, href: a.link, main: i === 0, run: opened(a.name, a.link) })), copyLink(p, 'Another app: copy the link')];
}

/** The links to the origin's page, on which a passkey gets a free pass. */
export function freePasses({ about, host }: Parts, fits = (_: PublicSale) => true): Choice[] {
  const newTab = !!(host.foreign || host.handOver);
  return openSales(about.facts?.offer).flatMap((s, i) => {
    const action = i ? `free-pass:${i}` : 'free-pass';
    return s.passkey_url && fits(s) ? [{ label: saleWords(s), action, href: s.passkey_url, newTab, run: () => undefined }] : [];
  });
}

export function lostPasskey({ about }: Parts): Choice[] {
  const href = about.facts?.recovery_url;
  return href ? [{ label: 'Lost your link or passkey?', action: 'recover', href, newTab: true, run: () => undefined }] : [];
}

export function copyLink({ host, screen }: Parts, label = 'Copy the link'): Choice {
  return {
    label,
    action: 'copy',
    run: () => {
      const passkey = linked();
      const link = host.link() + (passkey && !host.foreign ? fragmentFor(passkey) : '');
      const copied = navigator.clipboard?.writeText(link) ?? Promise.reject(new Error('no clipboard'));
      copied.then(
        () => screen.relabel('copy', 'Link copied'),
        () => screen.relabel('copy', link), // to be copied by hand
      );
    },
  };
}
