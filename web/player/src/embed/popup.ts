// Signing in for a frame. Wallets do not work in frames of other sites, and neither does the edge's
// cookie. So a window of the edge signs the viewer in and hands the frame a code that works once,
// with a secret that stays in the frame.
import type { Api } from '../api/api';
import { t } from '../lang';
import { noteAccount, notedAccount } from '../passkey/known';
import { emailAccount, noteEmailAccount } from '../signin/emailstate';

const closeAfter = 3_000; // ms, if the frame is gone
const closedEvery = 500; // ms between two looks whether the window was closed

/** The frame's side. Make it before the press that opens the window, because browsers only allow windows during a press. */
export class SignInWindow {
  private readonly secret = text(crypto.getRandomValues(new Uint8Array(32)));
  private challenge = '';

  constructor(private readonly url: string) {
    void crypto.subtle.digest('SHA-256', new TextEncoder().encode(this.secret)).then((sum) => (this.challenge = text(new Uint8Array(sum))));
  }

  /** Opens the window and signs in, with another account than `insteadOf`. */
  async signIn(api: Api, insteadOf = ''): Promise<void> {
    const fragment = insteadOf ? `${this.challenge},${insteadOf}` : this.challenge;
    const opened = window.open(`${this.url}#${fragment}`, '_blank', 'popup,width=480,height=720');
    if (!opened) throw new Error(t('The browser did not open a window. Allow windows for this page, or watch the video on its own page.'));
    await api.useCode(await codeFrom(opened), this.secret);
  }
}

/** Waits for the code. Only the window itself can send it, and only from this edge. */
function codeFrom(opened: Window): Promise<string> {
  return new Promise((done, fail) => {
    const end = new AbortController();
    const look = setInterval(() => {
      if (!opened.closed) return;
      end.abort();
      fail(new Error(t('The window was closed before you had signed in.')));
    }, closedEvery);
    end.signal.addEventListener('abort', () => clearInterval(look));
    window.addEventListener(
      'message',
      (e) => {
        const { streamgate: code, passkey, email } = (e.data ?? {}) as Record<string, unknown>;
        if (e.source !== opened || e.origin !== location.origin || typeof code !== 'string') return;
        if (typeof passkey === 'string') noteAccount(passkey);
        noteEmailAccount(typeof email === 'string' ? email : '');
        end.abort();
        opened.close();
        done(code);
      },
      { signal: end.signal },
    );
  });
}

/** The window's side: sends the code to the frame that opened it, and to no other origin. */
export async function handOver(api: Api, challenge: string, otherwise: string): Promise<void> {
  const { opener } = window as { opener: Window | null };
  if (!opener || !challenge) {
    location.replace(otherwise); // opened by hand, or cut off from its page
    return;
  }
  const { code } = await api.makeCode(challenge);
  const passkey = notedAccount();
  const email = emailAccount();
  opener.postMessage({ streamgate: code, ...(passkey && { passkey }), ...(email && { email }) }, location.origin);
  // The frame closes the window. A message from a window that has closed would have no source.
  setTimeout(() => window.close(), closeAfter);
}

/** Bytes in base64url. */
function text(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes)).replace(/[+/=]/g, (c) => ({ '+': '-', '/': '_' })[c] ?? '');
}
