// What joining a series does to who may watch.
import { openingOf, openingText } from '../gate/opening';
import { t } from '../lang';
import type { Series, Video } from '../types';

/** The question to ask before videos join a series, or nothing if that replaces no rule and publishes no video. */
export async function seriesQuestion(all: Video[], series: Series | undefined): Promise<string> {
  const videos = all.filter((v) => v.series !== series?.id);
  if (!series?.gate || videos.length === 0) return '';
  const opening = await openingOf(series.gate, { videos: videos.map((v) => v.id) });
  const replaced = videos.filter((v) => v.gate && JSON.stringify(v.gate) !== JSON.stringify(series.gate));
  const waiting = videos.filter((v) => !v.gate && v.publish).length;
  return [
    replaced.length > 0 &&
      t('The rule of “{series}” replaces that of {n} videos.', { series: series.title, n: replaced.length }),
    opening && openingText(opening),
    !series.gate.public &&
      replaced.some((v) => v.state === 'published') &&
      t('Viewers who do not meet it lose the picture at once.'),
    waiting > 0 && t('{n} videos are waiting for a rule and will be published.', { n: waiting }),
  ]
    .filter(Boolean)
    .join(' ');
}
