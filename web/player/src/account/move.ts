// Moving a pass from the account to the customer's own wallet.
import { addressForm, type Chosen, hasTyped } from '../claim/destination';
import { fold, note, view } from '../claim/view';
import { t } from '../lang';
import { dayOf } from '../pass/price';
import { make } from '../ui/dom';
import { type Account, call, fieldOf } from './api';
import { prove } from './code';

/** Runs what a button does, and shows the account as it is then. The step returns what to say about it. */
export type Act = (step: () => Promise<string | undefined>) => void;

/** Makes a request that moves a pass, and first asks for a code if the origin wants a new one. */
export async function withNewCode(account: Account, verb: string, body: object): Promise<string | undefined> {
  try {
    await call(verb, body);
  } catch (e) {
    if (fieldOf(e) !== '/code') throw e;
    if ((await prove({ email: account.email, next: '/account', confirms: true })) !== 'code') return undefined;
    await call(verb, body);
  }
  return t('Your pass is on its way');
}

export function moveFold(account: Account, act: Act): HTMLElement[] {
  const movable = (account.passes ?? []).filter((p) => p.state === 'claimed' && p.link_secret && !p.no_resale);
  if (movable.length === 0) return [];

  const about = note(
    t('This site keeps the key of your account. After a move, you sign in with your own wallet instead.'),
  );
  const title = t('Move a pass to a wallet');
  if (Date.parse(account.moves_from) > Date.now()) {
    const wait = t('To protect your passes, this device can move them from {date}, a week after it signed in.', {
      date: dayOf(account.moves_from),
    });
    return [fold(title, false, about, note(wait))];
  }

  const which = make('select', { id: 'which' }, ...movable.map((p) => make('option', {}, p.pass_name)));
  const move: Chosen = (address) => {
    const pass = movable[which.selectedIndex];
    act(async () =>
      withNewCode(account, 'move', { contract: pass?.contract, token_id: pass?.token_id, wallet: await address() }),
    );
  };
  const choice = make('div', { class: 'choices' }, make('label', { for: 'which' }, t('Pass')), which);
  return [fold(title, view.problem !== '' && hasTyped(), about, choice, addressForm(t('Move the pass'), move))];
}
