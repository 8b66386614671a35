// The frame of the claim page: the pass's picture and name, what went wrong, and the parts below them.
import { t } from '../lang';
import { picture } from '../shop/picture';
import { button, type Choice } from '../ui/choice';
import { el, make } from '../ui/dom';
import { icon } from '../ui/icon';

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

type Sign = '' | 'in' | 'no' | 'turn' | 'mail' | 'laptop';

function signOf(sign: Sign): HTMLElement[] {
  if (sign === 'no' || sign === 'turn') return [make('span', { class: `ring big ${sign}`, 'aria-hidden': 'true' })];
  if (sign === 'mail' || sign === 'laptop') return [make('span', { class: 'sign' }, icon(sign))];
  if (view.picture) return [make('img', { class: 'picture', alt: '', src: `data:image/jpeg;base64,${view.picture}` })];
  return sign === 'in' ? [tick()] : [];
}

const tick = (): HTMLElement => make('span', { class: 'sign done' }, icon('tick'));

const headingOf = (title: string): HTMLElement => make('h1', { tabindex: '-1', dir: 'auto' }, title);

function draw(top: HTMLElement[], rest: Node[]): void {
  const alert = view.problem ? [make('p', { class: 'error', role: 'alert' }, view.problem)] : [];
  el('main').replaceChildren(...top, ...alert, ...rest);
  el('main').querySelector('h1')?.focus();
}

export function show(sign: Sign | 'none', title: string, ...rest: Node[]): void {
  draw([...(sign === 'none' ? [] : signOf(sign)), headingOf(title)], rest);
}

function drawBeside(left: HTMLElement, title: string, detail: string, rest: Node[]): void {
  draw([make('div', { class: 'item' }, left, make('div', {}, headingOf(title), make('small', {}, detail)))], rest);
}

/** Shows a page whose heading stands beside a small picture. */
export const showItem = (src: string, title: string, detail: string, ...rest: Node[]): void =>
  drawBeside(picture('thumb', src), title, detail, rest);

export const showDone = (title: string, detail: string, ...rest: Node[]): void =>
  drawBeside(tick(), title, detail, rest);

export function showWayBack(label: string, href: string | undefined): void {
  const back = el<HTMLAnchorElement>('back');
  back.hidden = !href;
  back.href = href ?? '';
  back.textContent = label;
}
