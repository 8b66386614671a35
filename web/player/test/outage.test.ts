import Hls, { type ErrorData } from 'hls.js';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Api, problemOf } from '../src/api/api';
import { textOf } from '../src/card/texts';
import { Fallback } from '../src/playback/network/fallback';
import { pauseDuringOutages } from '../src/shop/outage';
import { exchange } from '../src/signin/exchange';
import { Store } from '../src/state';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** Signs in at an edge that first answers with these problems. */
function signIn(...problems: { status: number; field?: string }[]) {
  const verify = async (): Promise<void> => {
    const p = problems.shift();
    if (p) throw await problemOf(Response.json({ ...p, type: 'unavailable', detail: 'the cluster has no origin' }, p));
  };
  const issued = { message: 'sign in', expires_at: new Date(Date.now() + 300_000).toISOString() };
  const sign = vi.fn(async () => ({ issued, signature: '0x1' }));

  const store = new Store();
  return { store, sign, done: exchange({ api: { verify } as unknown as Api, store }, sign, () => false) };
}

test('a sign-in waits out an outage, and says so in words for customers', async () => {
  const { store, sign, done } = signIn({ status: 503 }, { status: 503 });
  await vi.advanceTimersByTimeAsync(10_000);
  await done;

  expect(sign).toHaveBeenCalledOnce();
  expect(textOf(store.now)).toEqual({
    title: 'Temporarily unavailable',
    text: 'The server is unavailable at the moment. This page tries again by itself.',
  });
});

test.each([401, 503])('a message that is refused with %d is replaced once', async (status) => {
  const refusal = { status, field: '/message' };
  await signIn(refusal).done;

  const { sign, done } = signIn(refusal, refusal);
  await expect(done).rejects.toThrow();
  expect(sign).toHaveBeenCalledTimes(2);
});

test('a missing rendition leads to the smallest, then to each other one, and later back', () => {
  const fallback = new Fallback();
  const after = (code: number, type = 'main'): number => {
    const frag = { type, url: 'https://edge.example/play/ticket/720p/4.m4s' };
    fallback.note({ details: Hls.ErrorDetails.FRAG_LOAD_ERROR, frag, response: { code } } as ErrorData, 3);
    return fallback.level;
  };

  expect([after(403), after(503, 'audio')]).toEqual([-1, -1]);
  expect([after(503), after(503), after(503), after(503)]).toEqual([0, 1, 2, 0]);
  vi.advanceTimersByTime(10_000);
  expect(fallback.level).toBe(-1);
});

test('the link for buying pauses while the edge reaches no origin', async () => {
  let readiness = 'ready\nsoon: no-origin';
  vi.stubGlobal('fetch', async () => new Response(readiness));
  const shop = { href: 'https://origin.example/buy?sale=1', textContent: 'Buy' };
  const link = document.body.appendChild(Object.assign(document.createElement('a'), shop));

  void pauseDuringOutages(link);
  await vi.waitFor(() => expect(link.href).toBe(''));
  expect(link.textContent).toMatch(/temporarily unavailable/);

  readiness = 'ready';
  await vi.advanceTimersByTimeAsync(10_000);
  await vi.waitFor(() => expect([link.href, link.textContent]).toEqual([shop.href, 'Buy']));
});
