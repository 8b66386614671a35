// The menu of the control bar. Its lists are the browser's own, which fit every device.
import { make } from '../ui/dom';
import { t } from '../lang';

export interface Choices {
  label: string;
  id: string;
  options: [value: string, text: string][];
  value: string;
  choose(value: string): void;
}

export const list = ({ label, id, options, value, choose }: Choices): HTMLElement => {
  const select = make('select', { id, 'data-choice': id });
  select.append(...options.map(([v, text]) => new Option(text, v, false, v === value)));
  select.addEventListener('change', () => choose(select.value));
  return make('label', {}, make('span', {}, label), select);
};

export const check = (label: string, id: string, on: boolean, choose: (on: boolean) => void): HTMLElement => {
  const box = make('input', { type: 'checkbox', id, 'data-choice': id });
  box.checked = on;
  box.addEventListener('change', () => choose(box.checked));
  return make('label', {}, make('span', {}, label), box);
};

/**
 * Opens and closes with its button, and closes with Escape or a press elsewhere. If it does not fit into the player, it is a
 * sheet at the bottom of the screen.
 */
export class Menu {
  private readonly choices = make('div', { class: 'settings' });
  private readonly close = make('button', { type: 'button', 'data-action': 'close-settings' }, t('Close'));
  readonly element = make('dialog', { id: 'menu', 'aria-label': t('Settings') }, make('div', { class: 'head' }, make('b', {}, t('Settings')), this.close), this.choices);

  constructor(
    private readonly opener: HTMLElement,
    private readonly fill: () => HTMLElement[],
    around: HTMLElement,
    signal: AbortSignal,
  ) {
    const { element } = this;
    opener.setAttribute('aria-expanded', 'false');
    opener.addEventListener('click', () => this.toggle(!this.open));
    this.close.addEventListener('click', () => this.toggle(false));
    element.addEventListener('close', () => opener.setAttribute('aria-expanded', String(this.open)));
    element.addEventListener('click', (e) => e.target === element && this.toggle(false)); // on the sheet's backdrop
    around.addEventListener('keydown', (e) => {
      if (e.key !== 'Escape' || !this.open) return;
      e.stopPropagation();
      this.toggle(false);
      opener.focus();
    }, { signal });
    around.addEventListener('pointerdown', (e) => {
      const path = e.composedPath();
      if (this.open && !path.includes(element) && !path.includes(opener)) this.toggle(false);
    }, { signal });
  }

  get open(): boolean {
    return this.element.open;
  }

  /** Updates a list of the open menu. */
  select(id: string, value: string): void {
    const list = this.choices.querySelector<HTMLSelectElement>(`#${id}`);
    if (list) list.value = value;
  }

  toggle(open: boolean): void {
    const { element } = this;
    if (open === this.open) return;
    this.opener.setAttribute('aria-expanded', String(open));
    if (!open) {
      element.close();
      return;
    }
    this.choices.replaceChildren(...this.fill());
    element.show();
    if (element.scrollHeight <= element.clientHeight + 1) return;
    element.close();
    element.showModal();
  }
}
