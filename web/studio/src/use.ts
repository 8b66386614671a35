// Loads data for a component and keeps it fresh.
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { call, conflictEvent } from './api';
import type { Series } from './types';

/** What a component knows about some data: nothing yet, the data, or why it could not be loaded. */
export interface Loaded<T> {
  data: T | undefined;
  error: unknown;
  /** Loads it again, without showing that. */
  reload: () => void;
  /** Replaces the data by what a change has answered, and returns that. */
  set: (data: T) => T;
}

/**
 * Loads a path, again whenever the path changes and every so many ms while the page is in sight. Null loads nothing.
 * Old data stay while new ones load, unless they are of another path.
 */
export function useLoad<T>(path: string | null, every = 0): Loaded<T> {
  const [state, setState] = useState<{ path: string | null; data?: T; error?: unknown }>({ path });
  const [round, setRound] = useState(0);
  const latest = useRef(0);
  useEffect(() => {
    if (path === null) return undefined;
    const off = new AbortController();
    const mine = ++latest.current;
    let timer = 0;
    const load = async (first = false): Promise<void> => {
      if (first || !document.hidden) {
        try {
          const data = await call<T>('GET', path, undefined, { signal: off.signal });
          if (latest.current === mine) setState({ path, data });
        } catch (error) {
          if (!off.signal.aborted && latest.current === mine) setState((s) => ({ path, error, ...(s.path === path && { data: s.data }) }));
        }
      }
      if (every > 0 && !off.signal.aborted) timer = window.setTimeout(() => void load(), every);
    };
    void load(true);
    return () => {
      off.abort();
      clearTimeout(timer);
    };
  }, [path, every, round]);
  const reload = useCallback(() => setRound((n) => n + 1), []);
  useReloadOnConflict(reload);
  const set = useCallback(
    (data: T) => {
      latest.current++; // an answer that is still under way is older
      setState({ path, data });
      if (every > 0) setRound((n) => n + 1);
      return data;
    },
    [path, every],
  );
  const fits = state.path === path;
  return { data: fits ? state.data : undefined, error: fits ? state.error : undefined, reload, set };
}

/** `reload` must be the same function in every render. */
export function useReloadOnConflict(reload: () => unknown): void {
  useEffect(() => {
    addEventListener(conflictEvent, reload);
    return () => removeEventListener(conflictEvent, reload);
  }, [reload]);
}

/** All series, empty until they are loaded. The API returns them in pages. */
export function useSeries(): Series[] {
  const [all, setAll] = useState<Series[]>([]);
  useEffect(() => {
    const off = new AbortController();
    const load = async (): Promise<void> => {
      const found: Series[] = [];
      let next: string | undefined = '';
      while (next !== undefined) {
        const page: { series: Series[]; next_page_token?: string } = await call('GET', `/v1/series?page_size=200${next && `&page_token=${next}`}`, undefined, { signal: off.signal });
        found.push(...page.series);
        next = page.next_page_token;
      }
      setAll(found);
    };
    load().catch(() => undefined); // the page works without them
    return () => off.abort();
  }, []);
  return all;
}

/** Runs one thing at a time, such as what a button does, and keeps its error. */
export function useAct(): { busy: boolean; error: unknown; run: (what: () => Promise<unknown>) => Promise<boolean> } {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const run = useCallback(async (what: () => Promise<unknown>) => {
    setState({ busy: true });
    try {
      await what();
      setState({ busy: false });
      return true;
    } catch (error) {
      setState({ busy: false, error });
      return false;
    }
  }, []);
  return { busy: state.busy, error: state.error, run };
}
