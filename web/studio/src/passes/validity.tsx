// How long the passes of a collection last.
import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import { century } from '../../../player/src/pass/ending';
import { t } from '../lang';
import { secondsPerDay } from './pass';

const days = [1, 7, 30, 90, 365];

/** A time span in words. */
export function span(seconds: number): string {
  if (seconds >= century) return t('100 years');
  if (seconds < secondsPerDay) return t('{n} hours', { n: Math.ceil(seconds / 3600) });
  return t('{n} days', { n: Math.round(seconds / secondsPerDay) });
}

/** How long the passes of a sale are valid, in words. */
export const termText = (seconds: number): string =>
  seconds < century ? t('Valid for {span}', { span: span(seconds) }) : t('Forever');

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

interface TermProps {
  /** The time of the collection, in seconds. */
  usual: number | undefined;
  /** 0 for that time. */
  seconds: number;
  set: (seconds: number) => void;
}

/** Lets some passes of a collection that expires last for ever, as for a course that is also sold monthly. */
export function Term({ usual, seconds, set }: TermProps): JSX.Element | null {
  const id = useId();
  if (!usual || usual >= century) return null;
  return (
    <div class="field">
      <label for={id}>{t('How long are these passes valid?')}</label>
      <select id={id} value={seconds} onChange={(e) => set(Number(e.currentTarget.value))}>
        <option value={0}>{span(usual)}</option>
        <option value={century}>{t('Forever')}</option>
      </select>
    </div>
  );
}
