// A video in a series, on the watch page: the series below the title, and the other episodes beside the player.
import type { Api } from '../api/api';
import { home } from '../home/texts';
import { t, translated } from '../lang';
import { fetchSeen, finished, seen } from '../playback/seen';
import { clock } from '../text/clock';
import { el, make } from '../ui/dom';
import { icon } from '../ui/icon';
import { startsText } from '../upcoming/starts';
import { type Episode, numberText, posterOf, seriesPath, watchPath } from './list';
import { type Place, placeOf } from './place';

let named = false;

/** Names the series with a link to the next episode, and lists the episodes. */
export async function nameSeries(api: Api, id: string): Promise<void> {
  if (named) return;
  named = true;
  const [place] = await Promise.all([placeOf(api, id), translated(), import('./line.css')]);
  if (!place) return;

  const where = { number: place.position, count: place.count };
  const position = place.by_card ? t('Lesson {number} of {count}', where) : t('Episode {number} of {count}', where);
  const next = place.by_card ? t('Next lesson') : t('Next episode');
  const line = make(
    'nav',
    { id: 'series', 'aria-label': t('Series') },
    place.id
      ? make('a', { href: seriesPath(place.id), dir: 'auto' }, place.title)
      : make('b', { dir: 'auto' }, place.title),
    make('span', {}, position),
    ...(place.next ? [make('a', { href: watchPath(place.next.id, place.id), rel: 'next' }, next)] : []),
  );
  el('title').after(line);

  const isSignedIn = await fetchSeen();
  listEpisodes(place, id, isSignedIn);
  if (!isSignedIn) afterSignIn(() => listEpisodes(place, id, true));
}

/** Calls back once, when a viewer who was refused has got the picture. */
function afterSignIn(then: () => void): void {
  const end = new AbortController();
  let wasStopped = document.body.dataset.state !== 'active';
  const changed = (): void => {
    const isActive = document.body.dataset.state === 'active';
    wasStopped ||= !isActive;
    if (!isActive || !wasStopped) return;

    end.abort();
    then();
  };
  document.addEventListener('streamgate:state', changed, { signal: end.signal });
}

function listEpisodes(
  { id: series, nearby: episodes, nearby_from: from, count, by_card: byCard }: Place,
  playing: string,
  isSignedIn: boolean,
): void {
  if (episodes.length < 2) return;
  const row = (episode: Episode, i: number): HTMLElement =>
    make(
      'li',
      {},
      make(
        'a',
        { href: watchPath(episode.id, series), ...(episode.id === playing && { 'aria-current': 'page' }) },
        thumbnail(posterOf(episode, isSignedIn)),
        make('b', { dir: 'auto' }, episode.title),
        make('small', {}, noteOf(episode, numberText(from + i, byCard))),
        ...(episode.free ? [] : [icon('lock')]),
      ),
    );
  const list = make('ol', {}, ...episodes.map(row));
  const title = byCard ? t('Lessons') : t('Episodes');
  const panel = make('nav', { id: 'episodes', class: 'panel', 'aria-label': title }, make('h2', {}, title), list);
  const isAtFreeOne = episodes.some((e) => e.id === playing && e.free);
  panel.classList.toggle('unpaid', !isSignedIn && isAtFreeOne);
  const all = byCard ? t('All lessons') : home.allEpisodes;
  if (series && count > episodes.length) panel.append(make('a', { href: seriesPath(series) }, all));
  document.getElementById('episodes')?.remove();
  el('demo').after(panel);
  // Unlike scrollIntoView, this leaves the page where it is.
  const current = list.querySelector<HTMLElement>('[aria-current]');
  list.scrollTop = (current?.offsetTop ?? 0) - (current?.offsetHeight ?? 0);
}

const thumbnail = (src: string | undefined): HTMLElement =>
  make('span', {}, ...(src ? [make('img', { alt: '', loading: 'lazy', src })] : []));

function noteOf(episode: Episode, number: string): string {
  const place = seen(episode.id);
  const length = episode.duration_seconds > 0 && clock(episode.duration_seconds);
  const state = episode.upcoming ? startsText(episode) : place && finished(place) ? home.seen : length;
  return [number, state].filter(Boolean).join(' · ');
}
