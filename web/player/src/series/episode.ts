// A video in a series: the watch page names the series, and the player offers the next episode at the end.
import { type Api, request } from '../api/api';
import { button } from '../ui/choice';
import { el, make } from '../ui/dom';
import css from './episode.css?inline';
import { t, translated } from '../lang';
import type { Parts } from '../parts';
import { type Episode, seriesPath, watchPath } from './list';
import { startsText } from '../upcoming/starts';

/** What the viewer may know about the series of a video. Without `id`, it has no page that they may see. */
interface Place {
  id?: string;
  title: string;
  position: number;
  count: number;
  next?: Episode;
}

const countFrom = 10; // seconds until the next episode starts

/** The series whose page the viewer came from. Other sites have queries of their own. */
const cameFrom = (api: Api): string | undefined =>
  (api.url('/') === `${location.origin}/` && new URLSearchParams(location.search).get('series')) || undefined;

async function placeOf(api: Api, id: string): Promise<Place | undefined> {
  const from = cameFrom(api);
  try {
    const resp = await request(
      'GET',
      api.url(`/v1/videos/${encodeURIComponent(id)}/series${from ? `?series=${encodeURIComponent(from)}` : ''}`),
    );
    return resp.status === 200 ? ((await resp.json()) as Place) : undefined;
  } catch {
    return undefined; // the video plays without its series
  }
}

const line = make('nav', { id: 'series' });
let named = false;

/** Names the series below the title of the watch page, with a link to the next episode. */
export async function nameSeries(api: Api, id: string): Promise<void> {
  if (named) return;
  named = true;
  const [place] = await Promise.all([placeOf(api, id), translated(), import('./line.css')]);
  if (!place) return;
  line.setAttribute('aria-label', t('Series'));
  line.replaceChildren(
    place.id
      ? make('a', { href: seriesPath(place.id), dir: 'auto' }, place.title)
      : make('b', { dir: 'auto' }, place.title),
    make('span', {}, t('Episode {number} of {count}', { number: place.position, count: place.count })),
    ...(place.next ? [make('a', { href: watchPath(place.next.id, place.id), rel: 'next' }, t('Next episode'))] : []),
  );
  el('title').after(line);
}

/**
 * Offers the next episode when the video ends. The watch page goes there after a countdown. A player on another site
 * only links to it, because that site chose this video and may not be allowed to show the next.
 */
export function offerNext({ api, id, host, screen, store }: Parts, signal: AbortSignal): void {
  const { video, frame } = screen;
  const watchPage = host.keys === document;
  const card = make('section', { id: 'next', part: 'next' });
  let ticks = 0;
  const close = (): void => {
    clearInterval(ticks);
    if (card.matches(':focus-within')) video.focus({ preventScroll: true });
    card.remove();
  };
  const show = async (): Promise<void> => {
    const place = await placeOf(api, id); // now, because episodes come and go while one plays
    if (!place?.next || !video.ended || signal.aborted) return;
    close();
    const { next } = place;
    const href = api.url(watchPath(next.id, place.id));
    const counts = watchPage && !next.upcoming;
    const when = make('p', counts ? { role: 'timer' } : {}, next.upcoming ? startsText(next) : '');
    const go = button({
      label: counts ? t('Play now') : t('Open the episode'),
      action: 'next',
      href,
      newTab: !watchPage,
      main: true,
      run: close,
    });
    const cancel = button({ label: counts ? t('Cancel') : t('Close'), action: 'cancel-next', run: close });
    card.setAttribute('aria-label', t('Next episode'));
    card.replaceChildren(
      ...(next.poster ? [make('img', { src: api.url(next.poster), alt: '' })] : []),
      make(
        'div',
        {},
        make('p', {}, t('Next episode')),
        make('h2', { dir: 'auto' }, next.title),
        when,
        make('div', { class: 'choices' }, go, cancel),
      ),
    );
    frame.append(card);
    if (!counts) return;
    cancel.focus({ preventScroll: true }); // tells screen readers, and one key stops the countdown
    let left = countFrom;
    const tick = (): void => {
      when.textContent = t('Starts in {seconds} s', { seconds: left });
      if (left-- > 0) return;
      close();
      location.assign(href);
    };
    tick();
    ticks = window.setInterval(tick, 1000);
  };
  screen.style(css);
  video.addEventListener('ended', () => void show(), { signal });
  for (const what of ['play', 'seeking']) video.addEventListener(what, close, { signal });
  (host.keys ?? frame).addEventListener('keydown', (e) => (e as KeyboardEvent).key === 'Escape' && close(), { signal });
  store.listen((now) => now.phase !== 'active' && close());
  signal.addEventListener('abort', close);
  if (video.ended) void show();
}
