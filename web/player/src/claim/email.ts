// Claims for an email account, and moves from a passkey to one.
import { toAccount } from '../account/api';
import { Buyer } from '../account/buyer';
import { t } from '../lang';
import { claimFor } from './free';
import { type Act, type Claim, secret } from './link';
import { moveTo } from './passkey';
import { fold, note, view } from './view';

export const buyer = new Buyer();

/** This page, without what newsletters and apps append to a link. */
function here(): string {
  const query = [...new URLSearchParams(location.search)].filter(([name]) => name === 'video' || name === 'sale');
  return `/claim?${new URLSearchParams(query)}#${secret()}`;
}

export function claimByEmail(c: Claim, act: Act, email: string): void {
  act(async () => {
    if (!(await buyer.signIn(email, here()))) return c;
    await buyer.confirm();
    return claimFor(c, toAccount);
  });
}

export function emailWay(c: Claim, act: Act, main: boolean): Node[] {
  const labels = { known: t('Claim the pass'), unknown: t('Continue with email') };
  const redraw = (): void => act(async () => c);
  return buyer.way(labels, (email) => claimByEmail(c, act, email), redraw, main);
}

/** Stays open between the two steps. */
let isJoining = false;

/** The code and the passkey's prompt take a press each, because a prompt must follow its press at once. */
export function accountFold(c: Claim, act: Act): HTMLElement {
  const step = (email: string): void =>
    act(async () => {
      isJoining = true;
      if (buyer.account) return moveTo(buyer.account.wallet, toAccount);
      await buyer.signIn(email, here());
      return c;
    });

  const labels = { known: t('Move the pass'), unknown: t('Email me a code') };
  return fold(
    t('Move the pass to an email account'),
    isJoining || (view.problem !== '' && !!buyer.account),
    note(t('Afterwards an emailed code signs in any device. This site then keeps the key, instead of your passkey.')),
    ...buyer.way(labels, step, () => act(async () => c), false),
  );
}
