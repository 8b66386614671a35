// What an edge's page knows about signing in by email, and what the origin's page has told it in the fragment.
// email.ts has the steps, and is loaded on demand.

/** The origin's answer: a login, none, or only the wish to sign in, as in the link to a purchase's video. */
export type EmailAnswer = { message: string; signature: string } | 'none' | 'wanted';

const accountKey = 'streamgate:email-account';
/** Set when a viewer leaves for the checkout, where they may get an account that this page does not know of. */
const checkoutKey = 'streamgate:checkout';
export const requestKey = 'streamgate:email-request';

/** The wallet of the email account that last signed in here; empty after a sign-out or another login. */
export function emailAccount(): string {
  try {
    return localStorage.getItem(accountKey) ?? '';
  } catch {
    return '';
  }
}

export function noteEmailAccount(wallet: string): void {
  try {
    if (wallet) localStorage.setItem(accountKey, wallet);
    else localStorage.removeItem(accountKey);
  } catch {
    // The next visit takes a press.
  }
}

export function noteCheckoutVisit(): void {
  try {
    localStorage.setItem(checkoutKey, '');
  } catch {
    // Signing in takes a press.
  }
}

/** Whether the viewer has gone to the checkout since the last call. */
export function takeCheckoutVisit(): boolean {
  try {
    const hasBeenThere = localStorage.getItem(checkoutKey) !== null;
    localStorage.removeItem(checkoutKey);
    return hasBeenThere;
  } catch {
    return false;
  }
}

function readAnswer(): EmailAnswer | undefined {
  const isWanted = location.hash === '#email';
  if (!isWanted && !location.hash.startsWith('#email_state=')) return undefined;

  const told = new URLSearchParams(location.hash.slice(1));
  let asked: { state?: string; hash?: string } = {};
  try {
    if (!isWanted) asked = JSON.parse(sessionStorage.getItem(requestKey) ?? '{}');
    sessionStorage.removeItem(requestKey);
  } catch {
    // No answer can match.
  }
  history.replaceState(history.state, '', location.pathname + location.search + (asked.hash ?? ''));
  if (isWanted) return 'wanted';

  // Without the state, anybody could send a link that signs its reader in to their account.
  const message = told.get('message');
  const isOurs = asked.state === told.get('email_state');
  return isOurs && message ? { message, signature: told.get('signature') ?? '' } : 'none';
}

// It is read before all else, which must see the fragment that the page had. The fragments of other sites are their own.
let answer = new URL(import.meta.url).origin === location.origin ? readAnswer() : undefined;

/** Returns it once. */
export function takeEmailAnswer(): EmailAnswer | undefined {
  const taken = answer;
  answer = undefined;
  return taken;
}
