// Why a checkout has not begun.
import { type AccountPass, explain as explainForAccount, fieldOf } from '../account/api';
import { Problem } from '../api/api';
import { words } from '../api/errors';
import { t } from '../lang';
import { together } from '../text/words';
import { choices, note, secondary, show, toAccountPage } from './view';

export function explain(e: unknown): string {
  if (!(e instanceof Problem)) return words(e);
  if (e.status === 401) return explainForAccount(e);
  const byField: Record<string, string> = {
    '/wallet': t('This is not a wallet’s address. Copy it again.'),
    '/sale': t('This sale has ended.'),
    '/supply': t('The passes are sold out.'),
    '/pass': t('You already have this pass. Go back to the video, and sign in.'),
    '/membership': t('You are already a member. If a payment has failed, update your card.'),
    '/replaces': t('Your plan cannot be changed to this one now.'),
  };
  const other =
    e.status === 429
      ? t('There were too many attempts. Try again later.')
      : t('This pass cannot be bought right now. Try again later.');
  return together(byField[fieldOf(e)] ?? other, t('Nothing was charged.'));
}

export function showInAccount(pass: AccountPass | undefined): void {
  const [first] = pass?.videos ?? [];
  const watch = first ? [{ label: 'Watch', action: 'watch', href: `${first.url}#email`, run: () => undefined }] : [];
  const text = t('Nothing was charged, and this device is signed in.');
  show('in', t('You already have this pass.'), note(text), choices([...watch, toAccountPage]));
}

/** That order may have been a gift, or a stranger's who typed this address at Stripe. */
export function showOrderedBefore(buyAnother: () => void): void {
  const text = t('It was ordered with this address before. Nothing was charged. Your account shows where it is.');
  const another = { label: t('Buy a second pass'), action: 'another', run: buyAnother };
  show('in', t('You already have this pass.'), note(text), choices([toAccountPage]), secondary([another]));
}
