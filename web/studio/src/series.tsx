// Series: videos that belong together, such as a course, with one rule for all.
import type { JSX } from 'preact';
import { absent, call } from './api';
import { EmptyState, Skeleton, Failed, Fault, ConfirmButton } from './bits';
import { GatePage } from './gate/page';
import { Sentence } from './gate/sentence';
import { t } from './lang';
import { go, to } from './route';
import type { Gate, Series } from './types';
import { useAct, useLoad } from './use';
import { useMay } from './who';
import { Library } from './library';

/** The videos of a series, and who may watch them. */
export function SeriesPage({ id, part }: { id: string; part: string }): JSX.Element {
  const series = useLoad<Series>(`/v1/series/${id}`);
  const may = useMay('videos:write');
  const act = useAct();
  const s = series.data;
  if (!s && absent(series.error)) return <EmptyState sign="no" title={t('There is no such series')} buttons={<a class="button main" href={to('videos')}>{t('All videos')}</a>} />;
  if (!s) return series.error ? <Failed error={series.error} again={series.reload} /> : <Skeleton />;
  const change = (what: { title?: string; gate?: Gate }): Promise<unknown> => call('PATCH', `/v1/series/${id}`, what).then(series.reload);
  if (part === 'gate') return <GatePage of={s.title} back={to('series', id)} gate={s.gate} store={(gate) => change({ gate })} />;
  return (
    <Library series={s}>
      <div class="panel lower series-head">
        <p><b>{t('Who may watch all of them')}</b><br />{s.gate ? <Sentence gate={s.gate} /> : t('Each video has a rule of its own.')}</p>
        {may && (
          <p class="buttons">
            <a class="button" href={to('series', id, 'gate')}>{s.gate ? t('Change') : t('One rule for all')}</a>
            <ConfirmButton class="plain flush" label={t('Dissolve the series')} question={t('Dissolve it? The videos stay.')} yes={t('Dissolve it')} does={() => void act.run(async () => { await call('DELETE', `/v1/series/${id}`); go(to('videos'), true); })} />
          </p>
        )}
        <Fault error={act.error} />
      </div>
    </Library>
  );
}
