// The details of a series: title, description, how viewers find it, and the order of its videos. All save themselves.
import type { JSX } from 'preact';
import { call } from '../api';
import { SeriesTrailer } from '../cut/trailer';
import { field, useAutosave } from '../saving/autosave';
import { ConfirmButton } from '../ui/bits';
import { t } from '../lang';
import { go, to } from '../route';
import { EpisodeOrder } from './order';
import type { Series } from '../types';
import { useChanges } from '../saving/changes';
import { ErrorToast, NotSaved } from '../saving/failures';

const visibilities = (): [NonNullable<Series['visibility']>, string, string][] => [
  ['link', t('Only by its link'), t('Its videos do not mention the series.')],
  [
    'episodes',
    t('From its videos'),
    t('Each video names the series and leads to the next. Videos on the home page never lead to unlisted ones.'),
  ],
  [
    'public',
    t('From its videos and the home page'),
    t('Any video on the home page leads to all episodes, including unlisted ones.'),
  ],
];

export function EditSeries({
  series: s,
  change,
}: {
  series: Series;
  change: (what: Partial<Series>) => Promise<void>;
}): JSX.Element {
  const changes = useChanges();
  const save = (what: Partial<Series>): Promise<void> => changes.store(() => change(what));
  const title = useAutosave(
    s.title,
    (text) => save({ title: text.trim() }),
    (text) => text.trim() !== '',
  );
  const description = useAutosave(s.description ?? '', (text) => save({ description: text }));
  const remove = (): void =>
    void changes.act(async () => {
      await call('DELETE', `/v1/series/${s.id}`);
      go(to('videos'), true);
    });
  return (
    <>
      <div class="head">
        <div>
          <p class="trail">
            <a href={to('series', s.id)}>{s.title}</a>
          </p>
          <h1>{t('Details and order')}</h1>
        </div>
        <p class="note" role="status">
          {changes.status}
        </p>
      </div>
      <ErrorToast error={changes.error} />
      <div class="two">
        <div class="stack">
          <div class="field">
            <label for="title">{t('Title')}</label>
            <input id="title" aria-invalid={!title.value.trim()} {...field(title)} />
            <NotSaved draft={title} />
            {!title.value.trim() && (
              <p class="stop" role="status">
                {t('A series needs a title.')}
              </p>
            )}
          </div>
          <div class="field">
            <label for="about">{t('Description')}</label>
            <textarea id="about" rows={4} {...field(description)} />
            <NotSaved draft={description} />
          </div>
          <EpisodeOrder series={s.id} save={(videos) => save({ videos })} />
          <SeriesTrailer series={s} set={(trailer) => change({ trailer })} />
        </div>
        <aside class="stack">
          <section class="panel">
            <fieldset>
              <legend>
                <h2>{t('How viewers find it')}</h2>
              </legend>
              {visibilities().map(([visibility, name, note]) => (
                <label class="choice" key={visibility}>
                  <input
                    type="radio"
                    name="visibility"
                    checked={s.visibility === visibility}
                    onChange={() => void changes.act(() => change({ visibility }))}
                  />
                  <span>
                    <b>{name}</b>
                    <br />
                    <span class="note">{note}</span>
                  </span>
                </label>
              ))}
            </fieldset>
          </section>
          <p>
            <ConfirmButton
              label={t('Delete the series')}
              question={t('Delete the series? Its link stops working. The videos and their rules stay.')}
              yes={t('Delete')}
              does={remove}
            />
          </p>
        </aside>
      </div>
    </>
  );
}
