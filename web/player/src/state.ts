// The state of the page: one value, changed by events, with listeners.
// Pure: no DOM, no network.
import type { Receipt, Refusal, SessionInfo, Transfer } from './api/api';
import type { WalletErrorReason } from './signin/walleterror';

export type Phase =
  | 'loading'
  | 'signed-out'
  | 'opening'
  | 'asking' // the viewer must answer in the wallet's window
  | 'unsigned' // the wallet did not sign; `unsigned` says why
  | 'pairing' // showing a code for the wallet on a phone
  | 'signing' // waiting for the owners of a contract account
  | 'unanswered' // no answer to the session request yet: wait or sign in
  | 'active'
  | 'suspended' // the edge cannot confirm the chain: wait
  | 'revoked' // the right was lost: stop until it returns
  | 'denied' // the wallet does not satisfy the gate
  | 'claiming' // a pass is on its way
  | 'full' // all seats of the token are taken: wait
  | 'expired' // opening a new session
  | 'closed'
  | 'lost' // no event from the edge
  | 'failed';

/** What the page can offer to a viewer who must sign in. */
export type Ways =
  | 'wallets' // in this browser
  | 'apps' // on a phone: wallet apps that open the video
  | 'window' // of the edge, for a frame on another site
  | 'link' // the same as wallets, for the viewer's account at the site around the player
  | 'passkey' // the viewer is known to have one
  | 'passkey-failed' // the browser gave none
  | 'email' // an email account, or the others
  | 'either' // a passkey or a wallet: nothing is known about the viewer
  | 'free' // a free pass, on a new passkey
  | 'buy' // a wallet to buy a pass with, in a browser that has none
  | 'elsewhere' // another browser, because this one has no passkeys
  | 'none';

export interface Unsigned {
  why: WalletErrorReason | 'same-account' | 'other-account';
  wallet: string; // its name
  detail?: string; // the wallet's own words
  asked?: string; // the account that should have signed
  signed?: string; // the account that did
}

export interface Page {
  phase: Phase;
  ways: Ways;
  wallet: string; // the wallet or the app that is asked
  unsigned: Unsigned | undefined;
  reason: string;
  detail: string;
  satisfy: string;
  node: string;
  block: number;
  receipt: Receipt | undefined;
  refusal: Refusal | undefined; // by the gate
  transfer: Transfer | undefined; // that took the right
  endsAt: string; // when the right expires, or has expired
  cause: string; // why no pass could be claimed or bought, in the wallet's own words
  waits: boolean; // the page has a session, whose events will tell of the video's start
  retries?: boolean; // after a failure, the page tries again by itself
}

/** Reason of a session without a seat. */
export const seatsTaken = 'seats-taken';
/** Reason when the creator no longer allows the site that shows the video. */
export const offSite = 'site-not-allowed';
/** Reason when the wallet does not pass a new gate. */
export const gateChanged = 'gate-changed';
/** Reason when a public video became gated and the viewer has no login. */
export const signIn = 'sign-in';

/** Detail of a session that was closed because its video was unpublished or deleted. */
export const removed = 'the video was removed';

/** Reason when no pass could be claimed or bought. The detail says why. */
export const notClaimed = 'not-claimed';

/** Reason while a viewer whom the gate admits waits for an announced video. */
export const upcoming = 'upcoming';

export const blank: Page = { phase: 'loading', ways: 'wallets', wallet: '', unsigned: undefined, reason: '', detail: '', satisfy: '', node: '', block: 0, receipt: undefined, refusal: undefined, transfer: undefined, endsAt: '', cause: '', waits: false };

export type Event =
  | { type: 'signed-out'; detail?: string } // the detail says why a passkey did not sign
  | { type: 'opening' }
  | { type: 'upcoming' }
  | { type: 'ways'; ways: Ways }
  | { type: 'app'; wallet: string } // the viewer has opened a wallet app
  | { type: 'asking'; wallet: string }
  | { type: 'unsigned'; unsigned: Unsigned }
  | { type: 'pairing' }
  | { type: 'signing'; detail: string }
  | { type: 'unanswered' } // the session request takes longer than usual
  | { type: 'session'; info: SessionInfo }
  | { type: 'ping'; block: number }
  | { type: 'silent' } // no event from the edge for too long
  | { type: 'denied'; detail: string; satisfy: string; receipt: Receipt | undefined; refusal?: Refusal | undefined }
  | { type: 'refusal'; refusal: Refusal } // a newer one, which leaves the message as it is
  | { type: 'claiming'; wallet: string; detail?: string } // `wallet` must still be asked
  | { type: 'not-claimed'; detail: string; cause?: string }
  | { type: 'full'; detail: string; satisfy: string; receipt: Receipt | undefined }
  | { type: 'removed' } // the video was there when the page loaded
  | { type: 'failed'; detail: string; retries?: boolean };

