// What this browser knows about the viewer's passkey. It is public, and only saves a prompt.
import type { Key } from './signature';

const stored = 'streamgate:passkey';

/** The passkey that was last used at this host. */
export function known(): { domain: string; key: Key; account: string } | undefined {
  try {
    return JSON.parse(localStorage.getItem(stored) ?? '');
  } catch {
    return undefined;
  }
}

export function remember(domain: string, key: Key, account: string): void {
  try {
    localStorage.setItem(stored, JSON.stringify({ domain, key, account }));
  } catch {
    // The next sign-in takes another prompt.
  }
}

const storedAccount = 'streamgate:passkey-account';
let signedIn = '';

/** Remembers that this account is a passkey's, until the tab closes. Frames and other sites cannot use known(). */
export function noteAccount(account: string): void {
  signedIn = account;
  try {
    sessionStorage.setItem(storedAccount, account);
  } catch {
    // After a reload, the page takes the account for a wallet's.
  }
}

/** The account of the passkey that last signed in here, or ''. */
export function notedAccount(): string {
  try {
    return signedIn || (sessionStorage.getItem(storedAccount) ?? known()?.account ?? '');
  } catch {
    return '';
  }
}

/** The key that the page of a claim link has put into the address. */
export const linked = (): Key | undefined => /^#passkey=(0x[\da-f]{128})$/.exec(location.hash)?.[1] as Key | undefined;

/** Whether a page can use the passkeys of a domain. An insecure page cannot tell, but may open a window that can. */
export const worksAt = (page: string, domain: string): boolean =>
  ('PublicKeyCredential' in window || !isSecureContext) && `.${new URL(page).hostname}`.endsWith(`.${domain}`);
