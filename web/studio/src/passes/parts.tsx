// Small parts that the pages of passes share.
import '../css/passes.css';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useId, useState } from 'preact/hooks';
import { t } from '../lang';
import { type Loaded, useLoad } from '../use';

/** The picture of a pass, or the first letter of its name. */
export function Picture({ name, src }: { name: string; src: string | false | undefined }): JSX.Element {
  return (
    <span class="poster pass-picture" aria-hidden="true">
      {src ? <img src={src} alt="" /> : [...name][0]}
    </span>
  );
}

/** Says that a pass which is to be taken back still opens its videos. */
export function StillWatching({ failed = false }: { failed?: boolean }): JSX.Element {
  return (
    <p class="note stop">
      {failed
        ? t('They can still watch. Cancel the order again to retry.')
        : t('They can still watch until the blockchain confirms it.')}
    </p>
  );
}

interface FieldProps {
  label: string;
  value: string;
  set: (value: string) => void;
  note?: string;
  required?: boolean;
  /** Makes it a field for whole numbers from 1 to this. */
  max?: number;
  maxLength?: number;
}

export function Field({ label, value, set, note, required, max, maxLength }: FieldProps): JSX.Element {
  const id = useId();
  const common = { id, value, required, 'aria-describedby': note && `${id}-note` };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {max === undefined ? (
        <input {...common} maxLength={maxLength} autocomplete="off" onInput={(e) => set(e.currentTarget.value)} />
      ) : (
        <input {...common} type="number" min={1} max={max} onInput={(e) => set(e.currentTarget.value)} />
      )}
      {note && (
        <p class="note" id={`${id}-note`}>
          {note}
        </p>
      )}
    </div>
  );
}

export const submit =
  (then: () => unknown) =>
  (e: Event): void => {
    e.preventDefault();
    then();
  };

const [often, seldom] = [1_500, 10_000]; // ms between requests; each may read the chain

/** Loads a path, more often while something is under way. */
export function useFollow<T>(path: string | null, underWay: (data: T) => boolean): Loaded<T> {
  const [every, setEvery] = useState(seldom);
  const loaded = useLoad<T>(path, every);
  const busy = loaded.data !== undefined && underWay(loaded.data);
  useEffect(() => setEvery(busy ? often : seldom), [busy]);
  return loaded;
}

interface Paged<T> extends Loaded<T> {
  /** What is searched for. */
  q: string;
  search: ComponentChildren;
  pages: ComponentChildren;
}

/** One page of a list, with a search field and buttons for the other pages. `path` has a query. */
export function usePaged<T extends { next_page_token?: string }>(
  path: string,
  underWay: (data: T) => boolean,
  label = t('Search by name, wallet or order'),
): Paged<T> {
  const [typed, setTyped] = useState('');
  const [at, setAt] = useState({ path, q: '', tokens: [''] });
  useEffect(() => {
    const timer = setTimeout(() => setAt({ path, q: typed.trim(), tokens: [''] }), 250);
    return () => clearTimeout(timer);
  }, [typed, path]);
  const list = useFollow(`${at.path}&q=${encodeURIComponent(at.q)}&page_token=${at.tokens.at(-1)}`, underWay);
  const next = list.data?.next_page_token;
  const turn = (tokens: string[]) => (): void => setAt({ ...at, tokens });
  return {
    ...list,
    q: at.q,
    search: (
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        value={typed}
        onInput={(e) => setTyped(e.currentTarget.value)}
      />
    ),
    pages: (next || at.tokens.length > 1) && (
      <p class="buttons up2">
        <button type="button" disabled={at.tokens.length < 2} onClick={turn(at.tokens.slice(0, -1))}>
          {t('Previous')}
        </button>
        <button type="button" disabled={!next} onClick={turn([...at.tokens, next ?? ''])}>
          {t('Next')}
        </button>
      </p>
    ),
  };
}
