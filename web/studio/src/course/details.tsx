// The title, the description and the trailer of a course. They save themselves.
import type { JSX } from 'preact';
import { SeriesTrailer } from '../cut/trailer';
import { t } from '../lang';
import { field, useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import { prepared } from '../video/status';
import type { Editor } from './editor';
import { Fold, Step } from './step';

/** The title of a series whose lessons came first. */
export const untitled = (): string => t('Untitled course');

export function Details({ series, lessons, save }: Editor): JSX.Element {
  const title = useAutosave(
    series,
    series.title === untitled() ? '' : series.title,
    (text, seen) => save({ title: text.trim() }, seen),
    (text) => text.trim() !== '',
  );
  const description = useAutosave(series, series.description ?? '', (text, seen) => save({ description: text }, seen));
  const isEmptied = title.isUnsaved && !title.value.trim();
  const [first] = lessons;

  return (
    <Step number={1} title={t('Title')} hint={t('What people read first.')}>
      <div class="field">
        <label for="title">{t('Course title')}</label>
        <input
          id="title"
          dir="auto"
          maxLength={200}
          placeholder={t('What will people learn?')}
          aria-invalid={isEmptied}
          {...field(title)}
        />
        <NotSaved draft={title} />
        {isEmptied && (
          <p class="stop" role="status">
            {t('A course needs a title.')}
          </p>
        )}
      </div>
      <div class="field">
        <label for="about">{t('Description')}</label>
        <textarea id="about" dir="auto" rows={4} aria-describedby="about-note" {...field(description)} />
        <p id="about-note" class="note">
          {t('The first paragraph appears below the title. Lists and links work.')}
        </p>
        <NotSaved draft={description} />
      </div>
      {first && (
        <Fold name={t('Cover and trailer')}>
          <p class="note">
            {t('The cover is the thumbnail of the trailer, or else of a lesson. Change it on that video’s page.')}
          </p>
          <SeriesTrailer key={prepared(first)} series={series} set={(trailer) => save({ trailer }, series)} />
        </Fold>
      )}
    </Step>
  );
}
