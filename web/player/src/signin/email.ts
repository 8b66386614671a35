// Signing in by email. The origin's page asks for the code, and returns a signed login.
import { t } from '../lang';
import { isOriginAway } from '../shop/outage';
import { requestKey } from './emailstate';

/** What no press has caused: `quiet` never asks for a code, and `sign-in` may. `other` asks for another address. */
export type Prompt = 'quiet' | 'sign-in' | 'other' | '';

/** Leaves this page of an edge for the account's page, which leads back to it. */
export async function goToAccount(accountPage: string, prompt: Prompt): Promise<void> {
  if (await isOriginAway()) throw new Error(t('Signing in by email is temporarily unavailable. Try again soon.'));

  const state = crypto.randomUUID();
  const isLinkOfPass = /^#(passkey=|wallet$)/.test(location.hash); // it would ask for that passkey again
  sessionStorage.setItem(requestKey, JSON.stringify({ state, hash: isLinkOfPass ? '' : location.hash }));

  const here = location.origin + location.pathname + location.search;
  const url = `${accountPage}?${new URLSearchParams({ return: here, state, ...(prompt && { prompt }) })}`;
  if (prompt === 'quiet' || prompt === 'sign-in') location.replace(url);
  else location.assign(url);
}

/** Waits for the window that signs a login for another site. */
export function loginFrom(opened: Window, accountPage: string): Promise<{ message: string; signature: string }> {
  const end = new AbortController();
  return new Promise<{ message: string; signature: string }>((done, fail) => {
    const closed = new Error(t('The window was closed before you had signed in.'));
    const look = setInterval(() => opened.closed && fail(closed), 500);
    end.signal.addEventListener('abort', () => clearInterval(look));

    const heard = ({ source, origin, data }: MessageEvent): void => {
      if (source === opened && origin === new URL(accountPage).origin && data?.emailLogin) done(data.emailLogin);
    };
    addEventListener('message', heard, { signal: end.signal });
  }).finally(() => {
    end.abort();
    opened.close();
  });
}
