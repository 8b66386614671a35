// Signing in: by a link that works once, with a wallet, or with the operator's token.
import { discover, injected, type Wallet } from '../../../player/src/signin/wallets';
import { call } from '../api';
import type { Me } from '../types';

const kept = 'streamgate-invitation';

/** Runs `use` with this tab's storage, which the browser may have blocked. */
function inTab<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

/** The code in the address, if it has one: #login=CODE or #invitation=CODE. */
export const codeInAddress = (): RegExpExecArray | null => /^#(login|invitation)=([^&]+)/.exec(location.hash);

/** Takes the code out of the address bar. This tab keeps an invitation over a reload, until `forgetInvitation`. */
export function takeCode(): { login?: string; invitation?: string } {
  const [, kind, text = ''] = codeInAddress() ?? [];
  if (!kind) {
    const invitation = inTab((s) => s.getItem(kept));
    return invitation ? { invitation } : {};
  }
  history.replaceState(null, '', location.pathname);
  const code = decodeURIComponent(text);
  inTab((s) => (kind === 'invitation' ? s.setItem(kept, code) : s.removeItem(kept)));
  return { [kind]: code };
}

export const forgetInvitation = (): void => inTab((s) => s.removeItem(kept));

/** The link that an invitation came in. */
export const invitationLink = (invitation: string, studio = location.origin): string => `${studio}/#invitation=${encodeURIComponent(invitation)}`;

/** Who is signed in, if anybody. */
export const whoami = (): Promise<Me | undefined> => call('GET', '/v1/login/current');

/** Signs in by a link. */
export const byLink = (code: string): Promise<Me> => call('POST', '/v1/login/link', { code });

/** Signs in with the operator's token, which gets a link. */
export async function byToken(token: string): Promise<void> {
  const { url } = await call<{ url: string }>('POST', '/v1/login_links', {}, { token: token.trim() });
  await byLink(decodeURIComponent(new URL(url).hash.replace('#login=', '')));
}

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

/** Rejects if the session goes on. */
export async function signOut(): Promise<void> {
  await call('POST', '/v1/logout');
}
