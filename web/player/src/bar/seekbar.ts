// The position in the video: a range input, the time, and a preview of where the pointer is.
import type { Chapter } from '../api';
import { clock } from '../clock';
import { make } from '../dom';
import { t } from '../lang';
import type { Player } from '../player';
import type { Sprites } from '../api';
import type { SidecarReader } from './sidecar';
import { Previews } from './previews';

const step = 5; // seconds, for the arrow keys

export class Seekbar {
  readonly time = make('span', { class: 'time' });
  /** Says that the rest of the video is not ready yet. */
  readonly rest = make('span', { class: 'rest', role: 'status' });
  private readonly range = make('input', { id: 'seek', type: 'range', min: '0', step: 'any', 'aria-label': t('Position') });
  private readonly canvas = make('canvas');
  private readonly words = make('span');
  private readonly preview = make('div', { id: 'preview', 'aria-hidden': 'true' }, this.canvas, this.words);
  readonly element = make('div', { class: 'track' }, this.preview, this.range);
  private pictures: Previews | undefined;
  /** Their names are shown where the pointer is. */
  chapters: Chapter[] = [];
  private dragging = false;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly player: Pick<Player, 'length' | 'ready' | 'waits'>,
    private readonly sidecars: SidecarReader,
    signal: AbortSignal,
  ) {
    this.preview.hidden = this.canvas.hidden = true;
    for (const what of ['timeupdate', 'durationchange', 'progress', 'seeking', 'seeked']) video.addEventListener(what, () => this.follow(), { signal });
    const { range } = this;
    range.addEventListener('input', () => {
      this.dragging = true;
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
      const { left, width } = range.getBoundingClientRect();
      this.point(Math.min(1, Math.max(0, (e.clientX - left) / width)) * this.player.length);
    });
    range.addEventListener('pointerleave', () => this.dragging || this.leave());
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
    const { currentTime: at } = this.video;
    const { length: duration, ready, waits } = this.player;
    if (!Number.isFinite(duration) || this.dragging) return;
    this.range.style.setProperty('--ready', ready === undefined ? '' : `${(100 * ready) / duration}%`);
    const rest = ready === undefined ? '' : waits ? t('This part plays as soon as it is ready') : t('The rest is being prepared');
    this.rest.classList.toggle('now', waits);
    if (this.rest.textContent !== rest) this.rest.textContent = rest;
    this.range.max = String(duration);
    this.range.value = String(at);
    this.range.setAttribute('aria-valuetext', t('{at} of {whole}', { at: clock(at), whole: clock(duration) }));
    this.time.textContent = `${clock(at)} / ${clock(duration)}`;
  }

  /** Shows what is at a time of the video. */
  private point(time: number): void {
    const { length: duration, ready = duration } = this.player;
    if (!Number.isFinite(time) || !(duration > 0)) return;
    const about = time > ready ? t('not ready yet') : this.chapters.findLast((c) => c.start <= time)?.title;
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
