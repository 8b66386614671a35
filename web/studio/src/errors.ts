import { WalletError } from '../../player/src/signin/walleterror';
import { isAboutOldFile, isConflict, Problem } from './api';
import { t } from './lang';

/** The message that a creator sees for an error. */
export function words(e: unknown): string {
  if (e instanceof DOMException && e.name === 'TimeoutError') return t('The studio took too long to answer. Try again.');
  if (e instanceof TypeError) return t('The studio does not answer. Check your connection.');
  if (e instanceof Problem && e.status === 403 && e.kind === 'forbidden') return t('Your role does not allow this. An owner of the studio can change it.');
  if (isAboutOldFile(e)) return t('Nothing was changed, because the video was trimmed or replaced elsewhere. The page now shows its new file.');
  if (isConflict(e)) return t('Nothing was changed, because this was edited elsewhere. The page now shows what is stored: check it, and try again.');
  if (e instanceof WalletError && e.why === 'declined') return t('You declined in your wallet.');
  const message = e instanceof Error ? e.message : String(e);
  return message ? sentence(message) : t('Something unexpected happened.');
}

/** Messages of the server begin with a small letter and have no full stop. */
export function sentence(s: string): string {
  const text = (s[0] ?? '').toUpperCase() + s.slice(1);
  return /[.!?]$/.test(text) ? text : `${text}.`;
}
