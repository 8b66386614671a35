// Which pages lead to a series. It saves itself.
import type { JSX } from 'preact';
import { t } from '../lang';
import type { Series } from '../types';
import { useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import type { Editor } from './editor';
import { Fold } from './step';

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

export function Visibility({ series, save }: Editor): JSX.Element {
  const draft = useAutosave(series, series.visibility, (visibility, seen) => save({ visibility }, seen));
  const choose = (visibility: typeof draft.value): void => {
    draft.set(visibility);
    draft.onBlur();
  };
  const nameOf = (stored: typeof draft.value): string => visibilities().find(([v]) => v === stored)?.[1] ?? '';

  return (
    <Fold name={t('How viewers find it')}>
      <fieldset>
        <legend class="unseen">{t('How viewers find it')}</legend>
        {visibilities().map(([visibility, name, note]) => (
          <label class="choice" key={visibility}>
            <input
              type="radio"
              name="visibility"
              checked={draft.value === visibility}
              onChange={() => choose(visibility)}
            />
            <span>
              <b>{name}</b>
              <small class="note">{note}</small>
            </span>
          </label>
        ))}
      </fieldset>
      <NotSaved draft={draft} show={nameOf} />
    </Fold>
  );
}
