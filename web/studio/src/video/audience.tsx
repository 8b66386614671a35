// Who watched, how far, and how well it played.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { clock } from '../../../player/src/clock';
import { number, percent } from '../format';
import { t } from '../lang';
import { duration } from '../types';
import { useLoad } from '../use';
import type { SectionProps } from './section';
import { useMay } from '../who';

interface Statistics {
  watch_seconds: number;
  viewers: number;
  retention: { at: number; share: number }[];
  startup: { count: number; median_ms: number; p95_ms: number };
  stalls: { count: number; per_hour: number };
}

const most = [7, 28, 90];

/** Where the largest part of the viewers left, if many did at one place. */
function exit(retention: Statistics['retention']): { at: number; lost: number } | undefined {
  let best = { at: 0, lost: 0 };
  for (let i = 1; i < retention.length - 1; i++) {
    const lost = (retention[i - 1]?.share ?? 0) - (retention[i]?.share ?? 0);
    if (lost > best.lost) best = { at: retention[i]?.at ?? 0, lost };
  }
  return best.lost >= 0.1 ? best : undefined;
}

export function Audience({ video: v }: SectionProps): JSX.Element | null {
  const [days, setDays] = useState(28);
  const s = useLoad<Statistics>(useMay('sessions:read') ? `/v1/videos/${v.id}/statistics?days=${days}` : null, 60_000).data;
  if (!s) return null;
  const length = Math.max(1, duration(v));
  const line = s.retention.map((p) => `${((100 * p.at) / length).toFixed(2)} ${(100 - 100 * p.share).toFixed(2)}`).join('L');
  const left = exit(s.retention);
  return (
    <section>
      <div class="part-head">
        <h2>{t('Audience')}</h2>
        <div class="series">{most.map((d) => <button type="button" key={d} class="tab" aria-pressed={d === days} onClick={() => setDays(d)}>{t('{n} days', { n: d })}</button>)}</div>
      </div>
      {s.viewers === 0 ? <p class="soft">{t('Nobody watched in this time.')}</p> : (
        <>
          <dl class="facts">
            <div><dt>{t('Viewers')}</dt><dd>{number(s.viewers)}</dd></div>
            <div><dt>{t('Watched')}</dt><dd>{s.watch_seconds < 7200 ? t('{n} minutes', { n: Math.round(s.watch_seconds / 60) }) : t('{n} hours', { n: Math.round(s.watch_seconds / 3600) })}</dd></div>
            {s.startup.count > 0 && <div><dt>{t('Starts after')}</dt><dd>{t('{n} ms', { n: Math.round(s.startup.median_ms) })}</dd></div>}
            <div><dt>{t('Stalls in an hour')}</dt><dd>{number(Math.round(10 * s.stalls.per_hour) / 10)}</dd></div>
          </dl>
          {s.retention.length > 1 && (
            <div class="panel up2">
              <div class="plot low" role="img" aria-label={left ? t('{part} of the viewers left at {time}.', { part: percent(100 * left.lost), time: clock(left.at) }) : t('Few viewers left before the end.')}>
                <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true"><path class="grid" d="M0 50H100M0 0H100" /><path class="area" d={`M${line}V100H0Z`} /><path class="lines-up" d={`M${line}`} /></svg>
                <span class="y" style={{ bottom: '100%' }}>{t('all')}</span><span class="y" style={{ bottom: '0%' }}>0</span>
              </div>
              <p class="note up1">{left ? t('{part} of the viewers left at {time}.', { part: percent(100 * left.lost), time: clock(left.at) }) : t('Few viewers left before the end.')}</p>
            </div>
          )}
        </>
      )}
    </section>
  );
}
