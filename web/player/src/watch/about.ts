// What the watch page shows below the title: links to share, the description and the chapters.
import './about.css';
import type { Chapter, VideoFacts } from '../api/api';
import { clock } from '../text/clock';
import { outward, piecesOf } from '../text/description';
import { el, make } from '../ui/dom';
import { t } from '../lang';
import { linkedAt } from '../text/moment';
import type { Parts } from '../parts';
import { isPreview } from '../preview/id';
import { copyLink } from '../bar/sharing';

let shown: VideoFacts | undefined;

/** Shows the video's facts, unless they are shown already. */
export function showAbout(parts: Parts): void {
  const { facts } = parts.about;
  if (!facts || facts === shown) return;
  if (!shown) start(parts);
  shown = facts;
  const about = make('div', { id: 'about' });
  if (!isPreview(parts.id))
    about.append(make('div', { class: 'share' }, ...copyLink(parts, false), ...copyLink(parts, true)));
  if (facts.description)
    about.append(make('p', { dir: 'auto' }, ...described(parts, facts.description, facts.duration_seconds)));
  if (facts.chapters?.length)
    about.append(
      make('h2', {}, t('Chapters')),
      make('ol', { 'aria-label': t('Chapters') }, ...facts.chapters.map((c) => chapter(parts, c))),
    );
  const old = document.getElementById('about');
  if (old) old.replaceWith(about);
  else el('rule').after(about);
  markChapter(parts);
}

function start(parts: Parts): void {
  parts.screen.video.addEventListener('timeupdate', () => markChapter(parts));
  window.addEventListener('hashchange', () => {
    const seconds = linkedAt({ search: '', hash: location.hash });
    if (seconds !== undefined) jump(parts, seconds);
  });
  if (parts.about.facts?.in_series)
    void import('../series/episode').then(
      (m) => m.nameSeries(parts.api, parts.id),
      () => undefined,
    );
  if (isPreview(parts.id)) void import('../preview/preview').then((m) => m.markPreview(parts.screen));
}

/** Plays from a time. A viewer who may not watch yet starts there later. */
function jump({ player, screen }: Parts, seconds: number): void {
  screen.frame.scrollIntoView({ block: 'nearest' });
  if (!player.playing) {
    player.position.resumeAt(0, seconds);
    return;
  }
  screen.video.currentTime = seconds;
  void screen.video.play().catch(() => undefined); // the browser may want a click on the player
}

function described(parts: Parts, description: string, length: number): (Node | string)[] {
  return piecesOf(description, length).map(({ text, href, seconds }) => {
    if (href) return make('a', { href, ...outward }, text);
    if (seconds === undefined) return text;
    const link = make('a', { href: `?t=${seconds}` }, text);
    link.onclick = (e) => {
      if (e.ctrlKey || e.metaKey || e.shiftKey) return; // a new tab or window
      e.preventDefault();
      jump(parts, seconds);
    };
    return link;
  });
}

function chapter(parts: Parts, { start, title }: Chapter): HTMLElement {
  const button = make('button', { type: 'button' }, make('span', {}, clock(start)), ' ', make('bdi', {}, title));
  button.onclick = () => jump(parts, start);
  return make('li', {}, button);
}

function markChapter({ player, screen }: Parts): void {
  const now = player.playing ? shown?.chapters?.findLastIndex((c) => c.start <= screen.video.currentTime) : -1;
  for (const [i, button] of document.querySelectorAll('#about li button').entries())
    button.setAttribute('aria-current', String(i === now));
}
