// Which captions are shown, and their button. With hls.js the page loads them (captions.ts); the browser's own player
// loads them itself, and lists them as text tracks of the element.
import type { Captions } from '../api/api';
import { t } from '../lang';
import type { Parts } from '../parts';
import { keep, settings } from '../playback/settings';
import { languageOf } from '../text/language';
import { CaptionTracks, firstTrack, nextTrack } from './captions';
import type { SidecarReader } from './sidecar';
import { tool } from './tools';
import { captionName } from './tracknames';

export class CaptionChoice {
  readonly button = tool('captions', t('Captions'), 'captions', () => this.toggle());
  private readonly loaded: CaptionTracks;
  private chosen: string | undefined; // a name, because several tracks can have one language; empty for none

  constructor(
    private readonly parts: Parts,
    sidecars: SidecarReader,
    signal: AbortSignal,
  ) {
    const { video } = parts.screen;
    this.loaded = new CaptionTracks(sidecars, video, parts.about.facts?.captions ?? [], captionName, signal);
    // The tracks come and go with the source, for example when AirPlay begins or ends.
    video.textTracks.addEventListener('addtrack', () => parts.player.native && this.restore(), { signal });
    video.addEventListener('loadedmetadata', () => this.restore(), { signal });
    for (const event of ['change', 'removetrack'])
      video.textTracks.addEventListener(event, () => this.draw(), { signal });
  }

  get all(): Captions[] {
    if (!this.parts.player.native) return this.loaded.all;
    return this.nativeTracks.map(({ label, language }) => ({ title: label, language, playlist: '' }));
  }

  /** The number of the track that is shown; -1 for none. */
  get shown(): number {
    if (!this.parts.player.native) return this.loaded.shown;
    return this.nativeTracks.findIndex((track) => track.mode === 'showing');
  }

  /** Shows a track, and remembers its language for other videos. */
  choose(index: number): void {
    const track = this.all[index];
    this.chosen = track ? captionName(track) : '';
    keep({ captions: languageOf(track?.language) });
    this.show(index);
  }

  /** Shows the viewer's choice again after a start. */
  restore(): void {
    const neverChosen = this.chosen === undefined && settings().captions === undefined;
    const named = this.all.flatMap((track, i) => (captionName(track) === this.chosen ? [i] : []));
    if (this.chosen === '') this.show(-1);
    else if (named.includes(this.shown)) this.show(this.shown);
    else if (neverChosen && this.parts.player.native)
      this.show(this.shown); // the device's settings decide
    else this.show(named[0] ?? this.automatic);
  }

  /** Runs `change`, which chooses another audio track. Forced captions go with the spoken language. */
  whileAudioChanges(change: () => void): void {
    const wasAutomatic = this.shown === this.automatic;
    change();
    if (!wasAutomatic) return;
    this.chosen = undefined;
    this.show(this.automatic);
  }

  /** The track that is shown, or else the one that the button would turn on. */
  forDownload(): Captions | undefined {
    const { all } = this.loaded;
    const shown = this.all[this.shown];
    return all.find((track) => shown && captionName(track) === captionName(shown)) ?? all[nextTrack(all)];
  }

  /** Removes all text, because the viewer may no longer watch. */
  forget(): void {
    this.loaded.forget();
  }

  private get automatic(): number {
    return firstTrack(this.all, this.parts.player.audio.language);
  }

  private get nativeTracks(): TextTrack[] {
    const isText = (track: TextTrack): boolean => track.kind === 'subtitles' || track.kind === 'captions';
    return [...this.parts.screen.video.textTracks].filter((track) => isText(track) && !this.loaded.owns(track));
  }

  private toggle(): void {
    this.choose(this.shown >= 0 ? -1 : nextTrack(this.all));
  }

  private show(index: number): void {
    const { native } = this.parts.player;
    this.loaded.show(native ? -1 : index);
    for (const [i, track] of this.nativeTracks.entries()) track.mode = native && i === index ? 'showing' : 'disabled';
    this.draw();
  }

  private draw(): void {
    this.button.hidden = this.all.length === 0;
    this.button.setAttribute('aria-pressed', String(this.shown >= 0));
  }
}
