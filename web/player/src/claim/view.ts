// The frame of the claim page: the pass's picture and name, what went wrong, and the parts below them.
import { t } from '../lang';
import { button, type Choice } from '../ui/choice';
import { el, make } from '../ui/dom';

/** What stays on the page from one state to the next. */
export const view = {
  picture: '', // a JPEG in base64
  problem: '',
  /** Whether the problem may not occur in another browser. */
  triesElsewhere: false,
};

export const note = (text: string): HTMLElement => make('p', { class: 'soft' }, text);

export const choices = (all: Choice[]): HTMLElement =>
  make('div', { class: 'choices' }, ...all.map((c, i) => button({ main: i === 0, ...c })));

export const secondary = (all: Choice[]): HTMLElement => choices(all.map((c) => ({ ...c, main: false })));

export function fold(summary: string, open: boolean, ...content: Node[]): HTMLElement {
  const details = make('details', {}, make('summary', {}, summary), ...content);
  details.open = open;
  return details;
}

/** A link to the page for lost links and passkeys, if the origin sends email. */
export function lostLink(): HTMLElement[] {
  if (!document.querySelector('meta[name="streamgate-mail"]')) return [];
  return [make('p', {}, make('a', { href: '/recover', class: 'lost' }, t('Lost your link or passkey?')))];
}

/** The page's address with a button that copies it. */
export function linkToCopy(main = false): HTMLElement {
  const field = make('input', { readonly: '', 'aria-label': t('Your link') });
  field.value = location.href;
  const run = async (): Promise<void> => {
    field.select(); // browsers inside apps may have no clipboard, so it can be copied by hand
    await navigator.clipboard.writeText(field.value);
    copy.textContent = t('Link copied');
  };
  const copy = button({ label: 'Copy the link', action: 'copy', main, run: () => void run().catch(() => undefined) });
  return make('div', { class: 'choices' }, field, copy);
}

export const toAccountPage: Choice = {
  label: 'Your account',
  action: 'account',
  href: '/account',
  run: () => undefined,
};

export function show(sign: '' | 'none' | 'in' | 'no' | 'turn', title: string, ...rest: Node[]): void {
  const top =
    view.picture && sign !== 'no' && sign !== 'turn'
      ? make('img', { class: 'picture', alt: '', src: `data:image/jpeg;base64,${view.picture}` })
      : make('span', { class: `ring big ${sign}`, 'aria-hidden': 'true' });
  const heading = make('h1', { tabindex: '-1', dir: 'auto' }, title);
  const alert = view.problem ? [make('p', { class: 'error', role: 'alert' }, view.problem)] : [];
  el('main').replaceChildren(...(sign === 'none' ? [] : [top]), heading, ...alert, ...rest);
  heading.focus();
}
