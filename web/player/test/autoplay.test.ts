import { expect, test } from 'vitest';
import { Autoplay } from '../src/playback/autoplay';

/** An element without a picture that has failed with this message. */
function failedWith(message: string) {
  const video = Object.assign(new EventTarget(), { muted: false, videoWidth: 0, error: { message } });
  const change = (event: string, state: Partial<typeof video>) =>
    Object.assign(video, state).dispatchEvent(new Event(event));
  return { video, change, autoplay: new Autoplay(video as unknown as HTMLVideoElement) };
}

test('without an audio device, sound alone is muted until the picture comes', () => {
  const { video, change, autoplay } = failedWith('OnMediaSinkAudioError');
  expect(autoplay.muteIfNoDevice()).toBe(true);
  expect(autoplay.silenced).toBe(true);
  expect(autoplay.muteIfNoDevice(), 'playback would restart for ever').toBe(false);
  change('resize', { videoWidth: 0 });
  expect(video.muted).toBe(true);
  change('resize', { videoWidth: 320 });
  expect(video.muted).toBe(false);
});

test('the picture does not unmute a video that the viewer has muted since', () => {
  const { video, change, autoplay } = failedWith('OnMediaSinkAudioError');
  autoplay.muteIfNoDevice();
  change('volumechange', { muted: false });
  change('volumechange', { muted: true });
  change('resize', { videoWidth: 320 });
  expect(video.muted).toBe(true);
});

test('other failures leave the sound on', () => {
  const { video, autoplay } = failedWith('PIPELINE_ERROR_DECODE');
  expect(autoplay.muteIfNoDevice()).toBe(false);
  expect(video.muted).toBe(false);
});
