// Saves what is typed without a button.
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { useUnsaved } from './unsaved';

const settle = 1_200; // ms after the last change until it is saved

/** A value that saves itself. */
export interface Draft<T> {
  /** What was typed until that is stored, and then what the origin made of it. */
  value: T;
  /** Why the last attempt to save it failed. */
  error: unknown;
  isUnsaved: boolean;
  set: (value: T) => void;
  /** Keeps the typed form on the page until `onBlur`, so that the cursor does not jump. */
  onFocus: () => void;
  /** Saves at once. */
  onBlur: () => void;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

interface Typed<T> {
  value: T;
  state: 'typed' | 'stored' | 'failed';
  error?: unknown;
}

/**
 * Saves a value after a pause, when its field is left, before the page changes, and when the browser is back online.
 * Leaving asks first if the value is not `valid` or cannot be stored; closing the tab asks while anything is pending.
 */
export function useAutosave<T>(
  stored: T,
  save: (value: T) => Promise<unknown>,
  valid: (value: T) => boolean = () => true,
): Draft<T> {
  const [draft, setDraft] = useState<Typed<T>>();
  const typing = useRef(false);
  const queue = useRef(Promise.resolve(true)); // one save at a time, so the last one wins
  const latest = useRef({ draft, stored, save, valid });
  latest.current = { draft, stored, save, valid };
  const keep = useCallback((): Promise<boolean> => {
    queue.current = queue.current.then(async () => {
      const { draft: mine, ...now } = latest.current;
      if (!mine || !now.valid(mine.value)) return !mine;
      try {
        if (mine.state !== 'stored' && !same(mine.value, now.stored)) await now.save(mine.value);
        mine.state = 'stored';
      } catch (error) {
        mine.state = 'failed';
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
  return {
    value: draft ? draft.value : stored,
    error: draft?.state === 'failed' ? draft.error : undefined,
    isUnsaved,
    set: (value) => {
      latest.current.draft = { value, state: 'typed' };
      setDraft(latest.current.draft);
    },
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
