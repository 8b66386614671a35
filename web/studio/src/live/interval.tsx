// How long a show waits for its encoder.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { spoken, t } from '../lang';
import { changeShow, type Show, type ShowAction } from './show';

const minute = 60;
const hour = 60 * minute;
const mostLimit = 24 * hour;
const usualLimits = [5 * minute, 15 * minute, 30 * minute, hour, 2 * hour, 6 * hour, mostLimit];
const extension = 15 * minute;

const setLimit = (show: Show, seconds: number): Promise<Show> => changeShow(show.id, { pause_limit: `${seconds}s` });

/** A length of time in the largest unit that measures it exactly. */
function inWords(seconds: number): string {
  const say = (unit: string, n: number): string =>
    new Intl.NumberFormat(spoken(), { style: 'unit', unit, unitDisplay: 'long' }).format(n);
  if (seconds % hour === 0) return say('hour', seconds / hour);
  if (seconds % minute === 0) return say('minute', seconds / minute);
  return say('second', seconds);
}

/** Counts down between two answers of the origin, so the clock of this computer does not matter. */
function useSecondsLeft(show: Show): number | undefined {
  const [passed, setPassed] = useState(0);
  const told = show.pause_seconds_left;
  useEffect(() => {
    setPassed(0);
    if (told === undefined) return undefined;
    const since = performance.now();
    const timer = setInterval(() => setPassed(Math.round((performance.now() - since) / 1_000)), 1_000);
    return () => clearInterval(timer);
  }, [told]);
  return told === undefined ? undefined : Math.max(0, told - passed);
}

/** The time that is left of an interval. Without `act`, it cannot be extended. */
export function Interval(props: { show: Show; act: ShowAction | undefined; busy: boolean }): JSX.Element | null {
  const { show, act, busy } = props;
  const left = useSecondsLeft(show);
  if (left === undefined) return null;
  const limit = show.pause_limit_seconds ?? 0;
  const more = Math.min(extension, mostLimit - limit);
  return (
    <div>
      <p role="timer">
        <b>{t('The show ends in {time} unless your encoder returns.', { time: clock(left) })}</b>
      </p>
      <p class="note">
        {t('Viewers are told that it is paused. If you are done, end the show, so that they get its recording.')}
      </p>
      {act && more > 0 && (
        <div class="buttons up1">
          <button type="button" class="main" disabled={busy} onClick={() => act(() => setLimit(show, limit + more))}>
            {t('Wait {time} longer', { time: inWords(more) })}
          </button>
        </div>
      )}
    </div>
  );
}

export function PauseLimit({ show, act, busy }: { show: Show; act: ShowAction; busy: boolean }): JSX.Element {
  const limit = show.pause_limit_seconds ?? 0;
  const choices = [...new Set([limit, ...usualLimits])].sort((a, b) => a - b);
  const choose = (select: HTMLSelectElement): void => {
    const seconds = Number(select.value);
    act(() => setLimit(show, seconds));
  };
  return (
    <p class="field">
      <label for="pause-limit">{t('Longest intermission')}</label>
      <select
        id="pause-limit"
        aria-describedby="pause-limit-note"
        aria-busy={busy}
        value={limit}
        onChange={(e) => choose(e.currentTarget)}
      >
        {choices.map((seconds) => (
          <option key={seconds} value={seconds}>
            {inWords(seconds)}
          </option>
        ))}
      </select>
      <span id="pause-limit-note" class="note">
        {t('If your encoder stops during the show, the show waits this long, and then ends for good.')}
      </span>
    </p>
  );
}
