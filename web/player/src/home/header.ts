// The header of the home page and of a series' page: who is signed in, and the ways in and out.
import { t } from '../lang';
import { notedAccount } from '../passkey/known';
import { emailAccount } from '../signin/emailstate';
import { stillSignedIn } from '../signin/signout';
import { short } from '../text/short';
import { el, make } from '../ui/dom';

interface Site {
  accountPage: string | undefined;
  offersSignIn: boolean;
}

/** `wallet` is empty if nobody is signed in. */
export function showAccount(wallet: string, { accountPage, offersSignIn }: Site): void {
  const is = (account: string): boolean => !!wallet && account.toLowerCase() === wallet.toLowerCase();
  if (accountPage && is(emailAccount())) el('who').replaceChildren(make('a', { href: accountPage }, t('Your account')));
  else el('who').textContent = is(notedAccount()) ? t('Signed in') : wallet && short(wallet);

  el('sign-out').hidden = !wallet;
  el('sign-in').hidden = !!wallet || !offersSignIn;
}

/** Has the button for signing out call `signOut`, and says so below the header if that fails. */
export function onSignOut(signOut: () => Promise<void>): void {
  const failure = make('p', { role: 'alert', class: 'sign-out-failed' });
  el('sign-out').addEventListener('click', () => {
    failure.remove();
    signOut().catch(() => {
      failure.textContent = stillSignedIn();
      el('sign-out').closest('header')?.after(failure);
    });
  });
}
