import { otherVideo, Problem } from './api';
import { isOutdated, outdatedText } from '../browser/outdated';
import { spoken, t } from '../lang';
import { WalletError } from '../signin/walleterror';

/** Whether the server is out of reach or out of service, so that the same request may work later. */
export const isTemporary = (e: unknown): boolean =>
  e instanceof Problem ? e.status >= 502 : e instanceof TypeError || e instanceof DOMException;

/** Whether a login's message cannot be used now, but a new one could. */
export const needsNewMessage = (e: unknown): boolean =>
  e instanceof Problem && e.status !== 400 && (e.refusal as { field?: string } | undefined)?.field === '/message';

/** The message that a viewer sees for an error. */
export function words(e: unknown): string {
  if (e instanceof DOMException && e.name === 'TimeoutError') return t('The server took too long to answer.');
  if (e instanceof TypeError) return isOutdated() ? t(outdatedText) : t('The server cannot be reached.');
  if (e instanceof WalletError && e.why === 'declined') return t('You declined in your wallet.');
  if (needsNewMessage(e)) return t('Signing in was interrupted. Please start again.');
  if (e instanceof Problem && e.kind === 'chain-stale') return t('The server cannot reach the blockchain right now.');
  // The server explains an outage in the terms of operators.
  if (e instanceof Problem && isTemporary(e)) return t('The server is unavailable at the moment.');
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
    case otherVideo:
      return t('This site opened another video than the one on this page.');
    case 'too-many':
      return t('The server is busy. The player tries again by itself.');
  }
  return '';
}
