// Saves what is typed without a button.
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { isConflict } from '../api';
import { useUnsaved } from './unsaved';

const settle = 1_200; // ms after the last change until it is saved

/** A value that saves itself. */
export interface Draft<T> {
  /** What was typed until that is stored, and then what the origin made of it. */
  value: T;
  stored: T;
  /** Why the last attempt to save it failed. */
  error: unknown;
  isUnsaved: boolean;
  set: (value: T) => void;
  /** Keeps the typed form on the page until `onBlur`, so that the cursor does not jump. */
  onFocus: () => void;
  /** Saves at once. */
  onBlur: () => void;
  /** After a conflict, saves `value` in place of `stored`. */
  overwrite: () => void;
  /** Returns to `stored`. */
  discard: () => void;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

interface Typed<T> {
  value: T;
  state: 'typed' | 'stored' | 'failed' | 'conflict';
  error?: unknown;
}

/**
 * Saves a value after a pause, when its field is left, before the page changes, and when the browser is back online.
 * Leaving asks first if the value is not `valid` or cannot be stored; closing the tab asks while anything is pending.
 *
 * `stored` is a part of `record`, an answer of the origin. `save` must send `seen`, and return the origin's answer.
 */
export function useAutosave<T>(
  record: object | undefined,
  stored: T,
  save: (value: T, seen: object | undefined) => Promise<object>,
  valid: (value: T) => boolean = () => true,
): Draft<T> {
  const [draft, setDraft] = useState<Typed<T>>();
  const typing = useRef(false);
  const queue = useRef(Promise.resolve(true)); // one save at a time, so the last one wins
  const latest = useRef({ draft, record, stored, save, valid });
  latest.current = { draft, record, stored, save, valid };
  const seen = useRef(record); // what the draft is based on, whatever the page loads meanwhile
  if (!draft) seen.current = record;
  const keep = useCallback((): Promise<boolean> => {
    queue.current = queue.current.then(async () => {
      const { draft: mine, ...now } = latest.current;
      if (!mine || !now.valid(mine.value)) return !mine;
      const isStored = same(mine.value, now.stored);
      if (mine.state === 'conflict' && !isStored) return false;

      try {
        if (mine.state !== 'stored') seen.current = isStored ? now.record : await now.save(mine.value, seen.current);
        mine.state = 'stored';
      } catch (error) {
        mine.state = isConflict(error) ? 'conflict' : 'failed';
        mine.error = error;
      }
      const done = mine.state === 'stored';
      setDraft((d) => (d !== mine ? d : done && !typing.current ? undefined : { ...mine }));
      return done;
    });
    return queue.current;
  }, []);
  const isUnsaved = draft !== undefined && draft.state !== 'stored' && !same(draft.value, stored);
  useUnsaved(isUnsaved, keep);
  useEffect(() => {
    if (draft?.state !== 'typed') return undefined;
    const timer = setTimeout(keep, settle);
    return () => clearTimeout(timer);
  }, [draft]);
  useEffect(() => {
    const off = new AbortController();
    for (const event of ['beforeunload', 'online']) addEventListener(event, keep, { signal: off.signal });
    return () => {
      off.abort();
      if (latest.current.draft?.state === 'typed') void keep();
    };
  }, []);
  const replace = (next: Typed<T> | undefined): void => {
    latest.current.draft = next;
    setDraft(next);
  };
  const value = draft ? draft.value : stored;
  const hasConflict = draft?.state === 'conflict' && isUnsaved;
  return {
    value,
    stored,
    error: draft?.state === 'failed' || hasConflict ? draft.error : undefined,
    isUnsaved,
    set: (typed) => replace(hasConflict ? { ...draft, value: typed } : { value: typed, state: 'typed' }),
    overwrite: () => {
      seen.current = record;
      replace({ value, state: 'typed' });
      void keep();
    },
    discard: () => replace(undefined),
    onFocus: () => {
      typing.current = true;
    },
    onBlur: () => {
      typing.current = false;
      void keep();
    },
  };
}

/** The props of an input or a textarea for a draft. */
export const field = (
  d: Draft<string>,
): {
  value: string;
  onFocus: () => void;
  onBlur: () => void;
  onInput: (e: { currentTarget: { value: string } }) => void;
} => ({
  value: d.value,
  onFocus: d.onFocus,
  onBlur: d.onBlur,
  onInput: (e) => d.set(e.currentTarget.value),
});
