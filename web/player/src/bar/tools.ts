// The buttons of the control bar, with symbols that are drawn in a square of 24.
import { make } from '../ui/dom';

const paths = {
  play: 'M7 4v16l13-8z',
  pause: 'M6 4h4v16H6zm8 0h4v16h-4z',
  sound: 'M3 9v6h4l5 5V4L7 9zm11-1v8a4 4 0 0 0 0-8m0-5v2a7 7 0 0 1 0 14v2a9 9 0 0 0 0-18',
  muted: 'M3 9v6h4l5 5V4L7 9zm12 0 6 6m0-6-6 6',
  captions: 'M3 5h18v14H3zm3 5h5v2H6zm7 0h5v2h-5zm-7 4h8v2H6z',
  settings: 'M4 7h10m4 0h2M4 17h2m4 0h10M14 4h4v6h-4zM6 14h4v6H6z',
  pip: 'M3 5h18v14H3zm9 7h7v5h-7z',
  airplay: 'M5 17H3V5h18v12h-2M12 14l6 7H6z',
  full: 'M4 9V4h5m6 0h5v5m0 6v5h-5m-6 0H4v-5',
} as const;

export type Icon = keyof typeof paths;

const lines: Icon[] = ['settings', 'full', 'airplay', 'muted'];
const svg = 'http://www.w3.org/2000/svg';

function icon(name: Icon): SVGSVGElement {
  const root = document.createElementNS(svg, 'svg');
  const path = document.createElementNS(svg, 'path');
  root.setAttribute('viewBox', '0 0 24 24');
  root.setAttribute('aria-hidden', 'true');
  root.classList.toggle('lines', lines.includes(name));
  path.setAttribute('d', paths[name]);
  path.setAttribute('fill-rule', 'evenodd');
  root.append(path);
  return root;
}

/** A button with a symbol. Its label is also its tooltip. */
export function tool(name: Icon, label: string, action: string, run: () => void): HTMLButtonElement {
  const b = make('button', { type: 'button', 'data-action': action, part: 'control' });
  change(b, name, label);
  b.addEventListener('click', run);
  return b;
}

/** Gives a button another symbol and label. */
export function change(b: HTMLElement, name: Icon, label: string): void {
  if (b.title === label) return; // an element that is replaced during a click loses it
  b.replaceChildren(icon(name));
  b.title = label;
  b.setAttribute('aria-label', label);
}
