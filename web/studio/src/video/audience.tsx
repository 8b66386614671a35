// Who watches a video now, and how much it was watched.
import type { JSX } from 'preact';
import type { Activity } from '../activity/events';
import { Access } from '../analytics/access';
import { type Analytics, refresh } from '../analytics/data';
import { Definitions, Overview } from '../analytics/overview';
import { PeriodPicker, query, usePeriod } from '../analytics/period';
import { Retention } from '../analytics/retention';
import { Fault } from '../ui/bits';
import { t } from '../lang';
import { to } from '../route';
import { useLoad } from '../use';
import { useMay } from '../signin/who';
import type { SectionProps } from './section';

export function Audience({ video: v }: SectionProps): JSX.Element | null {
  const may = useMay('sessions:read');
  const [period, setPeriod] = usePeriod();
  const { data: a, error } = useLoad<Analytics>(may ? `/v1/statistics?video=${v.id}&${query(period)}` : null, refresh);
  const now = `/v1/activity?video=${v.id}&hours=1&fields=watching,waiting`;
  const { watching = 0, waiting = 0 } = useLoad<Partial<Activity>>(may ? now : null, 5_000).data ?? {};
  if (!may) return null;
  const watched = a && a.totals.plays + a.totals.watch_seconds > 0;
  return (
    <section class="audience">
      <div class="part-head">
        <h2>{t('Analytics')}</h2>
        <PeriodPicker period={period} choose={setPeriod} />
      </div>
      {watching > 0 && <p class="watching-now">{t('{n} people are watching now.', { n: watching })}</p>}
      {waiting > 0 && <p class="watching-now">{t('{n} people are waiting for the start.', { n: waiting })}</p>}
      {!a && <Fault error={error} />}
      {a && !watched && <p class="soft">{t('Nobody watched in this period.')}</p>}
      {watched && <Overview of={a} />}
      {a && <Access of={a} />}
      {watched && (
        <>
          <Retention video={v} period={period} />
          <Definitions of={a} />
          <p class="up1"><a class="button" href={to('analytics', v.id)}>{t('Regions, devices and export')}</a></p>
        </>
      )}
    </section>
  );
}
