import { afterEach, describe, expect, it, vi } from 'vitest';
import { whenWatchable } from '../src/upcoming/absent';
import { Api } from '../src/api/api';
import { offerNext } from '../src/series/endcard';
import type { Parts } from '../src/parts';
import { Screen } from '../src/ui/screen';
import type { Seen } from '../src/playback/seen';
import { type Episode, progressOf } from '../src/series/list';
import { countdownText, nextLook, startsText } from '../src/upcoming/starts';
import { Store } from '../src/state';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  document.body.replaceChildren();
});

const newScreen = (): Screen =>
  new Screen(document.body.appendChild(document.createElement('div')).attachShadow({ mode: 'open' }));
const answer = (status: number, body: unknown): unknown => ({
  status,
  ok: status < 300,
  headers: new Headers(),
  json: async () => body,
});

describe('where a viewer continues', () => {
  const episodes: Episode[] = ['a', 'b', 'c', 'd'].map((id) => ({
    id,
    title: id,
    duration_seconds: 100,
    upcoming: id === 'd',
  }));
  const at = (seconds: number, when: number): Seen => ({ at: seconds, of: 100, when });
  it.each<[string, Record<string, Seen>, string]>([
    ['nothing watched', {}, 'start a 0'],
    ['in the middle of one', { a: at(10, 1), b: at(50, 2) }, 'continue b 0'],
    ['after the one finished last', { a: at(10, 1), b: at(100, 2) }, 'continue c 1'],
    ['a skipped one after the end', { a: at(100, 1), c: at(100, 2) }, 'continue b 2'],
    ['all watched, and one announced', { a: at(100, 1), b: at(100, 2), c: at(100, 3) }, 'again a 3'],
  ])('%s', (_, places, want) => {
    const { step, next, watched } = progressOf(episodes, (id) => places[id]);
    expect(`${step} ${next?.id} ${watched}`).toBe(want);
  });
});

describe('an announced video', () => {
  it('names its start in the viewer’s time', () => {
    vi.spyOn(navigator, 'languages', 'get').mockReturnValue(['en-GB']);
    const publish_at = new Date(2027, 11, 28, 18).toISOString();
    expect(startsText({ publish_at }, new Date(2027, 5).getTime())).toBe('Starts on 28 December, 18:00');
    expect(startsText({ publish_at }, new Date(2026, 5).getTime())).toBe('Starts on 28 December 2027, 18:00');
    expect(startsText({})).toBe('Starts soon');
    expect([1, 61_000, 90_000_000].map(countdownText)).toEqual(['0:01', '1:01', '1 day 1:00:00']);
  });

  it('spreads the requests of a crowd, and backs off after the start', () => {
    const range = (left: number, misses: number): number[] => [0, 1].map((random) => nextLook(left, misses, random));
    expect(range(10_000, 0)).toEqual([10_000, 14_000]);
    expect(range(1e10, 0)).toEqual([30_000, 60_000]);
    expect(range(-1, 1)).toEqual([1_000, 2_000]);
    expect(range(-1, 5_000)).toEqual([15_000, 30_000]);
  });

  it('counts down by the edge’s clock, and outlasts a failed request', async () => {
    vi.useFakeTimers({ now: new Date('2031-01-01'), toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });
    vi.spyOn(Math, 'random').mockReturnValue(0);
    const answers = [
      answer(200, {
        title: '<b>Launch',
        upcoming: true,
        publish_at: '2027-12-28T18:00:00Z',
        now: '2027-12-28T17:59:40Z',
      }),
      answer(503, {}),
      answer(200, { title: 'Published' }),
    ];
    vi.stubGlobal('fetch', async () => answers.shift());
    const screen = newScreen();
    const facts = whenWatchable({ screen, api: new Api(), second: vi.fn() }, 'v', false);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(screen.frame.querySelector('#notice b')?.textContent).toBe('<b>Launch');
    expect(screen.frame.querySelector('[role=timer]')?.textContent).toBe('0:15');
    expect(answers).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(16_000);
    expect((await facts)?.title).toBe('Published');
    expect(screen.frame.querySelector('#notice')).toBeNull();
  });
});

describe('the next episode', () => {
  async function atTheEnd(
    watchPage: boolean,
    next: Partial<Episode> = {},
  ): Promise<{ screen: Screen; assign: unknown }> {
    vi.useFakeTimers();
    const assign = vi.fn();
    vi.stubGlobal('location', { origin: 'https://edge.example', search: '', assign });
    vi.stubGlobal('fetch', async () =>
      answer(200, { id: 's', title: 'Boats', position: 1, count: 2, next: { id: 'b', title: 'Ribs', ...next } }),
    );
    const screen = newScreen();
    Object.defineProperty(screen.video, 'ended', { value: true });
    const about = { facts: { in_series: true } };
    offerNext(
      {
        api: new Api(),
        id: 'a',
        about,
        host: watchPage ? { keys: document } : {},
        screen,
        store: new Store(),
      } as Parts,
      new AbortController().signal,
    );
    await vi.advanceTimersByTimeAsync(9_000);
    expect(screen.frame.querySelector('#next h2')?.textContent).toBe('Ribs');
    expect(assign).not.toHaveBeenCalled();
    return { screen, assign };
  }

  it('starts after ten seconds on the watch page', async () => {
    const { assign } = await atTheEnd(true);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(assign).toHaveBeenCalledExactlyOnceWith('https://edge.example/watch/b?series=s');
  });

  it.each<[string, boolean, Partial<Episode>, (s: Screen) => unknown]>([
    ['after Escape', true, {}, () => document.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))],
    ['after seeking back', true, {}, (s) => s.video.dispatchEvent(new Event('seeking'))],
    ['if it is only announced', true, { upcoming: true }, () => undefined],
    ['in an embed', false, {}, () => undefined],
  ])('does not start %s', async (_, watchPage, next, act) => {
    const { screen, assign } = await atTheEnd(watchPage, next);
    act(screen);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(assign).not.toHaveBeenCalled();
  });
});