function phaseOf(info: SessionInfo): Phase {
  if (info.state === 'revoked' && info.reason === seatsTaken) return 'full';
  if (info.state === 'revoked' && info.reason === signIn) return 'signed-out';
  return info.state;
}

function withSession(p: Page, info: SessionInfo): Page {
  const waits = !!info.upcoming && info.state !== 'closed' && info.state !== 'expired';
  // Before the start, a suspension stops nothing and ends by itself.
  if (waits && info.state !== 'revoked') return { ...blank, reason: upcoming, waits };
  return {
    ...blank,
    phase: phaseOf(info),
    reason: info.reason ?? '',
    detail: info.detail ?? '',
    node: info.node,
    block: Math.max(p.block, info.block_number),
    receipt: info.receipt ?? p.receipt,
    transfer: info.transfer,
    endsAt: info.right_ends_at ?? '',
    waits,
  };
}

/** The page after an event. */
export function reduce(p: Page, e: Event): Page {
  switch (e.type) {
    case 'signed-out':
      return { ...blank, phase: 'signed-out', detail: e.detail ?? '' };
    case 'opening':
      return { ...blank, phase: 'opening', node: p.node, block: p.block };
    case 'upcoming':
      return { ...blank, reason: upcoming };
    case 'ways':
      return e.ways === p.ways && !p.wallet ? p : { ...p, ways: e.ways, wallet: '' };
    case 'app':
      return { ...p, wallet: e.wallet };
    case 'asking':
      return { ...blank, phase: 'asking', wallet: e.wallet };
    case 'unsigned':
      return { ...blank, phase: 'unsigned', unsigned: e.unsigned };
    case 'pairing':
      return { ...blank, phase: 'pairing' };
    case 'signing':
      return { ...blank, phase: 'signing', detail: e.detail };
    case 'unanswered':
      return p.phase === 'loading' || p.phase === 'opening' ? { ...p, phase: 'unanswered' } : p;
    case 'ping':
      return e.block > p.block ? { ...p, block: e.block } : p;
    case 'silent':
      // Silence only hides a playing video; it does not change an ended session.
      return p.phase === 'active' || p.phase === 'suspended' ? { ...p, phase: 'lost', reason: 'no-contact', detail: '' } : p;
    case 'denied':
      return { ...p, phase: 'denied', reason: 'denied', detail: e.detail, satisfy: e.satisfy, receipt: e.receipt, refusal: e.refusal, transfer: undefined, cause: '' };
    case 'refusal':
      return p.phase === 'denied' || p.phase === 'claiming' ? { ...p, refusal: e.refusal } : p;
    case 'claiming':
      return p.phase === 'denied' || p.phase === 'claiming' ? { ...p, phase: 'claiming', wallet: e.wallet, detail: e.detail ?? '' } : p;
    case 'not-claimed':
      return { ...p, phase: 'denied', wallet: '', reason: notClaimed, detail: e.detail, satisfy: '', cause: e.cause ?? '' };
    case 'full':
      return { ...p, phase: 'full', reason: seatsTaken, detail: e.detail, satisfy: e.satisfy, receipt: e.receipt };
    case 'removed':
      return { ...blank, phase: 'closed', reason: 'closed', detail: removed };
    case 'failed':
      return { ...p, phase: 'failed', reason: 'failed', detail: e.detail, retries: !!e.retries };
    case 'session':
      return withSession(p, e.info);
  }
}

/** Holds the state and notifies listeners of changes. */
export class Store {
  private page = blank;
  private listeners: ((now: Page, before: Page) => void)[] = [];

  get now(): Page {
    return this.page;
  }

  listen(fn: (now: Page, before: Page) => void): void {
    this.listeners.push(fn);
  }

  send(e: Event): void {
    const before = this.page;
    this.page = reduce(before, e);
    if (this.page !== before) for (const fn of this.listeners) fn(this.page, before);
  }
}
