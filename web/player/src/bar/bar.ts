// The control bar of the player. It is loaded after the first frame; until then, and if it cannot be loaded, the browser's own
// controls are there.
import { make } from '../ui/dom';
import { spoken, t } from '../lang';
import { addStyle } from '../ui/screen';
import { keep, savesData, settings } from '../playback/settings';
import type { Captions } from '../api/api';
import type { Parts } from '../parts';
import { inViewersLanguage, languageOf } from '../text/language';
import { isPreview } from '../preview/id';
import { copyLink } from './sharing';
import css from './bar.css?inline';
import { CaptionTracks, firstTrack } from './captions';
import { downloadButton } from './download';
import { SidecarReader } from './sidecar';
import { fullScreen } from './fullscreen';
import { liveControls } from './live';
import { check, list, Menu } from './menu';
import { outageNotice } from './outage';
import { Seekbar } from './seekbar';
import { airPlayButton, pictureInPicture } from './screens';
import { change, tool } from './tools';
import { audioName, captionName } from './tracknames';
import { hideWhenIdle, pointer } from './visible';

const speeds = [0.5, 0.75, 1, 1.25, 1.5, 1.75, 2];

export function startBar(parts: Parts, signal: AbortSignal): void {
  const { screen, player, about, store } = parts;
  const { frame, video } = screen;
  addStyle(frame.getRootNode() as ShadowRoot, css);
  const sidecars = new SidecarReader(player);
  const seekbar = new Seekbar(video, player, sidecars, signal);

  const play = tool('play', t('Play'), 'play-pause', () => (video.paused ? void video.play().catch(() => undefined) : video.pause()));
  const bigPlay = tool('play', t('Play'), 'big-play', () => {
    video.focus({ preventScroll: true }); // the button disappears
    void video.play().catch(() => undefined);
  });
  bigPlay.id = 'big-play';
  bigPlay.tabIndex = -1; // the keyboard has the button in the bar
  bigPlay.addEventListener('dblclick', () => void fullScreen(frame, video)); // the first click paused the video
  const sound = tool('sound', t('Mute'), 'mute', () => (video.muted = !video.muted));
  const volume = make('input', { id: 'volume', type: 'range', min: '0', max: '1', step: '0.05', 'aria-label': t('Volume') });
  volume.addEventListener('input', () => {
    video.volume = Number(volume.value);
    video.muted = video.volume === 0;
  });
  const showPlaying = (): void => {
    change(play, video.paused ? 'play' : 'pause', video.paused ? t('Play') : t('Pause'));
    bigPlay.hidden = !video.paused;
  };
  const showSound = (): void => {
    const off = video.muted || video.volume === 0;
    change(sound, off ? 'muted' : 'sound', off ? t('Sound on') : t('Mute'));
    volume.value = String(off ? 0 : video.volume);
  };
  for (const what of ['play', 'pause', 'emptied']) video.addEventListener(what, showPlaying, { signal });
  video.addEventListener('volumechange', () => {
    showSound();
    keep({ volume: video.volume, muted: video.muted });
  }, { signal });

  const tracks = new CaptionTracks(sidecars, video, player.native ? [] : (about.facts?.captions ?? []), captionName, signal);
  const showCaptions = (index: number): void => {
    tracks.show(index);
    captions.setAttribute('aria-pressed', String(index >= 0));
  };
  const chooseCaptions = (index: number): void => {
    showCaptions(index);
    keep({ captions: languageOf(tracks.all[index]?.language) });
  };
  const captions = tool('captions', t('Captions'), 'captions', () => chooseCaptions(tracks.shown >= 0 ? -1 : nextTrack(tracks.all)));
  captions.hidden = tracks.all.length === 0;

  const { audio } = player;
  const chooseAudio = (value: string): void => {
    const automatic = tracks.shown === firstTrack(tracks.all, audio.language);
    audio.choose(Number(value));
    if (!automatic) return;
    showCaptions(firstTrack(tracks.all, audio.language)); // forced captions go with the spoken language
    menu.select('captions', String(tracks.shown));
  };
  const audioList = (): HTMLElement =>
    list({
      label: t('Audio track'),
      id: 'audio',
      value: String(audio.playing),
      options: audio.all.map((track, i) => [String(i), audioName(track, i, audio.all)]),
      choose: chooseAudio,
    });

  const gear = tool('settings', t('Settings'), 'settings', () => undefined);
  const menu = new Menu(gear, () => [
    list({ label: t('Speed'), id: 'speed', value: String(video.playbackRate), options: speeds.map((s) => [String(s), s === 1 ? t('Normal') : `${new Intl.NumberFormat(spoken()).format(s)}×`]), choose: (v) => setSpeed(video, Number(v)) }),
    ...(player.levels().length > 1
      ? [list({ label: t('Quality'), id: 'quality', value: String(player.chosen), options: [['-1', t('Automatic')], ...player.levels().map((l): [string, string] => [String(l.index), `${l.height}p`])], choose: (v) => player.choose(Number(v)) })]
      : []),
    ...(audio.all.length > 1 ? [audioList()] : []),
    ...(tracks.all.length > 0
      ? [list({ label: t('Captions'), id: 'captions', value: String(tracks.shown), options: [['-1', t('None')], ...tracks.all.map((c, i): [string, string] => [String(i), captionName(c)])], choose: (v) => chooseCaptions(Number(v)) })]
      : []),
    check(t('Save data'), 'save-data', savesData(), (save) => {
      keep({ save });
      player.limit();
    }),
    // A site that opens the sessions has its own login, which the watch page does not know.
    ...(parts.host.backend || isPreview(parts.id) ? [] : copyLink(parts, true)),
    ...(about.facts?.captions?.length ? downloadButton(parts, () => about.facts?.captions?.[tracks.shown >= 0 ? tracks.shown : nextTrack(about.facts.captions)]) : []),
  ], frame, signal);

  const [live, interrupted] = liveControls(video, player.show, !!about.facts?.rehearsal, signal);
  const bar = make(
    'div', { id: 'bar', part: 'controls', role: 'group', 'aria-label': t('Controls') }, seekbar.element,
    make('div', { class: 'row' }, play, sound, volume, live, seekbar.time,
      seekbar.chapter, seekbar.rest, make('span', { class: 'gap' }), captions, gear, ...pictureInPicture(video, signal), ...airPlayButton(video, signal),
      tool('full', t('Full screen'), 'full-screen', () => void fullScreen(frame, video))),
  );
  frame.append(outageNotice(video, signal), interrupted, bigPlay, bar, menu.element);
  video.controls = false;
  hideWhenIdle(frame, video, () => menu.open || player.waits, signal);
  pointer(frame, video, signal);
  if (about.facts?.in_series) void import('../series/episode').then((m) => m.offerNext(parts, signal), () => undefined);

  // The choices of the last visit.
  const { speed, volume: loud, muted } = settings();
  if (speed) video.defaultPlaybackRate = video.playbackRate = speed;
  if (loud !== undefined) video.volume = loud;
  if (muted) video.muted = true;
  const begin = (): void => {
    const { sprites, captions: all = [], chapters = [] } = about.facts ?? {};
    seekbar.mark(chapters);
    if (sprites && !savesData()) seekbar.use(sprites);
    showCaptions(tracks.shown >= 0 ? tracks.shown : firstTrack(all.length === tracks.all.length ? all : [], audio.language));
  };
  store.listen((now, before) => {
    if (signal.aborted || now.phase === before.phase) return;
    if (now.phase === 'active') begin();
    else if (before.phase === 'active') {
      // Nothing of the film outlasts the right to watch.
      seekbar.forget();
      tracks.forget();
      menu.toggle(false);
      if (document.pictureInPictureElement === video) void document.exitPictureInPicture().catch(() => undefined);
    }
  });
  showPlaying();
  showSound();
  begin();
}

export function setSpeed(video: HTMLVideoElement, speed: number): void {
  video.defaultPlaybackRate = video.playbackRate = speed; // the default stays when the session is renewed
  keep({ speed });
}

/** The track that the captions button turns on: in the viewer's language, or else the first. */
function nextTrack(all: Captions[]): number {
  const found = inViewersLanguage(all.map((c) => (c.forced ? '' : c.language)), settings().captions);
  return found >= 0 ? found : Math.max(0, all.findIndex((c) => !c.forced));
}
