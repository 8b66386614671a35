import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type CatchUp, usesAppleWebKit, Show } from '../src/playback/show';

beforeEach(
  () => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] }).advanceTimersByTime(1),
);
afterEach(() => void vi.useRealTimers());

/** A viewer of a show whose newest part ends at 100 s, this many ms after playback began. */
function watching(since: number, loaded = 100, catchUp: CatchUp = 'speed') {
  const video = document.createElement('video');
  Object.defineProperties(video, {
    paused: { value: false },
    buffered: { value: { length: 1, end: () => loaded } },
    play: { value: async () => undefined },
  });
  const stuck = vi.fn();
  const show = new Show(video, stuck, catchUp);
  const read = (end: string) =>
    show.read({ live: true, m3u8: `#EXTM3U\n${end}\n`, edge: 100, age: 0, partTarget: 0.5, partList: null }, 1);
  const at = (time: number, event = 'timeupdate') => {
    video.currentTime = time;
    video.dispatchEvent(new Event(event));
    return [video.currentTime, video.playbackRate];
  };
  read('# run=0 interrupted=false');
  at(90, 'playing');
  vi.advanceTimersByTime(since);
  return { show, video, read, at, stuck };
}

test('a slow start is skipped once, if the live edge is loaded', () => {
  const { at } = watching(500);
  expect(at(98)).toEqual([99, 1]);
  expect(at(98)).toEqual([98, 1.25]);
  expect(watching(500, 99).at(98)).toEqual([98, 1.25]);
});

test('later, a viewer catches up without missing anything, unless far behind', () => {
  const { at } = watching(5_000);
  expect(at(98)).toEqual([98, 1.25]);
  expect(at(98.9)).toEqual([98.9, 1.08]);
  expect(at(99)).toEqual([99, 1]);
  expect(at(98.9)).toEqual([98.9, 1]);
  expect(at(94)).toEqual([99, 1]);
});

test('a viewer who cannot speed up keeps more buffer, and jumps when far behind', () => {
  const { at } = watching(5_000, 100, 'jump');
  expect(at(97.8)).toEqual([97.8, 1]);
  expect(at(95)).toEqual([95, 1]);
  expect(at(93)).toEqual([98, 1]);
});

test.each([
  ['(iPhone; CPU iPhone OS 17_1 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/120.0 Mobile', true],
  ['(Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.1 Safari/605.1.15', true],
  ['(Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/120.0 Safari/537.36', false],
  ['(X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0', false],
])('%s has the engine of Apple: %s', (agent, apples) => {
  expect(usesAppleWebKit(`Mozilla/5.0 ${agent}`)).toBe(apples);
});

test('stalls after the start add up to 5 s of buffer, and calm takes it away', () => {
  const { show, at } = watching(500);
  at(99, 'waiting');
  expect(show.edge).toBe(99);
  vi.advanceTimersByTime(5_000);
  for (let i = 0; i < 20; i++) at(99, 'waiting');
  expect(show.edge).toBe(95);
  vi.advanceTimersByTime(31_000);
  at(95);
  expect(show.edge).toBeCloseTo(95.3);
});

test.each(['pause', 'seeking'])('after %s, a viewer stays behind until they return', (event) => {
  const { show, video, at } = watching(5_000);
  at(98);
  at(20, event);
  expect(at(21)).toEqual([21, 1]);
  show.rejoin();
  expect([show.following, video.currentTime]).toEqual([true, 99]);
});

test('playlists tell of an interruption, a new connection and the end', () => {
  const { show, read } = watching(0);
  expect([read('# run=0 interrupted=true'), show.interrupted]).toEqual([false, true]);
  expect([read('# run=7 interrupted=false'), show.interrupted]).toEqual([true, false]);
  expect([read('#EXT-X-ENDLIST'), show.running, show.edge]).toEqual([false, false, null]);
});

test.each([
  ['stalls at the end', 99, 99, 1],
  ['plays on', 96, 98, 0],
  ['stalls far from the end', 20, 20, 0],
])('after the show, only a stall at its end counts as stuck: a viewer who %s', (_, from, to, times) => {
  const { read, at, stuck } = watching(5_000);
  at(from, 'waiting');
  vi.advanceTimersByTime(5_000);
  expect(stuck).not.toHaveBeenCalled();
  read('#EXT-X-ENDLIST');
  at(to);
  vi.advanceTimersByTime(5_000);
  expect(stuck).toHaveBeenCalledTimes(times);
});

test('a browser that has the media and stands still starts again at the live edge, each time later', () => {
  const { read, stuck } = watching(0);
  const wait = (ms: number) => {
    vi.advanceTimersByTime(ms);
    read('# run=0 interrupted=false');
    vi.advanceTimersByTime(1);
    return stuck.mock.calls.flat();
  };
  expect(wait(0)).toEqual([]);
  expect(wait(3_000)).toEqual([]);
  expect(wait(1_000)).toEqual([99]);
  expect(wait(3_000)).toEqual([99]);
  expect(wait(1_000)).toEqual([99, 99]);
});

test('a stall for lack of media, and slow progress, restart nothing', () => {
  const [starved, slow] = [watching(0, 91), watching(0)];
  for (let second = 0; second < 20; second++) {
    slow.video.currentTime += 0.1;
    for (const { read } of [starved, slow]) read('# run=0 interrupted=false');
    vi.advanceTimersByTime(1_000);
  }
  expect([starved.stuck.mock.calls, slow.stuck.mock.calls]).toEqual([[], []]);
});

test('a stall casts doubt on the edge only while the show goes on', () => {
  const { show, read } = watching(0);
  expect(show.expectsMedia).toBe(true);
  read('# run=0 interrupted=true');
  expect(show.expectsMedia).toBe(false);
  read('#EXT-X-ENDLIST');
  expect(show.expectsMedia).toBe(false);
});

test('a distant viewer keeps more delay, and slows down to gain it', () => {
  const { show, at } = watching(5_000);
  show.setDistance(0.02);
  expect(show.edge).toBe(99);

  show.setDistance(0.3);
  expect(show.edge).toBeCloseTo(97.98);
  expect(at(99)).toEqual([99, 0.93]);
  expect(at(98)).toEqual([98, 1]);
  expect(at(97)).toEqual([97, 1.25]);
});

test('a slow jump is not followed by the next at once', () => {
  const { at } = watching(5_000, 92);
  expect(at(91)[0]).toBe(99);
  vi.advanceTimersByTime(6_000);
  expect(at(91)[0]).toBe(91);
  vi.advanceTimersByTime(10_000);
  expect(at(91)[0]).toBe(99);
});
