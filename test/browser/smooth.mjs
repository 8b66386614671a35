// Detects stalls and jumps from events and media times. Wall-clock time is not used, because a
// busy machine shows frames late.
import assert from 'node:assert/strict';
import { timed } from './tiers.mjs';

/** Runs in the page: records the video element's events and frames. */
function follow() {
  const video = document.querySelector('video') ?? document.querySelector('streamgate-player').shadowRoot.querySelector('video');
  const seen = { stood: [], frames: [] };
  window.smooth = seen;
  for (const name of ['waiting', 'seeking', 'emptied', 'error']) {
    video.addEventListener(name, () => seen.stood.push(`${name} at ${video.currentTime}`));
  }
  const next = (_, frame) => {
    seen.frames.push({ at: frame.presentationTime, mediaTime: frame.mediaTime });
    video.requestVideoFrameCallback(next);
  };
  video.requestVideoFrameCallback(next);
}

export function watchSmoothness(page) {
  return page.evaluate(follow);
}

/**
 * Checks that playback has not failed or gone back since watchSmoothness, and in a timed run that it
 * has not stalled or jumped. Prints the longest gap between two frames.
 */
export async function assertSmooth(page, t) {
  const { stood, frames } = await page.evaluate(() => window.smooth);
  assert.deepEqual(timed ? stood : stood.filter((s) => /^(emptied|error)/.test(s)), [], 'playback stalled, jumped or failed');
  let longest = 0;
  let jump = 0;
  frames.forEach((f, i) => {
    if (i === 0) return;
    const before = frames[i - 1];
    assert.ok(f.mediaTime >= before.mediaTime, `frame ${i} is at ${f.mediaTime} s, after one at ${before.mediaTime} s`);
    longest = Math.max(longest, f.at - before.at);
    jump = Math.max(jump, f.mediaTime - before.mediaTime);
  });
  t.diagnostic(`${frames.length} frames; longest gap ${longest.toFixed(0)} ms, ${(jump * 1000).toFixed(0)} ms of video`);
}
