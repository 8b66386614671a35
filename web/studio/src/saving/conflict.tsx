// What the studio does when somebody else has changed what the creator is editing.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isAboutOldFile } from '../api';
import { t } from '../lang';

export interface Seen<R> {
  /** The record that the edit is based on. Send it as `seen`. */
  record: R;
  /** Call it when editing begins: the record then stays, whatever the page loads. */
  hold: () => void;
  /** Follows the page again. */
  release: () => void;
}

/** For a form with a button. `useAutosave` does the same for a field. */
export function useSeen<R>(latest: R): Seen<R> {
  const [held, setHeld] = useState<R>();
  return { record: held ?? latest, hold: () => setHeld(held ?? latest), release: () => setHeld(undefined) };
}

interface Props {
  error: unknown;
  /** What is stored now. */
  children: ComponentChildren;
  overwrite: () => void;
  discard: () => void;
}

/** Shows what is stored now below what was typed, and asks which of them is to stay. */
export function Conflict({ error, children, overwrite, discard }: Props): JSX.Element {
  const why = isAboutOldFile(error)
    ? t('Not saved: the video was trimmed or replaced, so check your times. This is stored now:')
    : t('Not saved: this was changed elsewhere while you were editing. This is stored now:');
  return (
    <div class="sure conflict" role="alert">
      <p>{why}</p>
      <blockquote dir="auto">{children || <i>{t('Nothing')}</i>}</blockquote>
      <div class="buttons">
        <button type="button" onClick={discard}>
          {t('Discard my version')}
        </button>
        <button type="button" class="stop" onClick={overwrite}>
          {t('Overwrite')}
        </button>
      </div>
    </div>
  );
}
