// The end of a pass, in words.
import { spoken, t } from '../lang';

/** How long before its end a pass is announced as ending. */
const warnFor = 7 * 86_400_000; // ms

/** With the time, because a date alone does not say whether that day still counts. */
export const dateOf = (iso: string): string =>
  new Date(iso).toLocaleString(spoken(), { dateStyle: 'long', timeStyle: 'short' });

export const endsSoon = (iso: string, now = Date.now()): boolean => Date.parse(iso) - now < warnFor;

/** What a member reads while the pass is valid. */
export const validText = (iso: string): string =>
  endsSoon(iso)
    ? t('Your access ends soon, on {date}.', { date: dateOf(iso) })
    : t('Valid until {date}.', { date: dateOf(iso) });

/** Without a full stop, for a heading. */
export const endedText = (iso: string): string => t('Your membership ended on {date}', { date: dateOf(iso) });

/** The way to continue if nothing is offered. */
export const renewalText = (): string => t('To continue, ask whoever gave you the pass to renew it.');
