// What a pass that has not ended says about its end. Embedded players leave that out.
import { t } from '../lang';
import { century, dateOf } from './ending';

/** How long before its end a pass is announced as ending. */
const warnFor = 7 * 86_400_000; // ms

/** Whether a pass with this end was given for a century. */
export const neverEnds = (iso: string): boolean => Date.parse(iso) - Date.now() > (century / 2) * 1000;

export const endsSoon = (iso: string, now = Date.now()): boolean => Date.parse(iso) - now < warnFor;

/** What a member reads while the pass is valid. */
export const validText = (iso: string): string =>
  endsSoon(iso)
    ? t('Your access ends soon, on {date}.', { date: dateOf(iso) })
    : t('Valid until {date}.', { date: dateOf(iso) });
