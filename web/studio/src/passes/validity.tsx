// How long the passes of a collection last.
import type { JSX } from 'preact';
import { t } from '../lang';
import { secondsPerDay } from './pass';

const days = [1, 7, 30, 90, 365];

/** A time span in words. */
export const span = (seconds: number): string =>
  seconds < secondsPerDay
    ? t('{n} hours', { n: Math.ceil(seconds / 3600) })
    : t('{n} days', { n: Math.round(seconds / secondsPerDay) });

export function Validity({ seconds, set }: { seconds: number; set: (seconds: number) => void }): JSX.Element {
  return (
    <div class="field">
      <label for="validity">{t('How long is each pass valid?')}</label>
      <select id="validity" value={seconds} onChange={(e) => set(Number(e.currentTarget.value))}>
        <option value={0}>{t('Forever')}</option>
        {days.map((n) => (
          <option key={n} value={n * secondsPerDay}>
            {span(n * secondsPerDay)}
          </option>
        ))}
      </select>
    </div>
  );
}
