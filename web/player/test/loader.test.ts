import type { Loader, LoaderCallbacks, LoaderConfiguration, LoaderContext } from 'hls.js';
import { describe, expect, it, vi } from 'vitest';
import type { Prefetched, Fetched } from '../src/playback/prefetch';
import { Requests } from '../src/playback/loader';
import { eventually } from './eventually';

/** A request as the browser would make it, in the test's hands. */
class Answer {
  context: LoaderContext | null = null;
  stats = { loaded: 0 } as Loader<LoaderContext>['stats'];
  callbacks: LoaderCallbacks<LoaderContext> | undefined;
  aborted = false;
  destroyed = false;
  load(context: LoaderContext, _: LoaderConfiguration, callbacks: LoaderCallbacks<LoaderContext>): void {
    this.context = context;
    this.callbacks = callbacks;
  }
  abort(): void {
    this.aborted = true;
    if (this.context) this.callbacks?.onAbort?.(this.stats, this.context, null);
  }
  destroy(): void {
    this.destroyed = true;
  }
  answer(): void {
    if (this.context) this.callbacks?.onSuccess({ url: '', data: 'k', code: 200 }, this.stats, this.context, null);
  }
}

function ask(context: object, fetched?: Promise<Fetched>) {
  const made: Answer[] = [];
  const requests = new Requests(fetched && ({ take: () => fetched, drop: vi.fn(), abort: vi.fn() } as unknown as Prefetched));
  const loader = requests.loader(() => {
    const r = new Answer();
    made.push(r);
    return r;
  });
  const callbacks = { onSuccess: vi.fn(), onError: vi.fn(), onTimeout: vi.fn(), onAbort: vi.fn() };
  loader.load({ url: '/key/3', responseType: 'arraybuffer', ...context } as LoaderContext, {} as LoaderConfiguration, callbacks);
  return { made, requests, loader, callbacks, at: (i: number) => made[i] as Answer };
}
const key = { keyInfo: {} };

describe('a request', () => {
  it('is repeated at another edge, and the first caller gets the answer', () => {
    const { made, requests, loader, callbacks, at } = ask({});
    const { stats } = loader; // as hls.js keeps it
    stats.loaded = 17;
    requests.renew();
    expect(at(0).destroyed).toBe(true);
    expect(at(1).context?.url).toBe('/key/3');
    expect(loader.stats).toBe(stats);
    expect(at(1).stats).toBe(stats);
    expect(stats.loaded).toBe(0);
    at(1).answer();
    expect(callbacks.onSuccess).toHaveBeenCalledOnce();
    requests.renew(); // it is there
    expect(made).toHaveLength(2);
  });

  it('is aborted on request and not repeated', () => {
    const { made, requests, loader, callbacks, at } = ask({});
    loader.abort();
    expect(at(0).aborted).toBe(true);
    expect(callbacks.onAbort).toHaveBeenCalledOnce();
    requests.renew();
    expect(made).toHaveLength(1);
  });

  it('is not repeated after the player is destroyed', () => {
    const { made, requests, loader } = ask({});
    loader.destroy();
    requests.renew();
    expect(made).toHaveLength(1);
  });
});

describe.each(Object.entries({ 'a content key': key, 'an init segment': { frag: { sn: 'initSegment' } } }))('%s', (_, context) => {
  it('keeps loading when one of two callers aborts', () => {
    const { loader, callbacks, at } = ask(context);
    loader.abort();
    expect(at(0).aborted).toBe(false);
    at(0).answer();
    expect(callbacks.onSuccess).toHaveBeenCalledOnce();
    expect(callbacks.onAbort).not.toHaveBeenCalled();
  });
});

describe('a prefetched file', () => {
  const here: Fetched = { bytes: new TextEncoder().encode('#EXTM3U').buffer as ArrayBuffer, begun: 1, answered: 2, done: 3 };

  it('is not requested again', async () => {
    const { at, callbacks, loader } = ask({ responseType: 'text' }, Promise.resolve(here));
    await eventually(() => expect(callbacks.onSuccess).toHaveBeenCalledOnce());
    expect(callbacks.onSuccess.mock.calls[0]?.[0]).toMatchObject({ data: '#EXTM3U', code: 200 });
    expect(loader.stats).toMatchObject({ loaded: 7, total: 7, loading: { start: 1, first: 2, end: 3 } });
    expect(at(0).context).toBeNull();
  });

  it('is requested if the prefetch failed', async () => {
    const { at } = ask({}, Promise.reject(new Error('status 503')));
    await eventually(() => expect(at(0).context?.url).toBe('/key/3'));
  });

  it('is requested at another edge, and answered once', async () => {
    let come: (f: Fetched) => void = () => undefined;
    const { at, requests, callbacks } = ask({}, new Promise((done) => (come = done)));
    requests.renew();
    expect(at(1).context?.url).toBe('/key/3');
    come(here);
    await Promise.resolve();
    at(1).answer();
    expect(callbacks.onSuccess).toHaveBeenCalledOnce();
  });

  it('tells hls.js of an abort, which would otherwise wait for ever', () => {
    const { callbacks, loader } = ask({}, new Promise(() => undefined));
    loader.abort();
    expect(callbacks.onAbort).toHaveBeenCalledOnce();
    expect(loader.stats.aborted).toBe(true);
  });

  it('is not delivered after an abort', async () => {
    const { callbacks, loader } = ask({}, Promise.resolve(here));
    loader.destroy();
    await Promise.resolve();
    expect(callbacks.onSuccess).not.toHaveBeenCalled();
  });
});
