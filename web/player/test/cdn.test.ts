import { afterEach, expect, it, vi } from 'vitest';
import { atEdge, isAtCdn } from '../src/playback/cdn';
import { PlaybackReports } from '../src/playback/cmcd';
import { Outbox } from '../src/playback/reports/outbox';
import { Route } from '../src/session/edges';

const session = 'https://edge.example/play/secret/';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('finds a segment of the CDN at the edge', () => {
  const url = 'https://cdn.example/films/segments/v1/720p-2/17/bafkrei.m4s';
  expect(isAtCdn(url)).toBe(true);
  expect(atEdge(url, `${session}master.m3u8`)).toBe(`${session}720p-2/17.m4s`);
});

it('gives the renewed ticket to the edge in use, and none to the CDN', () => {
  const url = 'https://cdn.example/segments/v1/720p/17/bafkrei.m4s';
  const route = new Route(session, ['https://other.example']);
  route.ticket = 'renewed';
  route.next();
  expect(route.here(url)).toBe(url);
  expect(route.here(atEdge(url, `${session}master.m3u8`))).toBe('https://other.example/play/renewed/720p/17.m4s');
});

it('leaves the files of the edge alone', () => {
  for (const file of ['720p/17.m4s', '720p/init.mp4', 'key/3']) {
    expect(isAtCdn(session + file)).toBe(false);
    expect(atEdge(session + file, `${session}master.m3u8`)).toBe(session + file);
  }
});

it('sends a heartbeat every 20 s while segments come from the CDN', async () => {
  const sent: number[] = [];
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.stubGlobal('fetch', async () => sent.push(now));
  const reports = new PlaybackReports(
    document.createElement('video'),
    new Outbox(() => `${session}cmcd`),
    Promise.resolve(),
  );
  await Promise.resolve();
  for (; now < 50_000; now += 2_000) reports.stillWatching();
  expect(sent).toEqual([20_000, 40_000]);
});
