import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Player } from '../src/playback/player';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A film in the browser's own player, which is all that jsdom seems to have. */
function playing(duration = 600) {
  const video = document.createElement('video');
  const state = { paused: false };
  const play = vi.fn(async () => undefined);
  Object.defineProperties(video, {
    paused: { get: () => state.paused },
    duration: { value: duration },
    play: { value: play },
    load: { value: () => (video.currentTime = 0) },
  });
  const trouble = { refused: vi.fn(), broken: vi.fn() };
  const player = new Player(video, trouble);
  let edge = 'one.test';
  player.start('https://one.test/play/t/master.m3u8', (url) => url.replace('one.test', edge));
  video.currentTime = 42;
  return { video, player, trouble, play, state, moveTo: (other: string) => (edge = other) };
}

test('a picture that stands still is started again at its position, until the viewer is told', async () => {
  const { video, trouble, play } = playing();
  await vi.advanceTimersByTimeAsync(25_000);
  expect(trouble.refused).toHaveBeenCalledOnce();
  expect(play).toHaveBeenCalledTimes(2);
  video.dispatchEvent(new Event('loadedmetadata'));
  expect(video.currentTime).toBe(42);
  await vi.advanceTimersByTimeAsync(90_000);
  expect(trouble.broken.mock.calls).toEqual([['mediaStalled']]);
});

test.each([
  ['is paused', 600, true],
  ['waits for the transcoding', Infinity, false],
])('a film that %s has not stalled', async (_, duration, paused) => {
  const { trouble, state } = playing(duration);
  state.paused = paused;
  await vi.advanceTimersByTimeAsync(300_000);
  expect(trouble.refused).not.toHaveBeenCalled();
});

test('errors that are minutes apart never add up to a failure', async () => {
  const { video, trouble } = playing(Infinity);
  for (let i = 0; i < 10; i++) {
    video.dispatchEvent(new Event('error'));
    await vi.advanceTimersByTimeAsync(120_000);
  }
  expect(trouble.broken).not.toHaveBeenCalled();
});

test('a cut-off during the pause before a retry is final', async () => {
  const { video, player } = playing();
  video.dispatchEvent(new Event('error'));
  player.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(video.hasAttribute('src')).toBe(false);
});

test('the player follows its session to another edge', async () => {
  const { video, player, moveTo } = playing();
  moveTo('two.test');
  player.retry();
  await vi.advanceTimersByTimeAsync(1);
  expect(video.src).toBe('https://two.test/play/t/master.m3u8');
});
