// The list of episodes on the page of their series.
import { home } from '../home/texts';
import { t } from '../lang';
import { audienceText } from '../pass/rule';
import { picture } from '../shop/picture';
import { dotted, lengthText } from '../shop/texts';
import { clock } from '../text/clock';
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import { startsText } from '../upcoming/starts';
import { countText, type Episode, isFreeEpisode, numberText, posterOf, progressOf, watchPath } from './list';
import { firstFree, isLockedOut, isWatched, type Visit } from './series';

const pageSize = 100; // episodes

/** Who may watch all episodes, if that is the same for all. A course says what it costs instead. */
export function commonAudience({ series }: Visit): string {
  const audiences = new Set(series.videos.map((v) => (v.gate ? audienceText(v.gate) : '')));
  const [common = ''] = audiences.size === 1 && !series.by_card ? audiences : [];
  return common;
}

export function lessons(visit: Visit): HTMLElement {
  const { videos, more, by_card: byCard } = visit.series;
  if (videos.length === 0) return make('p', { class: 'panel soft' }, t('No episodes are published yet'));

  const { watched, next } = progressOf(videos, visit.seenAt);
  const isMixed = videos.some((v) => !isFreeEpisode(v)) && isLockedOut(visit);
  let remark = watched > 0 ? t('{count} watched', { count: watched }) : '';
  if (isMixed && firstFree(visit.series) === videos[0]) remark ||= t('The first is free, without signing in');

  const hasOwnRules = !byCard && !commonAudience(visit);
  const row = (episode: Episode): HTMLElement => make('li', {}, item(visit, episode, { isMixed, hasOwnRules }));
  return make(
    'section',
    { class: 'flow' },
    make('div', { class: 'split' }, make('h2', {}, countText(videos.length, byCard)), make('p', {}, remark)),
    ...paged(videos, row, next),
    ...(more ? [make('p', {}, t('Only the first {count} episodes are shown.', { count: videos.length }))] : []),
  );
}

function item(visit: Visit, episode: Episode, list: { isMixed: boolean; hasOwnRules: boolean }): HTMLElement {
  const { series } = visit;
  const number = numberText(series.videos.indexOf(episode) + 1, series.by_card);
  const rule = list.hasOwnRules ? episode.gate && audienceText(episode.gate) : exceptionOf(visit, episode);
  const note = make('small', {}, dotted(number, lengthText(episode.duration_seconds), stateOf(visit, episode), rule));
  if (episode.summary) note.append(make('span', { class: 'gist' }, ' · ', make('bdi', {}, episode.summary)));

  const link = make(
    'a',
    { class: 'item', href: watchPath(episode.id, series.id) },
    picture('thumb', posterOf(episode, visit.isSignedIn)),
    make('div', {}, make('h3', { dir: 'auto' }, episode.title), note),
  );
  if (!list.isMixed) link.append(icon(isWatched(visit, episode) ? 'tick' : 'next'));
  else if (isFreeEpisode(episode)) link.append(make('span', { class: 'tag' }, t('Free')));
  else link.append(icon('lock', t('Locked')));
  return link;
}

/** The page has the plans of the course's first locked lesson. */
function exceptionOf({ series, promotion }: Visit, episode: Episode): string {
  const isLikeTheFirst = isFreeEpisode(episode) || episode.gate?.words === promotion?.gate?.words;
  const isInAll = promotion?.plans?.every((plan) => plan.opens_series);
  return series.by_card && promotion && !isLikeTheFirst && !isInAll ? t('Not in every plan') : '';
}

function stateOf(visit: Visit, episode: Episode): string {
  if (episode.upcoming) return startsText(episode);
  if (isWatched(visit, episode)) return home.seen;

  const place = visit.seenAt(episode.id);
  return place ? t('You stopped at {at}.', { at: clock(place.at) }).replace(/[.。]$/, '') : '';
}

/** Lists a page of episodes, with buttons for the others. It begins with the viewer's choice, or their next episode. */
function paged(videos: Episode[], row: (v: Episode) => HTMLElement, next: Episode | undefined): HTMLElement[] {
  const list = make('ol', { class: 'panel list lessons' });
  const buttons = Array.from({ length: Math.ceil(videos.length / pageSize) }, (_, i) => {
    const b = make('button', { type: 'button' }, `${i * pageSize + 1}–${Math.min((i + 1) * pageSize, videos.length)}`);
    b.addEventListener('click', () => {
      history.replaceState(null, '', `?page=${i + 1}`);
      turnTo(i);
    });
    return b;
  });
  const turnTo = (page: number): void => {
    list.start = page * pageSize + 1;
    list.replaceChildren(...videos.slice(page * pageSize, (page + 1) * pageSize).map(row));
    for (const [i, b] of buttons.entries()) b.setAttribute('aria-current', String(i === page));
  };

  const chosen = Number(new URLSearchParams(location.search).get('page')) - 1;
  turnTo(buttons[chosen] ? chosen : Math.floor((next ? videos.indexOf(next) : 0) / pageSize));
  return buttons.length > 1 ? [make('nav', { class: 'pages', 'aria-label': t('Episodes') }, ...buttons), list] : [list];
}
