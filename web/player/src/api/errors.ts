import { Problem } from './api';
import { isOutdated, outdatedText } from '../browser/outdated';
import { spoken, t } from '../lang';
import { WalletError } from '../signin/walleterror';

/** The message that a viewer sees for an error. */
export function words(e: unknown): string {
  if (e instanceof DOMException && e.name === 'TimeoutError') return t('The server took too long to answer.');
  if (e instanceof TypeError) return isOutdated() ? t(outdatedText) : t('The server cannot be reached.');
  if (e instanceof WalletError && e.why === 'declined') return t('You declined in your wallet.');
  const ours = e instanceof Problem && spoken() !== 'en' && refusal(e.kind);
  if (ours) return ours;
  const message = typeof e === 'object' && e && 'message' in e ? e.message : e;
  if (typeof message === 'string' && message) return message;
  return e instanceof Problem ? t('The server answered {status}.', { status: String(e.status) }) : t('Something unexpected happened.');
}

/** A refusal of the server in the viewer's language, by its type. Rare ones stay in English. */
function refusal(kind: string): string {
  switch (kind) {
    case 'not-found':
      return t('This video does not exist.');
    case 'too-many':
    case 'unavailable':
      return t('The server is busy. The player tries again by itself.');
    case 'chain-stale':
      return t('The server cannot reach the blockchain right now. The video continues by itself.');
  }
  return '';
}
