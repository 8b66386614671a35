// Wraps the requests of hls.js while they are open, for four reasons:
//
// 1. Failover. Requests to a dead edge are repeated at another one without hls.js noticing. If
//    hls.js had to reload, it could drop its buffer and stall.
// 2. Content keys. Video and audio wait for the same key, which the edge may hold until it is
//    due. hls.js aborts the key request when one of them no longer needs its segment, for
//    example after a change of rendition, and the other would wait forever. So key requests
//    always run to completion.
// 3. Prefetched files (prefetch.ts) are not requested again.
// 4. An init segment with other tracks must not reach the MediaSource (tracks.ts).
import type { Prefetched, Fetched } from './prefetch';
import type { Loader, LoaderCallbacks, LoaderConfiguration, LoaderContext, LoaderResponse, LoaderStats } from 'hls.js';

type LoaderFactory = () => Loader<LoaderContext>;
type Admits = (context: LoaderContext, response: LoaderResponse) => boolean;

/** All requests of one player. */
export class Requests {
  private readonly open = new Set<Request>();

  /** `tell` adds CMCD data to a request before it is sent, and `admits` can withhold its response. */
  constructor(
    private readonly ahead?: Prefetched,
    private readonly tell: (context: LoaderContext) => void = () => undefined,
    private readonly admits: Admits = () => true,
  ) {}

  /** Creates a loader for one request of hls.js. `make` creates the hls.js loader inside it. */
  loader(make: LoaderFactory): Loader<LoaderContext> {
    return new Request(make, this.open, this.tell, this.admits, this.ahead);
  }

  /** Repeats all open requests. */
  renew(): void {
    for (const r of [...this.open]) r.renew();
  }
}

class Request implements Loader<LoaderContext> {
  private inner: Loader<LoaderContext>;
  private start: (() => void) | undefined;
  private key = false;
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
    if (this.key) return;
    this.open.delete(this);
    this.waiting = undefined;
    this.inner.abort();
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
