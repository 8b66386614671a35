import type { LoaderContext } from 'hls.js';
import { expect, test, vi } from 'vitest';
import { TrackChange } from '../src/playback/tracks';

const initSegment = { frag: { sn: 'initSegment', type: 'main' } } as unknown as LoaderContext;

/** A show of sound alone plays at 2 s, and its picture begins at 10 s. */
function beforeThePicture() {
  const video = Object.assign(new EventTarget(), { currentTime: 2, readyState: 4, error: null as object | null });
  const restart = vi.fn();
  const tracks = new TrackChange(video as unknown as HTMLVideoElement, restart);
  const admits = (boxes: string): boolean => {
    const data = new ArrayBuffer(boxes.length);
    new Uint8Array(data).set(new TextEncoder().encode(boxes));
    return tracks.admits(initSegment, { url: '', data });
  };
  expect(admits('smhd')).toBe(true);
  tracks.loads({ sn: 5, start: 10 });
  expect(admits('vmhd smhd')).toBe(false);
  return { video, restart };
}

test('playback starts again when it reaches the picture, and not before', () => {
  const { video, restart } = beforeThePicture();
  video.dispatchEvent(new Event('timeupdate'));
  expect(restart).not.toHaveBeenCalled();
  video.currentTime = 9.9;
  video.dispatchEvent(new Event('timeupdate'));
  expect(restart).toHaveBeenCalledWith(10.05);
});

test('an element that fails before the picture starts again there', () => {
  const { video, restart } = beforeThePicture();
  video.error = { message: 'OnMediaSinkAudioError' };
  video.dispatchEvent(new Event('error'));
  expect(restart).toHaveBeenCalledWith(10.05);
});
