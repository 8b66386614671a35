// Says above a series' rule that it is not that of one video.
import type { JSX } from 'preact';
import { t } from '../lang';
import type { Series } from '../types';
import { Notice } from '../ui/bits';

export function WholeSeries({ series }: { series: Series }): JSX.Element {
  const title = t('This is the rule of the series “{series}”, which has {n} videos', {
    series: series.title,
    n: series.videos?.length ?? 0,
  });
  return (
    <Notice sign="idle" title={title}>
      {t('To let everybody watch a trailer or one lesson, make it a free episode on its own page.')}
    </Notice>
  );
}
