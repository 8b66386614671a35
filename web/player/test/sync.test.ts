import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Position } from '../src/playback/position';
import { claimSeen, mergeSeen, noteSeen, seen, stoppedAt } from '../src/playback/seen';
import { PositionSync } from '../src/playback/sync';

const stored = (at: number, age: number, video = 'v') => ({
  video,
  position_seconds: at,
  duration_seconds: 100,
  age_seconds: age,
});
const fetched = vi.fn();
const sent = (): string[] => fetched.mock.calls.flatMap(([, request]) => request.body ?? []);

beforeEach(() => {
  localStorage.clear();
  fetched.mockReset().mockImplementation(async () => Response.json({ wallet: '0xA', positions: [stored(40, 60)] }));
  vi.stubGlobal('fetch', fetched);
});
afterEach(() => vi.unstubAllGlobals());

/** Opens a session of 0xA, and waits for the edge's answer. */
async function opened({
  linked,
  positionUrl = 'https://edge.example/p',
}: {
  linked?: number;
  positionUrl?: string;
} = {}) {
  const video = document.createElement('video');
  Object.defineProperties(video, { played: { value: { length: 1 } }, readyState: { value: 4 } });
  const position = new Position(video);
  position.resumeAt(stoppedAt('v'), linked);
  const sync = new PositionSync('v', video, position, { positionUrl }, true);
  sync.listen(new AbortController().signal);
  const resume = vi.spyOn(sync as unknown as { resume(): Promise<void> }, 'resume'); // begin does not wait for it
  sync.begin('0xA');
  video.currentTime = position.start;
  await resume.mock.results[0]?.value;
  return { video, sync };
}

it('starts at the newer of the two positions, unless a link says where', async () => {
  expect((await opened()).video.currentTime).toBe(40);
  expect((await opened({ linked: 0 })).video.currentTime).toBe(0);
  noteSeen('v', 70, 100, localStorage, Date.now() - 120_000);
  expect((await opened()).video.currentTime).toBe(40);
  noteSeen('v', 70, 100);
  expect((await opened()).video.currentTime).toBe(70);
});

it("does not start at another wallet's position, even if the edge fails", async () => {
  claimSeen('0xB');
  noteSeen('v', 70, 100);
  fetched.mockRejectedValue(new TypeError('offline'));
  expect((await opened()).video.currentTime).toBe(0);
  expect(seen('v')).toBeUndefined();
  expect(fetched).toHaveBeenCalledOnce();
});

it('sends a position once, and not while playing', async () => {
  const { video, sync } = await opened();
  video.dispatchEvent(new Event('timeupdate'));
  expect(sent()).toEqual([]);
  video.dispatchEvent(new Event('pause'));
  video.dispatchEvent(new Event('pause'));
  video.currentTime = 50;
  sync.end();
  expect(sent()).toEqual(['{"position_seconds":40}', '{"position_seconds":50}']);
});

it('sends nothing to an edge that keeps no positions', async () => {
  const { video, sync } = await opened({ positionUrl: '' });
  video.currentTime = 50;
  sync.end();
  expect(fetched).not.toHaveBeenCalled();
});

it("merges the library's positions with the browser's", () => {
  noteSeen('v', 70, 100);
  mergeSeen({ wallet: '0xA', positions: [stored(40, 60), stored(30, 60, 'w')] });
  expect([seen('v')?.at, seen('w')?.at]).toEqual([70, 30]);
});
