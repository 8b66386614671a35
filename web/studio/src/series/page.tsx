// Series: videos that belong together, such as a course, with a page for viewers and one rule for all.
import '../css/series.css';
import type { JSX } from 'preact';
import { absent, call } from '../api';
import { Copy, EmptyState, Skeleton, Failed } from '../ui/bits';
import { GatePage } from '../gate/page';
import { Sentence } from '../gate/sentence';
import { t } from '../lang';
import { Library } from '../library/page';
import { to } from '../route';
import { WholeSeries } from './whole';
import { seriesCode } from '../share/code';
import { EmbedCode } from '../share/embed';
import { SeriesSites } from '../share/sites';
import { ShopLink } from '../site/shop';
import type { Gate, Series } from '../types';
import { useLoad } from '../use';
import { useMay } from '../signin/who';

/** The videos of a series, its link, and who may watch them. */
export function SeriesPage({ id, part }: { id: string; part: string }): JSX.Element {
  const series = useLoad<Series>(`/v1/series/${id}`);
  const may = useMay('videos:write');
  const s = series.data;
  if (!s && absent(series.error)) return <EmptyState sign="no" title={t('There is no such series')} buttons={<a class="button main" href={to('videos')}>{t('All videos')}</a>} />;
  if (!s) return series.error ? <Failed error={series.error} again={series.reload} /> : <Skeleton />;
  if (part === 'gate') {
    const warning = s.gate && <WholeSeries series={s} />;
    const store = (gate: Gate, seen: object): Promise<Series> => call<Series>('PATCH', `/v1/series/${id}`, { gate }, { seen }).then(series.set);
    return <GatePage of={s.title} back={to('series', id)} record={s} gate={s.gate} warning={warning} store={store} />;
  }
  return (
    <Library series={s}>
      <div class="series-panels lower">
        <section class="panel share">
          <h2>{t('Share')}</h2>
          {s.watch_url ? <Copy text={s.watch_url} of={t('Link to the series')} /> : <p class="note">{t('There will be a link as soon as a region plays your videos.')}</p>}
          <p class="note">{t('Anyone with this link sees all published and announced episodes, including unlisted ones. Drafts stay hidden.')}</p>
          <p class="buttons">
            {may && <a class="button" href={to('course', id)}>{t('Edit details, order and prices')}</a>}
            {s.watch_url && <a class="button" href={s.watch_url} target="_blank" rel="noopener">{t('Open the page')}</a>}
          </p>
          {s.watch_url && (
            <details>
              <summary>{t('For your own site')}</summary>
              <SeriesSites series={id} may={may} />
              <EmbedCode code={(form) => seriesCode(s, form)} />
            </details>
          )}
        </section>
        <section class="panel">
          <h2>{t('Who may watch all of them')}</h2>
          <p>{s.gate ? <Sentence gate={s.gate} /> : t('Each video has a rule of its own.')}</p>
          {may && <p class="buttons"><a class="button" href={to('series', id, 'gate')}>{s.gate ? t('Change') : t('One rule for all')}</a></p>}
        </section>
        <ShopLink
          path={`/v1/series/${id}/offer`}
          note={t('Strangers are sent there from the series’ page and from each episode. Sales of its passes show too.')}
        />
      </div>
    </Library>
  );
}
