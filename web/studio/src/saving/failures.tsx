// Says that a change was not saved, where the creator is looking.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isConflict } from '../api';
import { words } from '../errors';
import { t } from '../lang';
import type { Draft } from './autosave';
import { Conflict } from './conflict';

/** Goes below a field that saves itself. `show` writes a value that is no text. */
export function NotSaved<T>({
  draft,
  show = String,
}: {
  draft: Draft<T>;
  show?: (value: T) => string;
}): JSX.Element | null {
  if (!draft.error) return null;
  if (isConflict(draft.error)) return <Conflict {...draft}>{show(draft.stored)}</Conflict>;
  return (
    <p class="stop" role="alert">
      {t('Not saved.')} {words(draft.error)}{' '}
      <button type="button" class="plain flush" onClick={draft.onBlur}>
        {t('Try again')}
      </button>
    </p>
  );
}

/** The error of a button anywhere on a long page. It stays in sight until it is dismissed. */
export function ErrorToast({ error }: { error: unknown }): JSX.Element | null {
  const [dismissed, dismiss] = useState<unknown>();
  if (!error || error === dismissed) return null;
  return (
    <div class="notice bad toast">
      <div role="alert">{words(error)}</div>
      <button type="button" class="plain flush" onClick={() => dismiss(error)}>
        {t('Dismiss')}
      </button>
    </div>
  );
}
