// Draws the home page. Contains no decisions.
import { clock } from '../text/clock';
import { el, make } from '../ui/dom';
import type { Shown } from './list';
import type { List, Tile } from './tiles';
import { type Choice, button } from '../ui/choice';
import { t } from '../lang';
import { home } from './texts';
import { posterOf, watchPath } from '../series/list';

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
  const bone = (): HTMLElement =>
    make('li', {}, make('span', { class: 'poster' }), make('span', { class: 'bone' }), make('span', { class: 'bone' }));
  el('lists').replaceChildren(
    make('ul', { class: 'tiles', 'aria-hidden': 'true' }, ...Array.from({ length: bones }, bone)),
  );
}

export function show(s: Shown): void {
  const place = s.goOn?.seen;
  const stopped = place && home.stopped(clock(place.at), (place.of - place.at) / 60);
  const isSignedIn = s.state === 'signed-in';
  feature(
    s.goOn && { ...s.goOn, note: stopped ?? s.goOn.note },
    s.starts ? t('Start watching') : home.goOn,
    isSignedIn,
  );
  el('lists').replaceChildren(...[...s.series, ...s.lists].map((list) => section(list, isSignedIn)));
}

export function clear(): void {
  el('go-on').hidden = true;
  el('lists').replaceChildren();
}

function section({ title, tiles, page, byCard }: List, isSignedIn: boolean): HTMLElement {
  const label = byCard ? t('All lessons') : home.allEpisodes;
  const all = page ? [make('a', { href: page, 'aria-label': `${label}: ${title}` }, label)] : [];
  const items = tiles.map((one) => make('li', {}, tile(one, isSignedIn)));
  return make(
    'section',
    {},
    make('header', {}, make('h2', { dir: 'auto' }, title), ...all),
    make('ul', { class: 'tiles' }, ...items),
  );
}

function tile(t: Tile, isSignedIn: boolean): HTMLElement {
  const href = watchPath(t.video.id);
  return make(
    'a',
    { class: 'tile', href },
    poster(t, 'lazy', isSignedIn),
    make('h3', {}, t.video.title),
    make('p', {}, t.note),
  );
}

/** Shows the video to watch now, or none. */
function feature(t: Tile | undefined, label: string, isSignedIn: boolean): void {
  el('go-on').hidden = !t;
  if (!t) return;
  const href = watchPath(t.video.id);
  const words = make(
    'div',
    {},
    make('h2', {}, t.video.title),
    make('p', {}, t.note),
    make('a', { class: 'button main', href }, label),
  );
  el('go-on').replaceChildren(
    make('a', { href, tabindex: '-1', 'aria-hidden': 'true' }, poster(t, 'eager', isSignedIn)),
    words,
  );
}

function poster({ video, seen }: Tile, loading: 'lazy' | 'eager', isSignedIn: boolean): HTMLElement {
  const out = make('span', { class: 'poster' });
  const src = posterOf(video, isSignedIn);
  if (src) out.append(make('img', { alt: '', loading, decoding: 'async', src }));
  if (video.duration_seconds > 0) out.append(make('span', { class: 'length' }, clock(video.duration_seconds)));
  if (seen) {
    const done = make('i');
    done.style.setProperty('--at', `${(100 * seen.at) / seen.of}%`);
    out.append(make('span', { class: 'seen' }, done));
  }
  return out;
}
