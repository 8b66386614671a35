// A course as buyers will see it, in brief.
import type { JSX } from 'preact';
import { priceText } from '../../../player/src/pass/money';
import { clock } from '../../../player/src/text/clock';
import { t } from '../lang';
import { to } from '../route';
import { duration, type Video, videoPath } from '../types';
import { useLoad } from '../use';
import { Poster } from '../video/poster';
import { prepared } from '../video/status';
import { untitled } from './details';
import { type Editor, isFree } from './editor';
import { nameOf } from './prices';
import { isPublished } from './publish';
import type { Course } from './records';

export function Cover({ series, lessons }: Course): JSX.Element {
  const trailer = useLoad<Video>(series.trailer ? videoPath(series.trailer) : null).data;
  const video = [trailer ?? [], lessons].flat().find(prepared);
  return <span class="poster">{video && <Poster key={video.id} video={video} />}</span>;
}

export function Preview(editor: Editor): JSX.Element {
  const { series, lessons, choices } = editor;
  const seconds = lessons.reduce((sum, v) => sum + duration(v), 0);
  const free = lessons.filter((v) => isFree(v, editor)).length;
  const facts = [
    t('{n} lessons', { n: lessons.length }),
    seconds > 0 && clock(seconds),
    free > 0 && t('{count} free', { count: free }),
  ];
  const plans = choices.flatMap((c) => (c.isOn && c.terms ? { key: c.key, name: nameOf(c), terms: c.terms } : []));

  return (
    <aside class="panel course-preview" aria-labelledby="preview">
      <h2 id="preview" class="note">
        {t('What buyers will see')}
      </h2>
      <Cover series={series} lessons={lessons} />
      <div>
        <h3 dir="auto">{series.title === untitled() ? t('Your course') : series.title}</h3>
        {series.description && (
          <p class="note" dir="auto">
            {series.description.split('\n')[0]}
          </p>
        )}
        {lessons.length > 0 ? (
          <p>{facts.filter(Boolean).join(' · ')}</p>
        ) : (
          <p class="note">{t('The cover comes from your lessons or your trailer.')}</p>
        )}
        {plans.length > 0 && (
          <dl>
            {plans.map(({ key, name, terms }) => (
              <div key={key}>
                <dt>{name}</dt>
                <dd>{priceText(terms)}</dd>
              </div>
            ))}
          </dl>
        )}
        {isPublished(editor) && (
          <a class="button" href={to('course', series.id, 'published')}>
            {t('View and share')}
          </a>
        )}
      </div>
    </aside>
  );
}
