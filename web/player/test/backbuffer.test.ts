import type Hls from 'hls.js';
import { expect, test, vi } from 'vitest';
import { trimBetweenParts } from '../src/playback/backbuffer';

test('a show is trimmed after its newest part, and whole segments by hls.js', () => {
  const partList = [{ relurl: 'part-7.m4s' }, { relurl: 'part-8.m4s' }];
  const hls = { config: { backBufferLength: 30 }, latestLevelDetails: { partList }, on: vi.fn(), trigger: vi.fn() };
  const video = { currentTime: 59, buffered: { length: 1, start: () => 0 } };
  trimBetweenParts(hls as unknown as Hls, video as unknown as HTMLVideoElement);
  const buffered = (part: unknown) => hls.on.mock.calls[0]?.[1]('hlsFragBuffered', { part });

  buffered(partList[1]);
  video.currentTime = 61;
  buffered(partList[0]);
  expect([hls.config.backBufferLength, hls.trigger.mock.calls]).toEqual([Infinity, []]);
  buffered(partList[1]);
  buffered(null);
  expect(hls.trigger.mock.calls).toEqual([['hlsBufferFlushing', { startOffset: 0, endOffset: 31, type: null }]]);
  expect(hls.config.backBufferLength).toBe(30);
});
