// What this browser knows about the viewer's passkey. It is public, and only saves a prompt or a choice.
import { emailAccount } from '../signin/emailstate';
import type { Key } from './signature';

export interface Passkey {
  key: Key;
  /** In base64url. Release 0.4 kept none. */
  id?: string | undefined;
  /** It cannot be synced. */
  deviceBound?: boolean | undefined;
}

/** The passkey that a prompt expects. With an id, the browser offers no other. */
export interface Hint {
  key?: Key | undefined;
  id?: string | undefined;
}

interface Known extends Passkey {
  domain: string;
  account: string;
  /** The viewer has signed in with a wallet since. */
  passedOver?: boolean;
}

const stored = 'streamgate:passkey';
let latest: Known | undefined; // for a browser that keeps nothing

/** The passkey that was last used at this host. */
export function known(): Known | undefined {
  try {
    return JSON.parse(localStorage.getItem(stored) ?? '');
  } catch {
    return latest;
  }
}

function store(passkey: Known): void {
  latest = passkey;
  try {
    localStorage.setItem(stored, JSON.stringify(passkey));
  } catch {
    // The next visit takes another prompt.
  }
}

export function remember(domain: string, passkey: Passkey, account: string): Passkey {
  store({ ...passkey, domain, account });
  return passkey;
}

/** Notes a sign-in with a wallet, so that the passkey is not the one button next time. */
export function passOver(): void {
  const passkey = known();
  if (passkey) store({ ...passkey, passedOver: true });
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

/** The account of the passkey that last signed in here, or ''. That of an email account is one too. */
export function notedAccount(): string {
  try {
    return emailAccount() || signedIn || (sessionStorage.getItem(storedAccount) ?? known()?.account ?? '');
  } catch {
    return '';
  }
}

/** The fragment with which the page of a claim link tells a video's page where the pass is. */
export const fragmentFor = (p: Passkey | undefined): string =>
  p ? `#passkey=${p.key}${p.id ? `,${p.id}` : ''}` : '#wallet';

/** The passkey that the address names. */
export function linked(): Passkey | undefined {
  const [, key, id] = /^#passkey=(0x[\da-f]{128})(?:,([\w-]+))?$/.exec(location.hash) ?? [];
  return key ? { key: key as Key, id } : undefined;
}

/** The passkey that the viewer will most likely sign in with. */
export function expected(): Passkey | undefined {
  const last = known();
  const usesWallet = last?.passedOver || location.hash === '#wallet';
  return linked() ?? (usesWallet ? undefined : last);
}

/** A hint that saves a prompt, but lets the viewer choose any passkey. */
export const anyPasskey = (): Hint => ({ key: (linked() ?? known())?.key });

/** Whether a page can use the passkeys of a domain. An insecure page cannot tell, but may open a window that can. */
export const worksAt = (page: string, domain: string): boolean =>
  ('PublicKeyCredential' in window || !isSecureContext) && `.${new URL(page).hostname}`.endsWith(`.${domain}`);
