// What a buyer is told while their pass is on its way, and how often the page asks.
import { spoken, t } from '../lang';
import type { Claim } from './link';

type Waiting = Pick<Claim, 'delayed' | 'wait_seconds'>;

const [minute, hour] = [60, 3_600]; // seconds

const amount = (n: number, unit: string): string =>
  new Intl.NumberFormat(spoken(), { style: 'unit', unit, unitDisplay: 'long' }).format(n);

/** About how long it will take; empty if the origin does not know and nothing has gone wrong. */
export function waitInWords({ delayed, wait_seconds: seconds }: Waiting, now = new Date()): string {
  if (!seconds) {
    return delayed ? t('It is taking longer than usual, but it is reserved for you. Open this link again later.') : '';
  }
  if (seconds <= 10) return t('This takes a few seconds.');
  if (seconds <= 50) return t('This takes about {time}.', { time: amount(10 * Math.ceil(seconds / 10), 'second') });
  const reserved = t('It is reserved for you, even if you close this page.');
  if (seconds < hour) {
    return `${t('This takes about {time}.', { time: amount(Math.round(seconds / minute), 'minute') })} ${reserved}`;
  }
  // The next day's budget begins at midnight UTC, which is still today for viewers in the west.
  const at = new Date(Math.round((now.getTime() / 1000 + seconds) / minute) * minute * 1000);
  const days = at.toDateString() === now.toDateString() ? 0 : 1;
  const day = new Intl.RelativeTimeFormat(spoken(), { numeric: 'auto' }).format(days, 'day');
  const time = new Intl.DateTimeFormat(spoken(), { timeStyle: 'short' }).format(at);
  return `${t('It should arrive {day} at about {time}.', { day, time })} ${reserved}`;
}

/**
 * The ms until the page asks again. The origin holds each request for some seconds, and answers as soon as the pass has
 * arrived. Chance spreads out a crowd that has claimed at the same moment.
 */
export function pause({ delayed, wait_seconds }: Waiting, chance = Math.random()): number {
  const expected = wait_seconds || (delayed ? minute : 0);
  const seconds = Math.min(Math.max(expected / 4, 1), minute);
  return 1000 * seconds * (0.5 + chance);
}
