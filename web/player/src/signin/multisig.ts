// The login of a contract account, such as a Safe. Its owners sign one after the other or
// approve the message on chain, which can take a day. The message is kept in localStorage, so
// the login also completes after a reload.
import { needsNewMessage } from '../api/errors';
import { spoken, t } from '../lang';
import type { Api, Challenge } from '../api/api';
import type { Choice } from '../ui/screen';
import { short } from '../text/short';
import type { ContractAccount, Wallet } from './wallets';

/** A pending login. The claim is known to this browser only, the message is not secret. */
export interface Pending extends Challenge {
  address: string;
  needs: number; // signatures
}

const key = 'streamgate:owners';
/** How often the edge is asked whether the account has signed on chain. */
export const lookEvery = 15_000; // ms

/** The pending login, unless there is none or it has expired. */
export function pending(now = Date.now()): Pending | undefined {
  try {
    const p = JSON.parse(localStorage.getItem(key) ?? 'null') as Pending | null;
    if (p && Date.parse(p.expires_at) > now) return p;
  } catch {
    // No storage, or invalid data in it: no login is pending.
  }
  return undefined;
}

/** Drops the pending login. Signatures collected for it become useless. */
export function drop(): void {
  try {
    localStorage.removeItem(key);
  } catch {
    // no storage
  }
}

/** Requests a message for the account and stores it. */
export async function begin(api: Api, account: ContractAccount): Promise<Pending> {
  const p = { ...(await api.challenge(account.address, account.chain, true)), address: account.address, needs: account.needs };
  try {
    localStorage.setItem(key, JSON.stringify(p));
  } catch {
    // Without storage the login does not survive a reload.
  }
  return p;
}

/**
 * Waits until the account has signed and the edge accepts the login. The wallet, if given,
 * returns the signature once the owners have signed. The edge detects an on-chain approval by
 * itself. Throws when the login expires or `stop` aborts. `tell` receives errors on the way.
 */
export async function collect(api: Api, p: Pending, wallet: Wallet | undefined, stop: AbortSignal, tell: (e: unknown) => void): Promise<void> {
  const kept = pending() !== undefined;
  let asked = wallet?.sign(p.message).then(
    (signature) => ({ signature }),
    (e: unknown) => {
      tell(e);
      return { signature: '0x' }; // an on-chain approval is still possible
    },
  );
  for (let pause = wallet ? lookEvery : 0; ; pause = lookEvery) {
    const silent = wait(pause, stop);
    const got = await (asked ? Promise.race([asked, silent]) : silent);
    stop.throwIfAborted();
    if (Date.parse(p.expires_at) <= Date.now()) throw new Error(t('The time to sign this login has run out. Sign in again.'));
    if (kept && !pending()) return; // another tab has signed in or cancelled
    if (got) asked = undefined; // it settles once
    try {
      await api.verify(p, got?.signature ?? '0x');
      drop();
      return;
    } catch (e) {
      // Without a signature, a refusal only means that there is no on-chain approval yet.
      if ((got && got.signature !== '0x') || needsNewMessage(e)) tell(e);
    }
  }
}

function wait(ms: number, stop: AbortSignal): Promise<void> {
  return new Promise((done) => {
    const end = (): void => {
      clearTimeout(timer);
      stop.removeEventListener('abort', end);
      done();
    };
    const timer = setTimeout(end, ms);
    stop.addEventListener('abort', end);
  });
}

/** The viewer's options while waiting: ask a wallet again for the same message, or sign in another way. */
export function choices(wallets: Wallet[], ask: (w: Wallet) => void, other: () => void): Choice[] {
  return [
    // A wallet that collects signatures keeps those it has.
    ...wallets.filter((w) => w.contract).map((w) => ({ label: t('Ask {account} again', { account: w.name }), action: `owners:${w.id}`, icon: w.icon, run: () => void w.address().then(() => ask(w), () => undefined) })),
    {
      label: 'Sign in another way',
      action: 'owners-drop',
      run: () => {
        drop();
        other();
      },
    },
  ];
}

/** Explains who must sign, and until when. */
export function explain(p: Pending): string {
  const until = new Date(p.expires_at).toLocaleString(spoken(), { weekday: 'long', hour: '2-digit', minute: '2-digit' });
  const who = short(p.address);
  return t('{n} owners of {who} must sign the message that your wallet shows, or approve it on chain, until {until}. You can close this page and come back: the video starts as soon as they have signed.', { n: p.needs, who, until });
}
