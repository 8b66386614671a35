// Signing in: by a link that works once, with a wallet, or with the operator's token.
import { discover, injected, type Wallet } from '../../player/src/wallets';
import { call } from './api';
import type { Me } from './types';

/** What the address brought along: #login=CODE or #invitation=CODE. It is removed from the address bar at once. */
export function takeCode(): { login?: string; invitation?: string } {
  const found = /^#(login|invitation)=([^&]+)/.exec(location.hash);
  if (!found) return {};
  history.replaceState(null, '', location.pathname);
  return { [found[1] ?? '']: decodeURIComponent(found[2] ?? '') };
}

/** Who is signed in. */
export const whoami = (): Promise<Me> => call('GET', '/v1/whoami');

/** Signs in by a link. */
export const byLink = (code: string): Promise<Me> => call('POST', '/v1/login/link', { code });

/** Signs in with the operator's token, which gets a link. */
export async function byToken(token: string): Promise<void> {
  const { url } = await call<{ url: string }>('POST', '/v1/login_links', {}, { token: token.trim() });
  await byLink(decodeURIComponent(new URL(url).hash.replace('#login=', '')));
}

/** Fails if the invitation does not work. */
export const checkInvitation = (invitation: string): Promise<void> => call('POST', '/v1/login/invitation', { invitation });

/** Signs in with a wallet; an invitation makes its owner a member. */
export async function byWallet(wallet: Wallet, invitation?: string): Promise<void> {
  const address = await wallet.address();
  const { message } = await call<{ message: string }>('POST', '/v1/login/nonce', { address, chain_id: (await wallet.chain?.()) ?? 1 });
  const signature = await wallet.sign(message, address);
  await call('POST', '/v1/login/verify', { message, signature, ...(invitation && { invitation }) });
}

/** Calls `found` with the wallets of this browser, until `off`. */
export function wallets(found: (all: Wallet[]) => void, off: AbortSignal): void {
  let all: Wallet[] = [];
  const add = (w: Wallet): void => {
    all = [...all, w];
    found(all);
  };
  discover(add, off);
  const only = injected();
  if (all.length === 0 && only) found([only]);
}

export async function signOut(): Promise<void> {
  await call('POST', '/v1/logout').catch(() => undefined); // the cookie also ends by itself
}
