// The inside of <streamgate-series>: a player, and below it the choice of episodes.
import { problemOf, request } from '../api/api';
import type { StreamgatePlayer } from '../element';
import { t, translated } from '../lang';
import { seen } from '../playback/seen';
import { type Episode, progressOf } from '../series/list';
import { make } from '../ui/dom';
import { addStyle } from '../ui/screen';
import { whyNotLoaded } from './cover';
import css from './series.css?inline';

interface Series {
  title: string;
  videos: Episode[];
}

const playerParts = 'frame, video, cover, overlay, teaser, title, text, rules, notice, countdown, button, main-button';

async function loadSeries(edge: string, id: string): Promise<Series> {
  const resp = await request('GET', `${edge}/v1/series/${encodeURIComponent(id)}`);
  if (!resp.ok) throw await problemOf(resp);
  return (await resp.json()) as Series;
}

/** Fills the element with the series that its attribute names. */
export async function showSeries(element: HTMLElement, root: ShadowRoot, edge: string): Promise<void> {
  const id = element.getAttribute('series') ?? '';
  addStyle(root, css);
  let shown: HTMLElement[];
  try {
    const [series] = await Promise.all([loadSeries(edge, id), translated()]);
    if (location.origin === edge) document.title = series.title;
    shown = episodes(element, series);
  } catch (e) {
    await translated();
    const again = make('button', { type: 'button' }, t('Try again'));
    again.addEventListener('click', () => void showSeries(element, root, edge));
    shown = [make('p', { role: 'alert' }, await whyNotLoaded(e, edge), again)];
  }
  if (element.getAttribute('series') === id) root.replaceChildren(...shown);
}

function episodes(element: HTMLElement, { title, videos }: Series): HTMLElement[] {
  const first = progressOf(videos, seen).next ?? videos[0];
  if (!first) return [make('p', {}, t('No episodes are published yet'))];
  const player = document.createElement('streamgate-player') as StreamgatePlayer;
  player.setAttribute('exportparts', playerParts);
  for (const name of ['fill', 'muted', 'autoplay']) player.toggleAttribute(name, element.hasAttribute(name));

  const isNumbered = videos.some((v) => /^\d/.test(v.title));
  const options = videos.map((v, i) => make('option', { dir: 'auto' }, isNumbered ? v.title : `${i + 1}. ${v.title}`));
  const list = make('select', { 'aria-label': t('Episodes') }, ...options);
  const previous = make('button', { type: 'button', 'aria-label': t('Previous episode') }, '‹');
  const next = make('button', { type: 'button', 'aria-label': t('Next episode') }, '›');
  const show = (index: number): void => {
    const episode = videos[index];
    if (!episode) return;
    list.selectedIndex = index;
    // Not `disabled`, which would take the focus away at the last episode.
    previous.setAttribute('aria-disabled', String(index === 0));
    next.setAttribute('aria-disabled', String(index === videos.length - 1));
    player.setAttribute('video', episode.id);
  };
  list.addEventListener('change', () => show(list.selectedIndex));
  previous.addEventListener('click', () => show(list.selectedIndex - 1));
  next.addEventListener('click', () => show(list.selectedIndex + 1));
  // Once the viewer has watched, further episodes start without a cover.
  player.addEventListener('play', () => player.toggleAttribute('autoplay', true));
  const goOn = (): void => {
    if (!videos[list.selectedIndex + 1]?.upcoming) show(list.selectedIndex + 1);
  };
  player.shadowRoot?.addEventListener('ended', goOn, { capture: true }); // the event does not bubble
  show(videos.indexOf(first));
  return [player, make('nav', { part: 'episodes', 'aria-label': title }, previous, list, next)];
}
