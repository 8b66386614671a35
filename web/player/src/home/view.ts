// Draws the home page. Contains no decisions.
import { clock } from '../text/clock';
import { el, make } from '../ui/dom';
import type { Shown } from './list';
import type { List, Tile } from './tiles';
import { type Choice, button } from '../ui/choice';
import { t } from '../lang';
import { home } from './texts';
import { watchPath } from '../series/list';

const bones = 6;

/** Says the answer at the top, with what to do. */
export function say(state: string, { title, text }: { title: string; text: string }, choices: Choice[] = []): void {
  document.body.dataset.state = state;
  el('main').setAttribute('aria-busy', String(state === 'loading'));
  el('heading').textContent = title;
  el('text').textContent = text;
  el('ring').hidden = state !== 'failed';
  el('buttons').replaceChildren(...choices.map(button));
}

/** Shows places for videos that are not known yet. */
export function wait(): void {
  const bone = (): HTMLElement => make('li', {}, make('span', { class: 'poster' }), make('span', { class: 'bone' }), make('span', { class: 'bone' }));
  el('lists').replaceChildren(make('ul', { class: 'tiles', 'aria-hidden': 'true' }, ...Array.from({ length: bones }, bone)));
}

export function show(s: Shown): void {
  const place = s.goOn?.seen;
  const stopped = place && home.stopped(clock(place.at), (place.of - place.at) / 60);
  feature(s.goOn && { ...s.goOn, note: stopped ?? s.goOn.note }, s.starts ? t('Start watching') : home.goOn);
  el('lists').replaceChildren(...s.series.map(section), ...s.lists.map(section));
}

export function clear(): void {
  el('go-on').hidden = true;
  el('lists').replaceChildren();
}

function section({ title, tiles, page }: List): HTMLElement {
  const all = page ? [make('a', { href: page, 'aria-label': `${home.allEpisodes}: ${title}` }, home.allEpisodes)] : [];
  return make('section', {}, make('header', {}, make('h2', { dir: 'auto' }, title), ...all), make('ul', { class: 'tiles' }, ...tiles.map((t) => make('li', {}, tile(t)))));
}

export function tile(t: Tile, href = watchPath(t.video.id)): HTMLElement {
  return make('a', { class: 'tile', href }, poster(t, 'lazy'), make('h3', {}, t.video.title), make('p', {}, t.note));
}

/** Shows the video to watch now, or none. `above` stands above its title. */
export function feature(t: Tile | undefined, label: string, href = watchPath(t?.video.id ?? ''), above = ''): void {
  el('go-on').hidden = !t;
  if (!t) return;
  const words = make('div', {}, ...(above ? [make('small', {}, above)] : []), make('h2', {}, t.video.title), make('p', {}, t.note), make('a', { class: 'button main', href }, label));
  el('go-on').replaceChildren(make('a', { href, tabindex: '-1', 'aria-hidden': 'true' }, poster(t, 'eager')), words);
}

function poster({ video, seen }: Tile, loading: 'lazy' | 'eager'): HTMLElement {
  const out = make('span', { class: 'poster' });
  if (video.poster) out.append(make('img', { src: video.poster, alt: '', loading, decoding: 'async' }));
  if (video.duration_seconds > 0) out.append(make('span', { class: 'length' }, clock(video.duration_seconds)));
  if (seen) {
    const done = make('i');
    done.style.setProperty('--at', `${(100 * seen.at) / seen.of}%`);
    out.append(make('span', { class: 'seen' }, done));
  }
  return out;
}
