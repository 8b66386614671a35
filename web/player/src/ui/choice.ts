// Buttons, and links that look like them.
import { make } from './dom';
import { say } from '../lang';
import { noteCheckoutVisit } from '../signin/emailstate';

export interface Choice {
  label: string;
  action: string;
  icon?: string;
  main?: boolean;
  /** It belongs under "Other ways to sign in". */
  folded?: boolean;
  /** A remark at the end of the button. */
  note?: string;
  /** Makes it a link, which a phone can open in an app. */
  href?: string;
  newTab?: boolean; // for a link to another site
  run: () => void;
}

/** A button, or a link that looks like one. */
export function button(c: Choice): HTMLButtonElement | HTMLAnchorElement {
  const tab: Record<string, string> = c.newTab || window.parent !== window ? { target: '_blank', rel: 'noopener' } : {};
  const b = c.href ? make('a', { href: c.href, ...tab }) : make('button', { type: 'button' });
  b.dataset.action = c.action;
  if (c.note) b.dataset.note = c.note;
  b.className = c.main ? 'main button' : 'button';
  b.setAttribute('part', c.main ? 'button main-button' : 'button');
  if (c.icon) b.append(make('img', { src: c.icon, alt: '' })); // a data: URL, never markup
  b.append(say(c.label));
  b.addEventListener('click', c.run);
  return b instanceof HTMLAnchorElement ? guarded(b) : b;
}

/** Keeps a link for buying by card from leading nowhere. Other links stay as they are. */
export function guarded(link: HTMLAnchorElement): HTMLAnchorElement {
  if (!link.href.includes('/buy?sale=')) return link;

  if (new URL(import.meta.url).origin === location.origin) link.addEventListener('click', noteCheckoutVisit);
  import('../shop/outage').then((m) => m.pauseDuringOutages(link)).catch(() => undefined);
  return link;
}
