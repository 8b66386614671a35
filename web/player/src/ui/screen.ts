// What one player shows: the video, or a message with buttons in its place. Contains no decisions.
import type { VideoFacts } from '../api/api';
import { type Choice, button } from './choice';
import { make } from './dom';
import { say, spoken, t } from '../lang';
import css from './screen.css?inline';
import { blank, type Page } from '../state';

export { button, type Choice };

const sheets = new Map<string, CSSStyleSheet>(); // shared by all players of a page

/** Adds a style. Unlike a style element, a style sheet object needs no permission of the page's Content Security Policy. */
export function addStyle(root: ShadowRoot | Document, css: string): void {
  if (!('adoptedStyleSheets' in root)) {
    ((root as Document).head ?? root).append(make('style', {}, css));
    return;
  }
  let sheet = sheets.get(css);
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    sheets.set(css, sheet);
  }
  root.adoptedStyleSheets = [...root.adoptedStyleSheets.filter((s) => s !== sheet), sheet];
}

/** What the overlay says without the card, which is still loading or could not be loaded. */
function plainTitle({ phase }: Page): string {
  if (['loading', 'opening', 'active'].includes(phase)) return t('Loading');
  if (['signed-out', 'unanswered', 'asking', 'unsigned', 'signing'].includes(phase)) return t('Sign in to watch');
  if (phase === 'failed') return t('Something went wrong');
  if (phase === 'lost') return t('Connection lost');
  return phase === 'denied' || phase === 'revoked' ? t('You cannot watch this video') : t('The video has stopped');
}

/** Explains a state with words and buttons; card.ts has the one that players use. */
export interface Explainer {
  draw(p: Page, choices: Choice[]): { title: string; text: string; choices: Choice[] };
}

export class Screen {
  readonly video = make('video', { id: 'video', part: 'video', playsinline: '', tabindex: '0', 'aria-label': 'Video' });
  private readonly title = make('h2', { id: 'overlay-title', part: 'title' }, 'Loading');
  private readonly text = make('p', { id: 'overlay-text', part: 'text' });
  readonly actions = make('div', { id: 'overlay-actions', class: 'choices' });
  readonly overlay = make(
    'div',
    { id: 'overlay', part: 'overlay', role: 'status', 'aria-live': 'assertive' },
    make('div', { class: 'card' }, make('span', { class: 'glyph', 'aria-hidden': 'true' }), this.title, this.text, this.actions),
  );
  /** Everything that the player shows. Modules can add elements of their own. */
  readonly frame = make('div', { id: 'frame', part: 'frame', 'data-state': 'loading', 'data-wait': '' }, this.video, this.overlay);

  constructor(private readonly root: ShadowRoot) {
    root.replaceChildren(this.frame);
    addStyle(root, css);
    this.frame.addEventListener('click', () => this.unlock(), { capture: true });
  }

  /**
   * Lets the video start with sound later. Call it during a press: WebKit forgets a press within seconds, but not that
   * the element was loaded during one.
   */
  unlock(): void {
    if (this.video.networkState === this.video.NETWORK_EMPTY) this.video.load();
  }

  private phase = blank;
  private card: Explainer | undefined;
  private choices: Choice[] = [];

  /** Says why there is no video. */
  showFault(text: string, again?: () => void): void {
    this.showPhase({ ...blank, phase: 'failed', detail: text });
    this.showWords();
    this.video.controls = false;
    this.showChoices(again ? [{ label: t('Try again'), action: 'retry', main: true, run: again }] : []);
  }

  /** Adds a style to the player. */
  style(css: string): void {
    addStyle(this.root, css);
  }

  /** Lets the card explain each state from now on. */
  use(card: Explainer): void {
    this.card = card;
    this.draw();
  }

  /** Shows the overlay's text and buttons anew, for example because the viewer's language has loaded. */
  draw(): void {
    const { title, text, choices } = this.card?.draw(this.phase, this.choices) ?? { title: plainTitle(this.phase), text: this.phase.phase === 'failed' ? this.phase.detail : '', choices: this.choices };
    // Screen readers announce each change.
    if (this.title.textContent !== title) this.title.textContent = title;
    if (this.text.textContent !== text) this.text.textContent = text;
    const focused = this.root.activeElement?.getAttribute('data-action');
    const buttons = choices.map(button);
    this.actions.replaceChildren(...buttons);
    buttons.find((b) => b.dataset.action === focused)?.focus({ preventScroll: true });
  }

  /** Shows the phase in the overlay and in the attribute that the style reads. */
  showPhase(p: Page): void {
    this.frame.querySelector('#cover')?.remove();
    this.frame.dataset.state = p.phase;
    this.phase = p;
    this.overlay.hidden = p.phase === 'active';
    this.draw();
  }

  /** Shows the text and the controls. They wait for the first frame, because their layout would delay it. */
  showWords(): void {
    this.frame.lang = spoken();
    this.video.controls = !this.frame.querySelector('#bar'); // the control bar may have come first
    this.frame.removeAttribute('data-wait');
  }

  showVideo(v: VideoFacts): void {
    this.video.setAttribute('aria-label', v.title);
    this.draw();
  }

  /** Shows the poster until the video plays. */
  showPoster(url: string): void {
    this.video.poster = url;
  }

  /** The buttons of the overlay. */
  showChoices(choices: Choice[]): void {
    this.choices = choices;
    this.draw();
  }

  /** Changes the text of one of the overlay's buttons. */
  relabel(action: string, label: string): void {
    const b = this.overlay.querySelector(`[data-action="${action}"]`) ?? document.querySelector(`:is(#what-now, #locked) [data-action="${action}"]`);
    if (b) b.textContent = say(label);
  }
}
