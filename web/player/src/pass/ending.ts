// The end of a pass, in words.
import { spoken, t } from '../lang';

/** The longest validity, in seconds. The rule for passes that expire refuses those that do not, so this stands for ever. */
export const century = 100 * 365 * 86_400;

/** With the time, because a date alone does not say whether that day still counts. */
export const dateOf = (iso: string): string =>
  new Date(iso).toLocaleString(spoken(), { dateStyle: 'long', timeStyle: 'short' });

/** Without a full stop, for a heading. */
export const endedText = (iso: string): string => t('Your membership ended on {date}', { date: dateOf(iso) });

/** The way to continue if nothing is offered. */
export const renewalText = (): string => t('To continue, ask whoever gave you the pass to renew it.');
