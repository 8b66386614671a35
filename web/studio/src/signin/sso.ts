// Single sign-on: sends the browser to the provider, and hands its answer to the origin.
import { useEffect, useRef } from 'preact/hooks';
import { call, Problem } from '../api';
import { sentence, words } from '../errors';
import { t } from '../lang';
import { useLoad } from '../use';

export interface Provider {
  name: string;
  /** Wallets and passkeys are refused. */
  required: boolean;
  /** The only address of the studio to which the provider returns. */
  url: string;
}

export interface Purpose {
  /** The code of an invitation or a recovery link. */
  invitation?: string | undefined;
  /** Link the account to whoever is signed in. */
  link?: boolean;
  /** Have the provider ask for an account, even if it has a session. */
  prompt?: boolean;
}

/** What a tab remembers while it is at the provider. */
interface Trip {
  /** The page to return to. */
  hash?: string;
  /** The tab was opened only to sign in. */
  closes?: boolean;
}

const tripKey = 'streamgate-sso';
const promptKey = 'streamgate-sso-prompt';
const channel = 'streamgate-signed-in';

/** Runs `use`, which fails if the browser blocks storage. */
function unlessBlocked<T>(use: () => T): T | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}

export const getProvider = (): Promise<Provider | undefined> => call('GET', '/v1/login/sso');

/** The provider, once it has loaded and if there is one. */
export const useProvider = (): Provider | undefined => useLoad<Provider | undefined>('/v1/login/sso').data;

/** The provider's session outlasts ours. After a sign-out or a refusal, it must not choose the same account again. */
export const promptNextTime = (): void => unlessBlocked(() => localStorage.setItem(promptKey, 'yes'));

async function begin(purpose: Purpose, tab: Window, trip: Trip): Promise<string> {
  const prompt = purpose.prompt || unlessBlocked(() => localStorage.getItem(promptKey)) === 'yes';
  const { url } = await call<{ url: string }>('POST', '/v1/login/sso/begin', { ...purpose, prompt });
  unlessBlocked(() => tab.sessionStorage.setItem(tripKey, JSON.stringify(trip)));
  return url;
}

/** Leaves this page for the provider's. */
export async function goToProvider(purpose: Purpose): Promise<void> {
  location.assign(await begin(purpose, window, { hash: location.hash }));
}

/** Opens the provider in another tab, so that unsaved work stays. Call it during a press. */
export async function openProvider(purpose: Purpose): Promise<void> {
  const tab = window.open();
  if (!tab) throw new Error(t('Your browser has blocked the new tab. Allow pop-ups for this site, and try again.'));

  try {
    const url = await begin(purpose, tab, { closes: true });
    tab.opener = null;
    tab.location.replace(url);
  } catch (e) {
    tab.close();
    throw e;
  }
}

/** Calls `then` when a tab from `openProvider` has signed in. */
export function useSignInFromTab(then: () => void): void {
  const latest = useRef(then);
  latest.current = then;

  useEffect(() => {
    const tabs = new BroadcastChannel(channel);
    tabs.onmessage = () => latest.current();
    return () => tabs.close();
  }, []);
}

/**
 * If the provider has sent the browser to this page, takes its answer out of the address bar, and returns the function
 * that signs in with it.
 */
export function takeAnswer(): (() => Promise<void>) | undefined {
  if (location.pathname !== '/sso') return undefined;

  const query = new URLSearchParams(location.search);
  const trip: Trip = unlessBlocked(() => JSON.parse(sessionStorage.getItem(tripKey) ?? '{}')) ?? {};
  unlessBlocked(() => sessionStorage.removeItem(tripKey));
  history.replaceState(null, '', `/${trip.hash ?? ''}`);
  if (!query.has('state')) return undefined; // a bookmark, or a link in the provider's portal

  return async () => {
    const fields = ['state', 'code', 'error', 'error_description'].map((name) => [name, query.get(name) ?? '']);
    await call('POST', '/v1/login/sso/finish', Object.fromEntries(fields));
    unlessBlocked(() => localStorage.removeItem(promptKey));
    if (!trip.closes) return;

    new BroadcastChannel(channel).postMessage('');
    window.close();
  };
}

/** Why single sign-on failed, in words. A refusal is not about the member's role. */
export const whyRefused = (e: unknown): string => (e instanceof Problem ? sentence(e.message) : words(e));
