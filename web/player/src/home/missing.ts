// Stands in for a path that leads nowhere. The edge makes that page from the home page.
import { t, translate, translated } from '../lang';
import { el } from '../ui/dom';
import * as view from './view';

export async function showMissing(): Promise<void> {
  await translated();
  translate(document);
  const framed = window.parent !== window; // in place of a video on another site
  const wayHome =
    !framed && document.querySelector('a.name')
      ? [{ label: t('Go to the home page'), action: 'home', href: '/', main: true, run: () => undefined }]
      : [];
  const words = framed
    ? {
        title: t('This video is not available'),
        text: t('It may have been removed or not be published yet, or the link may be incomplete.'),
      }
    : {
        title: t('This page does not exist'),
        text: t('The link may be incomplete, or what it led to may have been removed.'),
      };
  document.body.classList.toggle('framed', framed);
  view.clear();
  el('offers').replaceChildren();
  view.say('empty', words, wayHome);
}
