// The watch page around the player: title, rule, account, renditions and details.
import type { VideoFacts } from '../api/api';
import { el } from '../ui/dom';
import { say, translate } from '../lang';
import { audienceText } from '../pass/rule';
import { isSoldByCard } from '../shop/bycard';

/** Shows the page's text. It waits for the first frame, because its layout would delay it. */
export function showWords(): void {
  translate(document);
  el('who').textContent = say(el('who').textContent ?? ''); // the login may have come before the language
  document.body.removeAttribute('data-wait');
}

export const hasWords = (): boolean => !document.body.hasAttribute('data-wait');

export function showVideo(v: VideoFacts): void {
  el('title').textContent = v.title;
  el('rule').textContent = isSoldByCard(v) ? '' : audienceText(v.gate);
  document.title = `${v.title} · ${document.querySelector('.name')?.textContent ?? ''}`;
}

export function showWho(text: string): void {
  el('who').textContent = say(text);
  el('sign-out').hidden = !text;
}
