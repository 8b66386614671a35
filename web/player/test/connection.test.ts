import { afterEach, expect, test, vi } from 'vitest';
import { firstLimits } from '../src/playback/network/connection';
import { keep, type Settings } from '../src/playback/settings';

afterEach(() => {
  localStorage.clear();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test.each<[string, number, Partial<Settings>, number]>([
  ['a first visit', 20, {}, 1_250_000],
  ['a first visit from afar', 200, {}, 500_000],
  ['a return on cable', 20, { line: 50e6 }, 5_000_000],
  ['the same phone on a train', 200, { line: 50e6 }, 500_000],
  ['a return after a slow connection', 20, { line: 1e6 }, 1],
  ['the data saver', 20, { line: 50e6, save: true }, 1],
])('the first rendition of an embedded player for %s', (_, roundTrip, settings, bitrate) => {
  const entry = (name: string, ms: number, transferSize: number) => ({
    name,
    requestStart: 5,
    responseStart: 5 + ms,
    transferSize,
  });
  const entries: Record<string, unknown> = {
    navigation: [entry('https://blog.test/', 900, 300)],
    resource: [entry('https://edge.test/embed.js', 1, 0), entry('https://edge.test/v1/videos/v', roundTrip, 300)],
  };
  vi.spyOn(performance, 'getEntriesByType').mockImplementation((type) => entries[type] as PerformanceEntryList);
  vi.stubGlobal('screen', { width: 360, height: 780 });
  vi.stubGlobal('devicePixelRatio', 2);
  keep(settings);

  expect(firstLimits('https://edge.test/v1/videos/v/sessions')).toEqual({ bitrate, height: 720 });
});
