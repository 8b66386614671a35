// A video in a series, on the watch page: the series below the title, and the other episodes beside the player.
import type { Api } from '../api/api';
import { home } from '../home/texts';
import { t, translated } from '../lang';
import { fetchSeen, finished, seen } from '../playback/seen';
import { clock } from '../text/clock';
import { el, make } from '../ui/dom';
import { startsText } from '../upcoming/starts';
import { type Episode, seriesPath, watchPath } from './list';
import { type Place, placeOf } from './place';

let named = false;

/** Names the series with a link to the next episode, and lists the episodes. */
export async function nameSeries(api: Api, id: string): Promise<void> {
  if (named) return;
  named = true;
  const [place] = await Promise.all([placeOf(api, id), translated(), import('./line.css')]);
  if (!place) return;
  const line = make(
    'nav',
    { id: 'series', 'aria-label': t('Series') },
    place.id
      ? make('a', { href: seriesPath(place.id), dir: 'auto' }, place.title)
      : make('b', { dir: 'auto' }, place.title),
    make('span', {}, t('Episode {number} of {count}', { number: place.position, count: place.count })),
    ...(place.next ? [make('a', { href: watchPath(place.next.id, place.id), rel: 'next' }, t('Next episode'))] : []),
  );
  el('title').after(line);
  await fetchSeen();
  listEpisodes(place, id);
}

function listEpisodes(
  { id: series, nearby: episodes = [], nearby_from: from = 1, count }: Place,
  playing: string,
): void {
  if (episodes.length < 2) return;
  const row = (episode: Episode, i: number): HTMLElement =>
    make(
      'li',
      {},
      make(
        'a',
        { href: watchPath(episode.id, series), ...(episode.id === playing && { 'aria-current': 'page' }) },
        make('span', {}, ...(episode.poster ? [make('img', { src: episode.poster, alt: '', loading: 'lazy' })] : [])),
        make('b', { dir: 'auto' }, episode.title),
        make('small', {}, noteOf(episode, from + i)),
      ),
    );
  const list = make('ol', {}, ...episodes.map(row));
  const panel = make('nav', { id: 'episodes', class: 'panel', 'aria-label': t('Episodes') });
  panel.append(make('h2', {}, t('Episodes')), list);
  if (series && count > episodes.length) panel.append(make('a', { href: seriesPath(series) }, home.allEpisodes));
  el('demo').after(panel);
  // Unlike scrollIntoView, this leaves the page where it is.
  const current = list.querySelector<HTMLElement>('[aria-current]');
  list.scrollTop = (current?.offsetTop ?? 0) - (current?.offsetHeight ?? 0);
}

function noteOf(episode: Episode, number: number): string {
  const place = seen(episode.id);
  const length = episode.duration_seconds > 0 && clock(episode.duration_seconds);
  const state = episode.upcoming ? startsText(episode) : place && finished(place) ? home.seen : length;
  return [t('Episode {number}', { number }), state].filter(Boolean).join(' · ');
}
