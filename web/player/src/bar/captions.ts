// Shows captions while hls.js plays: it was built without them, because few videos have some. The browser draws them.
import type { Captions } from '../api/api';
import { settings } from '../playback/settings';
import { inViewersLanguage, languageOf } from '../text/language';
import type { SidecarReader, SidecarFile } from './sidecar';

/** Parses WebVTT as the origin writes it. */
export function cuesOf(text: string): { from: number; to: number; top: boolean; text: string }[] {
  const seconds = (clock: string): number => clock.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  return text.split('\n\n').flatMap((block) => {
    const [, from, to, more, words] = /^([\d:.]+) --> ([\d:.]+)(.*)\n([\s\S]+)$/.exec(block.trim()) ?? [];
    return from && to && words ? [{ from: seconds(from), to: seconds(to), top: more === ' line:0', text: words }] : [];
  });
}

/** The track to begin with: the one that the viewer chose last, or else one that everybody needs; -1 for none. */
export function firstTrack(all: Captions[], spoken = ''): number {
  const { captions } = settings();
  if (captions) return all.findIndex((c) => !c.forced && languageOf(c.language) === languageOf(captions));
  return all.findIndex((c) => c.forced && languageOf(c.language) === languageOf(spoken));
}

/** The track that the captions button turns on: in the viewer's language, or else the first. */
export function nextTrack(all: Captions[]): number {
  const languages = all.map((c) => (c.forced ? '' : c.language));
  const found = inViewersLanguage(languages, settings().captions);
  const first = all.findIndex((c) => !c.forced);
  return found >= 0 ? found : Math.max(0, first);
}

/** The path of a track as one WebVTT file. The edge sends it only while the viewer may watch. */
export const wholeTrackPath = ({ playlist }: Captions): string => playlist.replace(/[^/]+$/, 'all.vtt');

const ahead = 8; // seconds

export class CaptionTracks {
  /** The number of the track that is shown; -1 for none. */
  shown = -1;
  private readonly tracks = new Map<number, TextTrack>(); // an element keeps its tracks for ever
  private readonly loaded = new Set<string>();
  private files: Promise<SidecarFile[]> | undefined;
  private stop = new AbortController();

  constructor(
    private readonly sidecars: SidecarReader,
    private readonly video: HTMLVideoElement,
    readonly all: Captions[],
    private readonly nameOf: (c: Captions) => string,
    off: AbortSignal,
  ) {
    for (const what of ['timeupdate', 'seeking']) video.addEventListener(what, () => void this.load(), { signal: off });
  }

  /** Whether a track of the element is one of these. */
  owns(track: TextTrack): boolean {
    return [...this.tracks.values()].includes(track);
  }

  show(index: number): void {
    for (const t of this.tracks.values()) t.mode = 'disabled';
    this.stop.abort();
    this.stop = new AbortController();
    this.files = undefined;
    this.shown = index;
    const chosen = this.all[index];
    if (!chosen) return;
    let track = this.tracks.get(index);
    if (!track) {
      track = this.video.addTextTrack(chosen.sounds ? 'captions' : 'subtitles', this.nameOf(chosen), languageOf(chosen.language));
      this.tracks.set(index, track);
    }
    track.mode = 'showing';
    void this.load();
  }

  /** Removes all text, because the viewer may no longer watch. */
  forget(): void {
    const was = this.shown;
    for (const track of this.tracks.values()) {
      track.mode = 'hidden'; // cues of a disabled track cannot be reached
      for (const cue of [...(track.cues ?? [])]) track.removeCue(cue);
    }
    this.loaded.clear();
    this.show(-1);
    this.shown = was;
  }

  /** Loads the captions of the next seconds. Their keys are those that playback has needed already. */
  private async load(): Promise<void> {
    const { shown, video } = this;
    const { signal } = this.stop;
    const track = this.tracks.get(shown);
    const chosen = this.all[shown];
    if (!track || !chosen || track.mode === 'disabled') return;
    this.files ??= this.sidecars.files(chosen.playlist);
    const files = await this.files.catch(() => (this.files = undefined));
    for (const p of files ?? []) {
      const id = `${shown} ${p.number}`;
      if (p.to < video.currentTime || p.from > video.currentTime + ahead || this.loaded.has(id) || !this.sidecars.has(p)) continue;
      this.loaded.add(id);
      try {
        const text = new TextDecoder().decode(await this.sidecars.read(p, signal));
        if (!signal.aborted) for (const c of cuesOf(text)) this.add(track, c);
        else this.loaded.delete(id);
      } catch {
        this.loaded.delete(id); // tried again with the next event
      }
    }
  }

  private add(track: TextTrack, { from, to, top, text }: ReturnType<typeof cuesOf>[number]): void {
    const id = `${from} ${to} ${text}`;
    if (track.cues?.getCueById(id)) return; // long captions are in several files
    const cue = new VTTCue(from, to, text);
    cue.id = id;
    if (top) cue.line = 0;
    track.addCue(cue);
    this.video.dispatchEvent(new Event('cueadded')); // for captionlift.ts
  }
}
