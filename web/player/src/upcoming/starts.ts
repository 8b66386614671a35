// When an announced video starts, in words, and when to ask the edge about it.
import { clock } from '../text/clock';
import { locale, spoken, t } from '../lang';

/** The fields of an announced video. It has no `publish_at` if that time has passed and it is not ready. */
export interface Upcoming {
  upcoming?: boolean;
  publish_at?: string;
}

/** Such as "Starts on 28 December, 18:00", in the viewer's time zone. */
export function startsText({ publish_at }: Upcoming, now = Date.now()): string {
  if (!publish_at) return t('Starts soon');
  const at = new Date(publish_at);
  const day = at.toLocaleDateString(locale(), {
    day: 'numeric',
    month: 'long',
    ...(at.getFullYear() !== new Date(now).getFullYear() && { year: 'numeric' }),
  });
  return t('Starts on {day}, {time}', { day, time: at.toLocaleTimeString(locale(), { timeStyle: 'short' }) });
}

/** The name of the viewer's time zone at a time. */
export const zoneAt = (iso: string): string =>
  new Intl.DateTimeFormat(locale(), { timeZoneName: 'long' })
    .formatToParts(new Date(iso))
    .find((p) => p.type === 'timeZoneName')?.value ?? '';

/** Such as "2 days 3:04:05". */
export function countdownText(ms: number): string {
  const seconds = Math.ceil(ms / 1000);
  const days = Math.floor(seconds / 86_400);
  return days > 0
    ? `${days.toLocaleString(spoken(), { style: 'unit', unit: 'day', unitDisplay: 'long' })} ${clock(seconds % 86_400)}`
    : clock(seconds);
}

const spread = 4_000; // ms after the start within which a waiting crowd asks
export const lookEvery = 30_000; // ms, and up to as much again: the creator may move the time or publish early

/**
 * The ms until the next question to the edge. `left` are the ms until the start, and `misses` counts the questions that
 * failed or came after it.
 */
export function nextLook(left: number, misses: number, random = Math.random()): number {
  const pause = Math.min(lookEvery / 2, 500 * 2 ** misses) * (1 + random);
  if (left <= 0) return pause;
  return left < 2 * lookEvery ? left + random * spread : lookEvery * (1 + random);
}
