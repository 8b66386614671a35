// The controls for the sound.
import { t } from '../lang';
import type { Autoplay } from '../playback/autoplay';
import { keep } from '../playback/settings';
import { make } from '../ui/dom';
import { change, tool } from './tools';

interface SoundControls {
  mute: HTMLElement;
  volume: HTMLElement;
  /** Lies on the picture while the browser's autoplay rules keep it muted. */
  unmute: HTMLElement;
}

export function soundControls(video: HTMLVideoElement, autoplay: Autoplay, signal: AbortSignal): SoundControls {
  const mute = tool('sound', t('Mute'), 'mute', () => (video.muted = !video.muted));
  const volume = make('input', {
    id: 'volume',
    type: 'range',
    min: '0',
    max: '1',
    step: '0.05',
    'aria-label': t('Volume'),
  });
  volume.addEventListener('input', () => {
    video.volume = Number(volume.value);
    video.muted = video.volume === 0;
  });
  const unmute = tool('sound', t('Sound on'), 'unmute', () => {
    video.focus({ preventScroll: true }); // the button disappears
    video.muted = false;
  });
  unmute.id = 'unmute';
  unmute.append(t('Sound on'));

  const draw = (): void => {
    const off = video.muted || video.volume === 0;
    change(mute, off ? 'muted' : 'sound', off ? t('Sound on') : t('Mute'));
    volume.value = String(off ? 0 : video.volume);
    unmute.hidden = !autoplay.silenced;
  };
  const changed = (): void => {
    draw();
    if (!autoplay.silenced) keep({ volume: video.volume, muted: video.muted });
  };
  video.addEventListener('volumechange', changed, { signal });
  draw();
  return { mute, volume, unmute };
}
