import type Hls from 'hls.js';
import type { ErrorData } from 'hls.js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Resume } from '../src/playback/network/resume';

test('loading has been given up only if playback stands still with no request open or planned', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const media = { currentTime: 5 };
  const resume = new Resume({ on: vi.fn(), media } as unknown as Hls);

  expect(resume.hasGivenUp(true, 60_000), 'a seek within the buffer').toBe(false);
  media.currentTime = 20;
  expect(resume.hasGivenUp(true, 60_000), 'another one').toBe(false);
  expect(resume.hasGivenUp(true, 0), 'a slow request').toBe(false);
  expect(resume.hasGivenUp(true, 9_000)).toBe(true);

  resume.later({} as ErrorData);
  expect(resume.hasGivenUp(true, 9_000), 'a backoff').toBe(false);
});
