import Hls, { type FragBufferedData } from 'hls.js';
import { expect, onTestFinished, test } from 'vitest';
import { PartAwareAbr } from '../src/playback/partrate';

test('the estimate of the line follows parts of any size within seconds', () => {
  const source = 6e6;
  const hls = new Hls({ abrController: PartAwareAbr });
  onTestFinished(() => hls.destroy());
  Object.defineProperty(hls, 'levels', { value: [{ maxBitrate: source }] });
  const after = (parts: number, loaded: number, line: number): number => {
    const end = 40 + (8000 * loaded) / line;
    const stats = { loaded, loading: { start: 0, first: 40, end }, parsing: { end } };
    const data = { frag: { type: 'main', sn: 1, stats }, part: { stats, duration: 0.5 } };
    for (let i = 0; i < parts; i++) hls.trigger(Hls.Events.FRAG_BUFFERED, data as unknown as FragBufferedData);
    return hls.bandwidthEstimate;
  };
  expect(after(100, 10_000, 1e9), 'a still picture').toBeGreaterThan(source / 0.7);
  expect(after(1, 375_000, 1.5e6)).toBeLessThan(source);
  expect(after(100, 45_000, 1.5e6) / 1.5e6).toBeCloseTo(1);
  expect(after(12, 45_000, 20e6)).toBeGreaterThan(source / 0.7);
});

test('neither the wait for a key nor a slow beginning lowers the estimate', () => {
  const hls = new Hls({ abrController: PartAwareAbr });
  onTestFinished(() => hls.destroy());
  const after = (loaded: number, ms: number, keyWait: number): number => {
    const stats = { loaded, loading: { start: 0, first: 20, end: 20 + ms }, parsing: { end: 20 + ms + keyWait } };
    const frag = { type: 'main', sn: 1, bitrate: 5e6, stats };
    hls.trigger(Hls.Events.FRAG_BUFFERED, { frag } as unknown as FragBufferedData);
    return hls.bandwidthEstimate / 1e6;
  };

  expect(after(100_000, 800, 0)).toBeCloseTo(1);
  expect(after(1_000_000, 200, 0)).toBeCloseTo(40);
  expect(after(1_000_000, 200, 6_000)).toBeCloseTo(40);
  expect(after(1_000_000, 8_000, 0)).toBeLessThan(2);
});

test('a better rendition needs less headroom only while the buffer is long', () => {
  const hls = new Hls({ abrController: PartAwareAbr });
  onTestFinished(() => hls.destroy());
  const shareWith = (len: number): number => {
    Object.defineProperty(hls, 'mainForwardBufferInfo', { value: { len }, configurable: true });
    const stats = { loaded: 100_000, loading: { start: 0, first: 20, end: 400 }, parsing: { end: 400 } };
    const frag = { type: 'main', sn: 1, bitrate: 1e6, stats };
    hls.trigger(Hls.Events.FRAG_BUFFERED, { frag } as unknown as FragBufferedData);
    return hls.config.abrBandWidthUpFactor;
  };

  expect([4, 12, 6].map(shareWith)).toEqual([0.7, 0.85, 0.7]);
});
