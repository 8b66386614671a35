// The position in the video: a range input with a mark at each chapter, the time, and a preview of where the pointer is.
import type { Chapter } from '../api/api';
import { clock } from '../text/clock';
import { make } from '../ui/dom';
import { t } from '../lang';
import type { Player } from '../playback/player';
import type { Sprites } from '../api/api';
import type { SidecarReader } from './sidecar';
import { Previews } from './previews';

const step = 5; // seconds, for the arrow keys

export class Seekbar {
  readonly time = make('span', { class: 'time' });
  /** The title of the chapter that plays. */
  readonly chapter = make('span', { class: 'chapter', dir: 'auto' });
  /** Says that the rest of the video is not ready yet. */
  readonly rest = make('span', { class: 'rest', role: 'status' });
  private readonly range = make('input', { id: 'seek', type: 'range', min: '0', step: 'any', 'aria-label': t('Position') });
  private readonly canvas = make('canvas');
  private readonly words = make('span');
  private readonly preview = make('div', { id: 'preview', 'aria-hidden': 'true' }, this.canvas, this.words);
  private readonly rail = make('div', { id: 'rail', 'aria-hidden': 'true' });
  readonly element = make('div', { class: 'track' }, this.preview, this.rail, this.range);
  private pictures: Previews | undefined;
  private chapters: Chapter[] = [];
  private marked = 0; // the length for which the marks were placed
  private dragging = false;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly player: Pick<Player, 'length' | 'ready' | 'waits'>,
    private readonly sidecars: SidecarReader,
    signal: AbortSignal,
  ) {
    this.preview.hidden = this.canvas.hidden = true;
    for (const what of ['timeupdate', 'durationchange', 'progress', 'seeking', 'seeked', 'ended']) video.addEventListener(what, () => this.follow(), { signal });
    const { range } = this;
    range.addEventListener('input', () => {
      this.dragging = true;
      this.fill('--played', Number(range.value));
      this.point(Number(range.value));
    });
    range.addEventListener('change', () => {
      this.dragging = false;
      video.currentTime = Number(range.value);
      this.leave();
    });
    range.addEventListener('keydown', (e) => {
      const by = { ArrowRight: step, ArrowUp: step, ArrowLeft: -step, ArrowDown: -step }[e.key];
      if (!by) return;
      e.preventDefault();
      e.stopPropagation();
      video.currentTime += by;
    });
    range.addEventListener('pointermove', (e) => {
      if (this.dragging || e.pointerType === 'touch') return;
      const { left, width } = this.rail.getBoundingClientRect();
      this.point(Math.min(1, Math.max(0, (e.clientX - left) / width)) * this.player.length);
    });
    range.addEventListener('pointerleave', () => this.dragging || this.leave());
  }

  /** Marks where the chapters start, and shows their titles. */
  mark(chapters: Chapter[]): void {
    this.chapters = chapters;
    this.marked = 0;
    this.follow();
  }

  /** Shows preview pictures from now on. */
  use(sprites: Sprites): void {
    this.pictures ??= new Previews(this.sidecars, sprites, this.canvas);
  }

  /** Removes all pictures of the film. */
  forget(): void {
    this.pictures?.forget();
    this.leave();
  }

  private follow(): void {
    const { length: duration, ready, waits } = this.player;
    const at = this.video.ended ? duration : Math.min(this.video.currentTime, duration);
    this.element.hidden = duration === Infinity; // a show in the browser's own player
    if (!Number.isFinite(duration) || this.dragging) return;
    this.fill('--played', at);
    this.fill('--ready', ready ?? duration);
    if (this.marked !== duration) this.placeMarks(duration);
    const rest = ready === undefined ? '' : waits ? t('This part plays as soon as it is ready') : t('The rest is being prepared');
    this.rest.classList.toggle('now', waits);
    if (this.rest.textContent !== rest) this.rest.textContent = rest;
    this.range.max = String(duration);
    this.range.value = String(at);
    const title = this.titleAt(at) ?? '';
    if (this.chapter.textContent !== title) this.chapter.textContent = title;
    this.range.setAttribute('aria-valuetext', t('{at} of {whole}', { at: clock(at), whole: clock(duration) }) + (title && `, ${title}`));
    this.time.textContent = `${clock(at)} / ${clock(duration)}`;
  }

  private fill(part: '--played' | '--ready', seconds: number): void {
    this.rail.style.setProperty(part, `${(100 * seconds) / this.player.length}%`);
  }

  private placeMarks(duration: number): void {
    this.marked = duration;
    this.rail.replaceChildren(...this.chapters.filter((c) => c.start > 0 && c.start < duration).map((c) => {
      const mark = make('i', { class: 'chapter-mark' });
      mark.style.left = `${(100 * c.start) / duration}%`;
      return mark;
    }));
  }

  private titleAt(time: number): string | undefined {
    return this.chapters.findLast((c) => c.start <= time)?.title;
  }

  /** Shows what is at a time of the video. */
  private point(time: number): void {
    const { length: duration, ready = duration } = this.player;
    if (!Number.isFinite(time) || !(duration > 0)) return;
    const about = time > ready ? t('not ready yet') : this.titleAt(time);
    this.words.textContent = about ? `${clock(time)} · ${about}` : clock(time);
    this.preview.hidden = false;
    void this.pictures?.show(time);
    // The preview stays within the bar.
    const half = this.preview.offsetWidth / 2;
    const { offsetWidth } = this.element;
    this.preview.style.left = `${Math.min(offsetWidth - half, Math.max(half, (time / duration) * offsetWidth))}px`;
  }

  private leave(): void {
    this.preview.hidden = true;
    this.pictures?.leave();
  }
}
