// The page of a series: its episodes in order, how far the viewer is, and where to continue. It also stands in for a
// path that leads nowhere. The edge makes both from the home page.
import './page.css';
import { Problem, problemOf, request } from '../api/api';
import { clock } from '../text/clock';
import { el, make } from '../ui/dom';
import { home } from '../home/texts';
import * as view from '../home/view';
import { t, translate, translated } from '../lang';
import { audienceText } from '../pass/rule';
import { fetchSeen, finished, seen } from '../playback/seen';
import { followPromotions, type Promotion, waysToBuy } from '../shop/promotion';
import { showcase } from '../shop/showcase';
import type { Choice } from '../ui/choice';
import { type Episode, progressOf, watchPath } from './list';
import { nextLook, startsText } from '../upcoming/starts';

interface Series {
  id: string;
  title: string;
  description?: string;
  trailer?: string;
  videos: Episode[];
  more?: boolean;
}

const again = 5_000; // ms until a request that failed is repeated
const pageSize = 100; // episodes
const namesAfter = 1_000; // ms that the edge gets to read the names of passes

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

/** Shows the series in the page's address, and follows it while episodes are announced. */
export async function showSeries(): Promise<void> {
  let series: Series | undefined;
  let text = '';
  let promotion: Promotion | undefined;
  const askForOffer = (): Promise<void> =>
    followPromotions(`series=${location.pathname.split('/')[2]}`, ([now]) => {
      const isNew = JSON.stringify(now) !== JSON.stringify(promotion);
      promotion = now;
      if (series && isNew) draw(series, promotion);
    });
  void askForOffer();
  void fetchSeen().then((isSignedIn) => isSignedIn && series && draw(series, promotion));
  // Back from an episode, where the viewer may have bought a pass.
  window.addEventListener('pageshow', (e) => {
    if (!e.persisted || !series) return;
    draw(series, promotion);
    void askForOffer();
  });
  for (let round = 0; ; round++) {
    let wait = again;
    try {
      const [resp] = await Promise.all([request('GET', `/v1${location.pathname}`), translated()]);
      if (round === 0) translate(document);
      if (!resp.ok) throw await problemOf(resp);
      const before = text;
      text = await resp.text();
      series = JSON.parse(text) as Series;
      if (text !== before) draw(series, promotion);
      const starts = series.videos.filter((v) => v.upcoming).map((v) => Date.parse(v.publish_at ?? '') || 0);
      if (round < 2 && series.videos.some((v) => v.gate?.pending)) wait = namesAfter;
      else if (starts.length === 0) return;
      else wait = nextLook(Math.min(...starts) - Date.parse(resp.headers.get('date') ?? '') || 0, 3);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) return showMissing();
      if (!series) view.say('failed', home.unreachable);
    }
    await new Promise((done) => setTimeout(done, wait));
  }
}

function draw(series: Series, promotion: Promotion | undefined): void {
  const { id, title, description = '', videos, more } = series;
  const { watched, next, step } = progressOf(videos, seen);
  const audiences = new Set(videos.map((v) => (v.gate ? audienceText(v.gate) : '')));
  const [common = ''] = audiences.size === 1 ? audiences : [];
  view.say('series', { title, text: description });
  const facts = [
    videos.length > 0 ? t('{n} episodes', { n: videos.length }) : t('No episodes are published yet'),
    watched > 0 && t('{count} watched', { count: watched }),
    common,
  ];
  el('buttons').replaceChildren(make('p', {}, facts.filter(Boolean).join(' · ')));

  const number = (v: Episode): string => t('Episode {number}', { number: videos.indexOf(v) + 1 });
  const place = next && seen(next.id);
  const stopped = place && !finished(place) ? home.stopped(clock(place.at), (place.of - place.at) / 60) : '';
  const label = { start: t('Start watching'), continue: t('Continue'), again: t('Watch again') }[step];
  const watch = next && { label, action: 'watch', href: watchPath(next.id, id), run: () => undefined };
  const leads = pitch(series, promotion, watch, step === 'start');
  view.feature(
    next && !leads ? { video: next, seen: place, note: stopped } : undefined,
    label,
    next && watchPath(next.id, id),
    next && number(next),
  );

  const row = (v: Episode): HTMLElement => {
    const at = v.upcoming ? undefined : seen(v.id);
    const state = v.upcoming
      ? startsText(v)
      : at && (finished(at) ? home.seen : t('You stopped at {at}.', { at: clock(at.at) }).replace(/[.。]$/, ''));
    const note = [number(v), state, !common && v.gate && audienceText(v.gate)].filter(Boolean).join(' · ');
    return make('li', {}, view.tile({ video: v, seen: at, note }, watchPath(v.id, id)));
  };
  const list = make('section', {}, make('h2', {}, t('Episodes')), ...paged(videos, row, next));
  if (more) list.append(make('p', {}, t('Only the first {count} episodes are shown.', { count: videos.length })));
  el('lists').replaceChildren(...(videos.length > 0 ? [list] : []));
}

let pitched = '';

/** Shows the trailer and the price. Returns whether they stand in place of the episode to watch. */
function pitch(series: Series, promotion: Promotion | undefined, watch: Choice | undefined, isNew: boolean): boolean {
  const { trailer, videos } = series;
  // Whoever has watched a gated episode is a customer who is signed out, or whose pass has ended.
  const leads = promotion ? !videos.some((v) => v.gate?.needs?.kind !== 'public' && seen(v.id)) : !!trailer && isNew;
  const now = JSON.stringify([promotion, trailer, watch, leads]);
  if (now === pitched) return leads; // a trailer may be playing
  pitched = now;
  const ways = [...(promotion ? waysToBuy(promotion) : []), ...(leads && watch ? [watch] : [])];
  const choices = ways.map((way, i) => ({ ...way, main: leads && i === 0 }));
  const title = promotion ? t('Get a pass') : t('Trailer');
  const shown = promotion ?? (leads && trailer ? { trailer, ...(videos[0] && { video: videos[0].id }) } : undefined);
  el('offers').replaceChildren(...(shown ? [showcase({ title, promotion: shown, choices })] : []));
  if (leads) el('go-on').before(el('offers'));
  else el('lists').after(el('offers'));
  return leads;
}

/** Lists a page of episodes, with buttons for the others. It begins with the viewer's choice, or their next episode. */
function paged(videos: Episode[], row: (v: Episode) => HTMLElement, next: Episode | undefined): HTMLElement[] {
  const list = make('ol', { class: 'tiles' });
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
    for (const [i, b] of buttons.entries()) {
      b.classList.toggle('main', i === page);
      b.setAttribute('aria-current', String(i === page));
    }
  };
  const chosen = Number(new URLSearchParams(location.search).get('page')) - 1;
  turnTo(buttons[chosen] ? chosen : Math.floor((next ? videos.indexOf(next) : 0) / pageSize));
  return buttons.length > 1 ? [make('nav', { class: 'pages', 'aria-label': t('Episodes') }, ...buttons), list] : [list];
}
