import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { outageNotice } from '../src/bar/outage';
import type { Host } from '../src/host';
import { Player } from '../src/playback/player';
import { Screen } from '../src/ui/screen';
import { Viewing } from '../src/viewing';

vi.mock('../src/bar/controls', () => ({ controls: vi.fn(), addBar: vi.fn() }));

class Stream extends EventTarget {
  static all: Stream[] = [];
  readyState = 1;
  constructor() {
    super();
    Stream.all.push(this);
  }
  close(): void {
    this.readyState = 2;
  }
}

const session = { session: 's', video: 'v', state: 'active', node: 'edge-1', block_number: 1, expires_at: '2026-01-01T13:00:00Z', receipt: { decided_at: '2026-01-01T12:00:00Z' }, hls: 'https://edge.test/play/t/master.m3u8', events: 'https://edge.test/v1/sessions/s/events?ticket=t' };
const facts = { id: 'v', title: 'Film', duration_seconds: 60, gate: { words: 'hold a pass', needs: { kind: 'pass' }, rule: {}, contracts: [] } };

/** Runs a player against an edge that answers with the given statuses. */
async function watch(status: { facts: number; session: number }) {
  const fetched = vi.fn(async (url: string) => {
    const [code, body] = url.includes('/sessions') ? [status.session, session] : [status.facts, facts];
    return { ok: code < 300, status: code, headers: new Headers(), json: async () => (code < 300 ? { ...body } : { detail: 'refused' }) };
  });
  vi.stubGlobal('fetch', fetched);
  const screen = new Screen(document.createElement('div').attachShadow({ mode: 'open' }));
  const tell = vi.fn();
  const viewing = new Viewing('v', { edge: 'https://edge.test', link: () => 'https://edge.test/watch/v' } as Host, screen, tell);
  await viewing.run();
  return { viewing, fetched, tell, buttons: () => [...screen.overlay.querySelectorAll('button')].map((b) => b.textContent) };
}

beforeEach(() => {
  vi.useFakeTimers();
  Stream.all = [];
  vi.stubGlobal('EventSource', Stream);
  vi.spyOn(Player.prototype, 'start').mockReturnValue();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('a button keeps the focus when the card is drawn again', () => {
  const root = document.body.appendChild(document.createElement('div')).attachShadow({ mode: 'open' });
  const screen = new Screen(root);
  screen.showChoices(['a', 'b'].map((action) => ({ label: action, action, run: () => undefined })));
  screen.actions.querySelectorAll('button')[1]?.focus();
  screen.draw();
  expect(root.activeElement?.textContent).toBe('b');
});

it.each([
  ['the video was removed', 'Check again'],
  ['another session took its place', 'Watch here'],
])('a session that is closed because %s sends no more requests', async (detail, label) => {
  const { viewing, fetched, buttons } = await watch({ facts: 200, session: 201 });
  fetched.mockClear();
  Stream.all[0]?.dispatchEvent(new MessageEvent('state', { data: JSON.stringify({ ...session, state: 'closed', reason: 'closed', detail }) }));
  await vi.advanceTimersByTimeAsync(7_200_000);
  expect(Stream.all.map((s) => s.readyState)).toEqual([2]);
  expect(fetched).not.toHaveBeenCalled();
  expect(viewing.store.now.phase).toBe('closed');
  expect(buttons()).toEqual([label]);
});

it.each([
  [201, 'active'],
  [401, 'signed-out'],
])('a page that was loaded during an outage gets the facts when its session is answered with %i', async (code, phase) => {
  const status = { facts: 503, session: 503 };
  const { viewing, tell, buttons } = await watch(status);
  expect(viewing.store.now.phase).toBe('failed');
  Object.assign(status, { facts: 200, session: code });
  await vi.advanceTimersByTimeAsync(3_500); // the retry within 2 s, and the longest wait for the card
  expect(viewing.store.now.phase).toBe(phase);
  expect(tell).toHaveBeenCalledWith('facts', facts);
  expect(buttons().length > 0).toBe(phase === 'signed-out');
});

it('a stall by repeated 503s is explained until the video can play', () => {
  const video = document.createElement('video');
  const player = new Player(video, { refused: vi.fn(), broken: vi.fn() }) as unknown as { error(data: unknown): void };
  const notice = outageNotice(video, new window.AbortController().signal);
  const after = (...codes: number[]): string | null => {
    for (const code of codes) player.error({ response: { code } });
    return notice.textContent;
  };
  const ready = vi.spyOn(video, 'readyState', 'get').mockReturnValue(video.HAVE_ENOUGH_DATA);
  expect(after(503, 503)).toBe(''); // the buffer lasts
  ready.mockReturnValue(video.HAVE_CURRENT_DATA);
  expect(after(404, 503)).toBe('');
  expect(after(503)).toContain('cannot deliver this video');
  video.dispatchEvent(new Event('canplay'));
  expect(after(503)).toBe('');
});
