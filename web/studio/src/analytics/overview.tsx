// The totals of a period, and one of them by day.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { Chart } from './chart';
import { type Analytics, dayName, figure, type Metric, metrics } from './data';
import { countTicks, dayTicks, timeTicks } from './scale';

export function Overview({ of: a }: { of: Analytics }): JSX.Element {
  const [metric, setMetric] = useState<Metric>('plays');
  const [pointed, setPointed] = useState<number>();
  const days = a.by_day;
  const best = days.reduce((most, d) => (d[metric] > most[metric] ? d : most));
  const ticks = (metric === 'watch_seconds' ? timeTicks : countTicks)(best[metric]);
  const width = 100 / days.length;
  const bar = Math.min(0.7 * width, 8);
  const shape = (i: number): string =>
    `M${((i + 0.5) * width - bar / 2).toFixed(2)} 100v-${((100 * (days[i]?.[metric] ?? 0)) / (ticks.at(-1) ?? 1)).toFixed(2)}h${bar.toFixed(2)}V100Z`;
  const at = pointed === undefined ? -1 : Math.min(days.length - 1, Math.floor(pointed * days.length));
  const shown = days[at];
  const name = metrics().find(([is]) => is === metric)?.[1] ?? '';
  const summary =
    best[metric] > 0
      ? t('{what} by day. The most was {figure}, on {day}.', {
          what: name,
          figure: figure(metric, best[metric]),
          day: dayName(best.day),
        })
      : t('None has been counted yet. Watch time arrives within a minute.');
  const format: Intl.DateTimeFormatOptions =
    days.length > 100 ? { month: 'short', year: 'numeric' } : { month: 'short', day: 'numeric' };
  return (
    <div class="panel overview">
      <div class="totals">
        {metrics().map(([is, label]) => (
          <button
            type="button"
            key={is}
            class="tab"
            data-metric={is}
            aria-pressed={is === metric}
            onClick={() => setMetric(is)}
          >
            <span>{label}</span> <b>{figure(is, a.totals[is])}</b>
          </button>
        ))}
      </div>
      <Chart
        label={summary}
        point={setPointed}
        y={ticks.map((n) => figure(metric, n))}
        x={dayTicks(days.map((d) => d.day)).map((i) => [(i + 0.5) * width, dayName(days[i]?.day ?? a.to, format)])}
      >
        {shown && <path class="pointed" d={`M${at * width} 0h${width}V100h-${width}Z`} />}
        <path class="bars" d={days.map((d, i) => (d[metric] > 0 ? shape(i) : '')).join('')} />
      </Chart>
      <p class="note up1">
        {shown
          ? `${dayName(shown.day)} · ${metrics()
              .map(([is, label]) => `${label} ${figure(is, shown[is])}`)
              .join(' · ')}`
          : summary}
      </p>
    </div>
  );
}

/** Says what the figures count. */
export function Definitions({ of: a }: { of: Analytics }): JSX.Element {
  return (
    <>
      <p class="note up2">
        {t(
          'A play is each time somebody is let in. Viewers are different wallets or passkeys, estimated; without a sign-in, each play is a viewer. Watch time is the video that players loaded. Previews do not count. Days begin at 00:00 UTC.',
        )}
      </p>
      {a.earlier_until && (
        <p class="note up1">
          {t(
            'Until {day}, an earlier release did the counting. It recorded no regions or devices, one play for each viewer and day, and a viewer once for each video.',
            { day: dayName(a.earlier_until) },
          )}
        </p>
      )}
      {a.importing && (
        <p class="note up1" role="status">
          {t('Statistics from before the upgrade are still being added.')}
        </p>
      )}
    </>
  );
}
