import Hls from 'hls.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { requestPartsAhead } from '../src/playback/network/partsahead';
import { Prefetched } from '../src/playback/prefetch';

const folder = 'https://edge.test/play/t/';

/** A player 300 ms away, which begins with the last part of a key window. */
function following() {
  const parts = [0, 1, 2, 3, 4, 5, 6, 7].map((id) => {
    const sn = Math.floor(id / 4);
    const fragment = { sn, level: 0, decryptdata: { uri: `${folder}key/${sn}` } };
    return { fragment, index: id % 4, url: `${folder}part-${id}.m4s` };
  });
  const events = new EventTarget();
  const on = (name: string, then: (name: string, data: unknown) => void) =>
    events.addEventListener(name, (e) => then(name, (e as CustomEvent).detail));
  const emit = (name: string, id: number) =>
    events.dispatchEvent(new CustomEvent(name, { detail: { part: parts[id], frag: parts[id]?.fragment } }));

  const requests = new Map<string, AbortSignal | null | undefined>();
  const ahead = new Prefetched('', [], async (url, init) => {
    requests.set(String(url).slice(folder.length), init?.signal);
    return { ok: true, arrayBuffer: async () => new ArrayBuffer(1) } as Response;
  });
  const hls = { on, loadLevel: 0, levels: [{ details: { partList: parts } }] };
  requestPartsAhead(hls as unknown as Hls, ahead, 0.3);

  ahead.take(`${folder}key/0`);
  ahead.take(`${folder}part-3.m4s`);
  emit(Hls.Events.FRAG_LOADING, 3);
  return { ahead, emit, requests };
}

test('the next parts and their key are requested together, and none that hls.js has asked for', () => {
  const { emit, requests } = following();
  expect([...requests.keys()]).toEqual(['key/1', 'part-4.m4s', 'part-5.m4s', 'part-6.m4s']);

  emit(Hls.Events.FRAG_LOADED, 3);
  expect([...requests.keys()].slice(4)).toEqual(['part-7.m4s']);
});

test.each([Hls.Events.LEVEL_SWITCHING, Hls.Events.DESTROYING])('%s ends those requests', (event) => {
  const { emit, requests } = following();
  emit(event, 3);
  expect([...requests.values()].map((signal) => signal?.aborted)).toEqual([true, true, true, true]);
});

test('a part does not overtake the one that is being decrypted', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { ahead, emit } = following();
  const handedOut = vi.fn();

  emit(Hls.Events.FRAG_LOADED, 3);
  void ahead.take(`${folder}part-4.m4s`)?.then(handedOut);
  await vi.advanceTimersByTimeAsync(100);
  expect(handedOut).not.toHaveBeenCalled();

  emit(Hls.Events.BUFFER_APPENDING, 3);
  await vi.advanceTimersByTimeAsync(0);
  expect(handedOut).toHaveBeenCalledOnce();
});
