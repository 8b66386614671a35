// The field for a video's title.
import type { JSX } from 'preact';
import { t } from '../lang';
import { field, useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import { change } from './actions';
import type { SectionProps } from './section';

const longest = 200; // characters

/** Why a title cannot be saved, if so. An emoji or a letter with accents is one character, as at the origin. */
function problemOf(title: string): string {
  if (!title.trim()) return t('A video needs a title.');
  const over = title.length > longest ? [...new Intl.Segmenter().segment(title.trim())].length - longest : 0;
  return over > 0 ? t('The title is {n} characters too long to be saved.', { n: over }) : '';
}

export function Title({ video: v, store }: Pick<SectionProps, 'video' | 'store'>): JSX.Element {
  const title = useAutosave(
    v,
    v.title,
    (text, seen) => store(() => change(v.id, { title: text.trim() }, seen)),
    (text) => !problemOf(text),
  );
  const problem = problemOf(title.value);
  return (
    <div class="field">
      <label for="title">{t('Title')}</label>
      <input id="title" dir="auto" aria-invalid={!!problem} {...field(title)} />
      {problem && (
        <p class="stop" role="status">
          {problem}
        </p>
      )}
      <NotSaved draft={title} />
    </div>
  );
}
