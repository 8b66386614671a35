// The card at the end of a video: the next episode, or after a public video the offer that it advertises.
import { t } from '../lang';
import type { Parts } from '../parts';
import { playsForAll } from '../pass/rule';
import { isPreview } from '../preview/id';
import { cardPlans } from '../shop/bycard';
import { contentsOf, type Promotion, termsOf, promotionsAt, titleOf, waysToBuy } from '../shop/promotion';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { startsText } from '../upcoming/starts';
import css from './endcard.css?inline';
import { type Episode, posterOf, watchPath } from './list';
import { type Place, placeOf } from './place';

const countFrom = 10; // seconds until the next episode starts
const pricesAfter = 5_000; // ms until missing prices are requested again

export function offerNext(parts: Parts, signal: AbortSignal): void {
  const { host, screen, store } = parts;
  const { video, frame } = screen;
  const card = new EndCard(parts, signal);
  const close = (): void => card.close();
  screen.style(css);
  video.addEventListener('ended', () => void card.show(), { signal });
  for (const what of ['play', 'seeking']) video.addEventListener(what, close, { signal });
  (host.keys ?? frame).addEventListener('keydown', (e) => (e as KeyboardEvent).key === 'Escape' && close(), { signal });
  store.listen((now) => now.phase !== 'active' && close());
  signal.addEventListener('abort', close);
  if (video.ended) void card.show();
}

class EndCard {
  private readonly card = make('section', { id: 'next', part: 'next' });
  private readonly watchPage: boolean;
  private ticks = 0;

  constructor(
    private readonly parts: Parts,
    private readonly signal: AbortSignal,
  ) {
    this.watchPage = parts.host.keys === document;
  }

  close(): void {
    clearInterval(this.ticks);
    if (this.card.matches(':focus-within')) this.parts.screen.video.focus({ preventScroll: true });
    this.card.remove();
  }

  /** Asks only now, because episodes and offers come and go while a video plays. */
  async show(): Promise<void> {
    const { api, id, about, screen } = this.parts;
    const place = about.facts?.in_series ? await placeOf(api, id) : undefined;
    const promotion =
      about.facts && playsForAll(about.facts) && !isPreview(id) ? await this.promotion(place) : undefined;
    if (!screen.video.ended || this.signal.aborted) return;
    this.close();
    if (promotion) this.showOffer(promotion);
    else if (place?.next) this.showNext(place.next, place);
  }

  /** The offer waits while free episodes follow each other. */
  private async promotion(place: Place | undefined): Promise<Promotion | undefined> {
    const { api, id } = this.parts;
    if (place?.next && (await api.video(place.next.id).then(playsForAll, () => false))) return undefined;
    const ask = (query: Record<string, string>): Promise<Promotion[]> =>
      promotionsAt(api.url(`/v1/offers?${new URLSearchParams(query)}`)).then((all) => all.filter((p) => !p.held));
    // Other sites get an answer only to a request that names a video which they may show.
    const [own] = await ask({ video: id });
    // Whoever has the link of the series may be led further than the video alone allows.
    const [ofSeries] = place?.id && !own?.video ? await ask({ series: place.id, video: id }) : [];
    return ofSeries ?? own;
  }

  private showOffer(promotion: Promotion): void {
    const ways = waysToBuy(promotion, { url: (path) => this.parts.api.url(path), newTab: !this.watchPage });
    const close = { label: t('Close'), action: 'close-offer', run: () => this.close() };
    this.open(cardPlans(promotion).length > 0 ? titleOf(promotion) : t('Get a pass'), undefined, [
      make('h2', { dir: 'auto' }, titleOf(promotion)),
      make('p', {}, contentsOf(promotion)),
      ...termsOf(promotion),
      make('div', { class: 'choices' }, ...[...ways, close].map(button)),
    ]);
    if (promotion.missing_prices) this.ticks = window.setInterval(() => void this.show(), pricesAfter);
  }

  /**
   * The watch page goes to the next episode after a countdown. A player on another site only links to it, because that
   * site chose this video and may not be allowed to show the next.
   */
  private showNext(next: Episode, { id: series, by_card: byCard }: Place): void {
    const href = this.parts.api.url(watchPath(next.id, series));
    const counts = this.watchPage && !next.upcoming;
    const when = make('p', counts ? { role: 'timer' } : {}, next.upcoming ? startsText(next) : '');
    const run = (): void => this.close();
    const label = counts ? t('Play now') : t('Open the episode');
    const go = button({ label, action: 'next', href, newTab: !this.watchPage, main: true, run });
    const cancel = button({ label: counts ? t('Cancel') : t('Close'), action: 'cancel-next', run });
    const heading = byCard ? t('Next lesson') : t('Next episode');
    this.open(heading, posterOf(next, this.watchPage), [
      make('p', {}, heading),
      make('h2', { dir: 'auto' }, next.title),
      when,
      make('div', { class: 'choices' }, go, cancel),
    ]);
    if (!counts) return;
    cancel.focus({ preventScroll: true }); // tells screen readers, and one key stops the countdown
    let left = countFrom;
    const tick = (): void => {
      when.textContent = t('Starts in {seconds} s', { seconds: left });
      if (left-- > 0) return;
      this.close();
      location.assign(href);
    };
    tick();
    this.ticks = window.setInterval(tick, 1000);
  }

  private open(label: string, poster: string | undefined, content: HTMLElement[]): void {
    const { api, screen } = this.parts;
    this.card.setAttribute('aria-label', label);
    this.card.replaceChildren(
      ...(poster ? [make('img', { src: api.url(poster), alt: '' })] : []),
      make('div', {}, ...content),
    );
    screen.frame.append(this.card);
  }
}
