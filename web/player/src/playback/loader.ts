// Wraps the requests of hls.js while they are open, for five reasons:
//
// 1. Failover. Requests to a dead edge are repeated at another one without hls.js noticing. If
//    hls.js had to reload, it could drop its buffer and stall.
// 2. Content keys. Video and audio wait for the same key, which the edge may hold until it is
//    due. hls.js aborts the key request when one of them no longer needs its segment, for
//    example after a change of rendition, and the other would wait forever. So key requests
//    run to completion, unless both are restarted (network/seeks.ts).
// 3. Prefetched files (prefetch.ts) are not requested again.
// 4. An init segment with other tracks must not reach the MediaSource (tracks.ts).
// 5. Init segments run to completion too. Each new attempt of hls.js aborts the last one's init
//    segment, which in turn fails the new attempt. Beyond a round trip of 100 ms, that never ends.
import type { Prefetched, Fetched } from './prefetch';
import type { FragmentLoaderContext, Loader, LoaderCallbacks, LoaderConfiguration, LoaderContext, LoaderResponse, LoaderStats } from 'hls.js';

type LoaderFactory = () => Loader<LoaderContext>;
type Admits = (context: LoaderContext, response: LoaderResponse) => boolean;

/** All requests of one player. */
export class Requests {
  private readonly open = new Set<Request>();
  private lastOpen = performance.now();

  /** `tell` adds CMCD data to a request before it is sent, and `admits` can withhold its response. */
  constructor(
    private readonly ahead?: Prefetched,
    private readonly tell: (context: LoaderContext) => void = () => undefined,
    private readonly admits: Admits = () => true,
  ) {}

  /** Creates a loader for one request of hls.js. `make` creates the hls.js loader inside it. */
  loader(make: LoaderFactory): Loader<LoaderContext> {
    this.lastOpen = performance.now();
    return new Request(make, this.open, this.tell, this.admits, this.ahead);
  }

  /** The ms since a request was last made, or seen to be open. */
  get idleFor(): number {
    if (this.open.size > 0) this.lastOpen = performance.now();
    return performance.now() - this.lastOpen;
  }

  /** Repeats all open requests. */
  renew(): void {
    this.ahead?.drop();
    for (const r of [...this.open]) r.renew();
  }

  /** Ends all open requests without a word to hls.js, which has forgotten some of them. */
  close(): void {
    for (const r of [...this.open]) r.destroy();
  }

  /** The URLs of the keys that are awaited. */
  openKeys(): string[] {
    return [...this.open].flatMap((r) => (r.key && r.context ? [r.context.url] : []));
  }

  /** Aborts their requests, which frees their turns at the edge. The caller must restart loading. */
  abandonKeys(): void {
    for (const r of [...this.open]) if (r.key) r.abandon();
  }
}

class Request implements Loader<LoaderContext> {
  private inner: Loader<LoaderContext>;
  private start: (() => void) | undefined;
  private aborted: (() => void) | undefined;
  key = false;
  /** Set while a prefetched file is awaited instead of a request. */
  private waiting: LoaderContext | undefined;

  constructor(
    private readonly make: LoaderFactory,
    private readonly open: Set<Request>,
    private readonly tell: (context: LoaderContext) => void,
    private readonly admits: Admits,
    private readonly ahead?: Prefetched,
  ) {
    this.inner = make();
  }

  get context(): LoaderContext | null {
    return this.waiting ?? this.inner.context;
  }

  get stats(): LoaderStats {
    return this.inner.stats;
  }

  load(context: LoaderContext, config: LoaderConfiguration, callbacks: LoaderCallbacks<LoaderContext>): void {
    const done =
      <A extends unknown[]>(then: ((...args: A) => void) | undefined) =>
      (...args: A): void => {
        this.open.delete(this);
        then?.(...args);
      };
    const { onError, onTimeout, onAbort } = callbacks;
    const onSuccess: typeof callbacks.onSuccess = (response, ...rest) => {
      if (this.admits(context, response)) callbacks.onSuccess(response, ...rest);
    };
    const ours = { ...callbacks, onSuccess: done(onSuccess), onError: done(onError), onTimeout: done(onTimeout), onAbort: done(onAbort) };
    this.key = 'keyInfo' in context;
    this.start = () => this.inner.load(context, { ...config }, ours);
    this.open.add(this);
    const fetched = context.rangeEnd ? undefined : this.ahead?.take(context.url);
    if (fetched) {
      this.wait(fetched, context, ours);
      return;
    }
    this.tell(context);
    this.start();
  }

  /** Answers with the prefetched file. If that fails, sends the request. */
  private wait(fetched: Promise<Fetched>, context: LoaderContext, callbacks: LoaderCallbacks<LoaderContext>): void {
    this.waiting = context;
    this.aborted = () => callbacks.onAbort?.(this.stats, context, null);
    fetched.then(
      ({ bytes, begun, answered, done }) => {
        if (this.waiting !== context) return; // repeated or aborted meanwhile
        const { stats } = this;
        stats.loading = { start: begun, first: answered, end: done };
        stats.loaded = stats.total = bytes.byteLength;
        const data = context.responseType === 'arraybuffer' ? bytes : new TextDecoder().decode(bytes);
        callbacks.onSuccess({ url: context.url, data, code: 200 }, stats, context, null);
      },
      () => {
        if (this.waiting !== context) return;
        this.waiting = undefined;
        this.start?.();
      },
    );
  }

  renew(): void {
    this.waiting = undefined;
    const { stats } = this.inner; // hls.js keeps a reference for its measurements
    this.inner.destroy();
    this.inner = this.make();
    this.inner.stats = Object.assign(stats, this.inner.stats);
    this.start?.();
  }

  abort(): void {
    const isInit = (this.context as Partial<FragmentLoaderContext> | null)?.frag?.sn === 'initSegment';
    if (!this.key && !isInit) this.abandon();
  }

  abandon(): void {
    const { waiting } = this;
    const wasOpen = this.open.delete(this);
    this.waiting = undefined;
    this.inner.abort();
    if (!waiting || !wasOpen) return;

    this.ahead?.abort(waiting.url);
    this.stats.aborted = true;
    this.aborted?.();
  }

  destroy(): void {
    this.open.delete(this);
    this.waiting = undefined;
    this.inner.destroy();
  }

  getCacheAge(): number | null {
    return this.inner.getCacheAge?.() ?? null;
  }

  getResponseHeader(name: string): string | null {
    return this.inner.getResponseHeader?.(name) ?? null;
  }
}
