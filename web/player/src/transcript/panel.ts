// The open transcript. It has text only while the player has the video, and only in the elements of its body.
import './panel.css';
import type { Captions } from '../api/api';
import { nextTrack, wholeTrackPath } from '../bar/captions';
import { captionName } from '../bar/tracknames';
import { t } from '../lang';
import type { Parts } from '../parts';
import { languageOf } from '../text/language';
import { make } from '../ui/dom';
import { type Line, linesOf } from './lines';
import { LineList } from './list';
import { Search } from './search';
import { searchBar } from './searchbar';

const loadWithin = 60_000; // ms; an edge with a cold cache reads a file for every few seconds of video

type State =
  | { phase: 'empty' }
  | { phase: 'loading'; url: string; request: AbortController }
  | { phase: 'failed'; url: string }
  | { phase: 'shown'; list: LineList };

export class Panel {
  private readonly choice = make('select', { id: 'transcript-track', 'aria-label': t('Language') });
  private readonly body = make('div');
  private state: State = { phase: 'empty' };
  private tracks: Captions[] = [];
  private chosen: string | undefined; // the name of the track that the viewer chose here

  constructor(
    private readonly parts: Parts,
    private readonly details: HTMLDetailsElement,
    private readonly note: HTMLElement,
  ) {}

  start(): void {
    const { store, screen } = this.parts;
    this.note.before(this.choice);
    this.note.after(this.body);
    this.choice.onchange = () => {
      this.chosen = this.choice.selectedOptions[0]?.text;
      void this.load();
    };

    const update = (): void => this.update();
    store.listen(update);
    this.details.addEventListener('toggle', update);
    addEventListener('resize', update);
    // Signing out empties the element at once, but changes the state only when the edge has answered.
    for (const event of ['emptied', 'timeupdate', 'seeking']) screen.video.addEventListener(event, update);
    // The back/forward cache freezes the page before that event.
    addEventListener('pagehide', () => this.enter({ phase: 'empty' }));
    update();
  }

  private get mayWatch(): boolean {
    return this.parts.store.now.phase === 'active' && this.parts.player.playing;
  }

  /** The address of the selected track, at the edge in use and with the newest ticket. */
  private get url(): string {
    const track = this.tracks[this.choice.selectedIndex];
    return track ? this.parts.player.url(wholeTrackPath(track)) : '';
  }

  private update(): void {
    const tracks = this.parts.about.facts?.captions ?? [];
    if (!this.details.open || !this.mayWatch || tracks.length === 0) {
      this.enter({ phase: 'empty' }, this.mayWatch ? '' : t('The transcript is available while you can watch.'));
      return;
    }

    const { state } = this;
    if (state.phase === 'empty' || JSON.stringify(tracks) !== JSON.stringify(this.tracks)) {
      this.offer(tracks);
      void this.load();
    } else if (state.phase === 'shown') {
      state.list.showTime(this.parts.screen.video.currentTime);
    } else if (state.phase === 'failed') {
      if (state.url !== this.url) void this.load();
    } else if (new URL(state.url).origin !== new URL(this.url).origin) {
      void this.load(); // an edge that has died may never answer
    }
  }

  /** Lists the tracks, and selects the viewer's choice, or else the one that is shown or in the viewer's language. */
  private offer(tracks: Captions[]): void {
    const shown = [...this.parts.screen.video.textTracks].find((track) => track.mode === 'showing');
    const candidates = [
      tracks.findIndex((track) => captionName(track) === this.chosen),
      tracks.findIndex((track) => !track.forced && captionName(track) === shown?.label), // forced ones omit most lines
      nextTrack(tracks),
    ];

    this.tracks = tracks;
    this.choice.replaceChildren(...tracks.map((track) => new Option(captionName(track))));
    this.choice.selectedIndex = candidates.find((index) => index >= 0) ?? 0;
  }

  private async load(): Promise<void> {
    const { url } = this;
    const request = new AbortController();
    const loading: State = { phase: 'loading', url, request };
    this.enter(loading, t('Loading'));

    const timer = setTimeout(() => request.abort(), loadWithin);
    const vtt = await fetch(url, { signal: request.signal, cache: 'no-store' })
      .then((response) => (response.ok ? response.text() : undefined))
      .catch(() => undefined);
    clearTimeout(timer);
    if (this.state !== loading || !this.mayWatch) return;

    if (vtt === undefined) this.showFailure(url);
    else this.show(linesOf(vtt));
  }

  private showFailure(url: string): void {
    const retry = make('button', { type: 'button', 'data-action': 'transcript-retry' }, t('Try again'));
    retry.onclick = () => void this.load();
    this.enter({ phase: 'failed', url }, t('The transcript could not be loaded.'), retry);
  }

  private show(lines: Line[]): void {
    const { video } = this.parts.screen;
    const language = languageOf(this.tracks[this.choice.selectedIndex]?.language);
    const list = new LineList(lines, language, (seconds) => {
      video.currentTime = seconds;
      video.scrollIntoView({ block: 'nearest' }); // on a phone, the panel is below it
      void video.play().catch(() => undefined); // the browser may want a click on the player
    });

    this.enter({ phase: 'shown', list }, '', searchBar(new Search(lines), list), list.element, list.back);
    list.showTime(video.currentTime);
  }

  /** Changes the state, and drops the request or the text of the last one. */
  private enter(state: State, note = '', ...content: Node[]): void {
    if (this.state.phase === 'loading') this.state.request.abort();
    this.state = state;
    this.details.dataset.transcript = state.phase;
    if (this.note.textContent !== note) this.note.textContent = note; // screen readers announce each assignment

    const focused = document.activeElement;
    const losesFocus = this.body.contains(focused) || (focused === this.choice && state.phase === 'empty');
    if (losesFocus) this.details.querySelector('summary')?.focus({ preventScroll: true });
    this.choice.hidden = state.phase === 'empty'; // even a single track's name says whether it is automatic
    this.body.replaceChildren(...content);
  }
}
