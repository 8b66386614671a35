// The stream of events: what has happened, and what happens while the page is open.
import { useCallback, useEffect, useState } from 'preact/hooks';
import { call } from '../api';

/** A decision about a viewer. */
export interface AccessEvent {
  id: string;
  type: 'access.granted' | 'access.denied' | 'access.revoked' | 'access.restored';
  time: string;
  video: string;
  title?: string;
  session?: string;
  wallet?: string;
  region?: string;
  node?: string;
  data: {
    rule?: string;
    sentence?: string;
    reason?: string;
    chain_id?: number;
    block_number?: number;
    block_hash?: string;
    took_ms?: number;
    transfer?: { contract: string; token_id?: string; burned?: boolean };
    receipt?: unknown;
  };
}

/** A step of a pass that failed and is not retried automatically. */
export interface PassFailure {
  id: string;
  type: 'pass.failed';
  time: string;
  /** Missing if the step is about a collection or a sale. */
  wallet?: string;
  data: { chain_id: number; contract: string; step: string; reason?: string; token_id?: string; order_id?: string };
}

export type ActivityEvent = AccessEvent | PassFailure;

/** Numbers of the last 24 hours. */
export interface Activity {
  watching: number;
  waiting: number; // for the start of a video
  today: { granted: number; denied: number; revoked: number; revoked_by_rule: number; restored: number };
  videos: { video: string; title: string; watching: number; revoked_today: number; wallets?: string[] }[];
  curve: { time: string; watching: number; revoked: number }[];
}

export const allTypes = ['access.granted', 'access.denied', 'access.revoked', 'access.restored', 'pass.failed'];

const most = 500; // events on the page
const again = 5_000; // ms until a stream that was refused is opened again
const leeway = 60_000; // ms by which the clock of this machine may be ahead

interface Page {
  events: ActivityEvent[];
  next_page_token?: string;
}

/** The events of some types, newest first, with new ones as they happen. `live` is undefined until the stream is open. */
export function useEvents(types: string): {
  all: ActivityEvent[] | undefined;
  error: unknown;
  live: boolean | undefined;
  reload: () => void;
  more: (() => void) | undefined;
} {
  const [state, setState] = useState<{ of: string; all?: ActivityEvent[]; next?: string | undefined; error?: unknown }>(
    {
      of: types,
    },
  );
  const [live, setLive] = useState<boolean>();
  const [round, setRound] = useState(0);
  useEffect(() => {
    const off = new AbortController();
    let source: EventSource | undefined;
    let timer = 0;
    const follow = (after: string): void => {
      let latest = after;
      source = new EventSource(`/v1/events?type=${types}&since=${encodeURIComponent(after)}`);
      source.onopen = () => setLive(true);
      source.onmessage = (m) => {
        const event = JSON.parse(m.data as string) as ActivityEvent;
        latest = event.id;
        setState((s) =>
          s.of !== types || s.all?.some((e) => e.id === event.id)
            ? s
            : { ...s, all: [event, ...(s.all ?? [])].slice(0, most) },
        );
      };
      source.onerror = () => {
        setLive(false);
        if (source?.readyState !== EventSource.CLOSED) return; // the browser connects again by itself
        timer = window.setTimeout(() => follow(latest), again);
      };
    };
    void (async () => {
      try {
        const asked = new Date(Date.now() - leeway).toISOString();
        const page = await call<Page>('GET', `/v1/events?type=${types}&page_size=50`, undefined, {
          signal: off.signal,
        });
        setState({ of: types, all: page.events, next: page.next_page_token });
        follow(page.events[0]?.id ?? asked);
      } catch (error) {
        if (!off.signal.aborted) setState({ of: types, error });
      }
    })();
    return () => {
      off.abort();
      clearTimeout(timer);
      source?.close();
    };
  }, [types, round]);
  const { next } = state;
  const more = useCallback(() => {
    void call<Page>('GET', `/v1/events?type=${types}&page_size=50&page_token=${encodeURIComponent(next ?? '')}`).then(
      (page) =>
        setState((s) =>
          s.next === next ? { ...s, all: [...(s.all ?? []), ...page.events], next: page.next_page_token } : s,
        ),
      () => undefined, // the button stays
    );
  }, [types, next]);
  const reload = useCallback(() => setRound((n) => n + 1), []);
  const fits = state.of === types;
  return {
    all: fits ? state.all : undefined,
    error: fits ? state.error : undefined,
    live,
    reload,
    more: next && (state.all?.length ?? 0) < most ? more : undefined,
  };
}
