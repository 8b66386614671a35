// The scrolling list of lines. It follows the picture until the viewer scrolls, and is a single tab stop.
import { t } from '../lang';
import { clock } from '../text/clock';
import { make } from '../ui/dom';
import { type Line, lineAt, timeOfWord } from './lines';
import { Rows } from './rows';

/** How many lines each key moves. */
const steps: Record<string, number> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -6,
  PageDown: 6,
  Home: -Infinity,
  End: Infinity,
};

const lineOf = (e: Event): number => Number((e.target as Element).closest('button')?.value ?? -1);

export class LineList {
  readonly element = make('div', { id: 'transcript-lines', role: 'group', 'aria-label': t('Transcript') });
  readonly back = make('button', { type: 'button', 'data-action': 'transcript-follow' }, t('Back to the current line'));
  private readonly rows: Rows;
  private current = -1;
  private isFollowing = true;
  /** Where the list was last seen, and its size then. */
  private placed = { top: 0, size: '' };
  private contentOf = (line: number): (Node | string)[] => [this.lines[line]?.text ?? ''];

  constructor(
    private readonly lines: readonly Line[],
    private readonly language: string,
    private readonly seek: (seconds: number) => void,
  ) {
    this.rows = new Rows(this.element, lines.length, (line) => this.makeRow(line));
    this.element.onclick = (e) => this.play(lineOf(e), e.target as Element);
    this.element.onkeydown = (e) => this.keyPressed(e);
    this.element.onscroll = () => {
      this.noteScrolling();
      this.rows.fillView();
      this.notePlace();
    };

    this.back.hidden = true;
    this.back.onclick = () => {
      this.follow(true);
      this.focus(this.current); // the button has disappeared
    };
  }

  /** Marks the line that is spoken at a time. */
  showTime(seconds: number): void {
    const line = lineAt(this.lines, seconds);
    if (line !== this.current) {
      this.rows.at(this.current)?.removeAttribute('aria-current');
      this.rows.at(line)?.setAttribute('aria-current', 'true');
      this.current = line;
    }

    this.noteScrolling(); // its event comes only with the next frame
    if (this.isFollowing) this.reveal(Math.max(0, line));
  }

  follow(isFollowing: boolean): void {
    this.isFollowing = isFollowing;
    this.back.hidden = isFollowing;
    if (isFollowing) this.reveal(Math.max(0, this.current));
  }

  /** Scrolls to a line, unless it is in view. Unlike scrollIntoView, this leaves the page where it is. */
  reveal(line: number): void {
    const { element } = this;
    this.rows.fillAround(line);
    const row = this.rows.at(line);
    if (!row) return;

    const above = row.offsetTop - element.scrollTop;
    const room = element.clientHeight - row.offsetHeight;
    if (above < 0 || above > room) element.scrollTop = row.offsetTop - Math.max(0, room / 4);
    this.notePlace();
    if (!element.contains(document.activeElement)) this.moveTabStop(line);
  }

  /** Changes what the lines show. */
  redraw(contentOf: (line: number) => (Node | string)[]): void {
    this.contentOf = contentOf;
    for (const line of this.rows.existing) this.rows.at(line)?.lastElementChild?.replaceChildren(...contentOf(line));
  }

  private makeRow(line: number): HTMLElement {
    const { start } = this.lines[line] as Line;
    const time = make('small', {}, `${clock(start)} `);
    const words = make('span', { dir: 'auto', lang: this.language }, ...this.contentOf(line));
    const row = make('button', { type: 'button', value: String(line), 'data-start': String(start) }, time, words);
    row.tabIndex = line === this.rows.kept ? 0 : -1;
    if (line === this.current) row.setAttribute('aria-current', 'true');
    return row;
  }

  private get size(): string {
    return `${this.element.clientWidth} ${this.element.clientHeight} ${this.element.scrollHeight}`;
  }

  private notePlace(): void {
    this.placed = { top: this.element.scrollTop, size: this.size };
  }

  /** Stops following if the viewer has scrolled. The browser also scrolls when the layout changes. */
  private noteScrolling(): void {
    if (this.element.scrollTop !== this.placed.top && this.size === this.placed.size) this.follow(false);
  }

  /** Plays a line from its start, or from a match in it. */
  private play(line: number, pressed: Element): void {
    const row = this.rows.at(line);
    if (!row) return;

    const match = pressed.closest('mark') ?? row.querySelector('mark[data-selected]') ?? row.querySelector('mark');
    let offset = 0;
    for (let before = match?.previousSibling; before; before = before.previousSibling)
      offset += before.textContent?.length ?? 0;
    const time = timeOfWord(this.lines[line] as Line, offset);

    this.moveTabStop(line);
    this.seek(time);
    this.showTime(time);
    this.follow(true);
  }

  private keyPressed(e: KeyboardEvent): void {
    const step = steps[e.key];
    if (!step || e.altKey || e.ctrlKey || e.metaKey) return;

    e.preventDefault();
    this.follow(false);
    this.focus(lineOf(e) + step);
  }

  private focus(wanted: number): void {
    const line = Math.max(0, Math.min(this.lines.length - 1, wanted));
    this.reveal(line);
    this.moveTabStop(line);
    this.rows.at(line)?.focus({ preventScroll: true });
  }

  private moveTabStop(line: number): void {
    if (line === this.rows.kept) return;

    this.rows.at(this.rows.kept)?.setAttribute('tabindex', '-1');
    this.rows.at(line)?.setAttribute('tabindex', '0');
    this.rows.kept = line;
  }
}
