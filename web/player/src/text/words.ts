// How sentences are put together.
import { spoken } from '../lang';

/** Ends a server message with a full stop. */
export function sentence(s: string): string {
  return s === '' || /[.!?]$/.test(s) ? s : `${s}.`;
}

/** The words of the server, which are English, or ours for any other language. */
export const said = (english: string, ours: string): string => (spoken() === 'en' && english ? sentence(english) : ours);

/** Puts sentences one after the other, as the language does. */
export const together = (...all: string[]): string => all.filter(Boolean).join(['zh', 'ja'].includes(spoken()) ? '' : ' ');
