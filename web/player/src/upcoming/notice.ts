// What a player shows while there is no video to play: the countdown of an announced one, or that there is none.
import css from './absent.css?inline';
import type { Api, VideoFacts } from '../api/api';
import { button } from '../ui/choice';
import { el, make } from '../ui/dom';
import { spoken, t } from '../lang';
import { audienceText } from '../pass/rule';
import { isSoldByCard } from '../shop/bycard';
import { type Page, type Store, upcoming } from '../state';
import { TrailerOffer } from '../trailer/offer';
import type { FilmPlayer } from '../trailer/play';
import type { Screen } from '../ui/screen';
import { countdownText, startsText, type Upcoming, zoneAt } from './starts';

/** The facts of an announced video. `now` is the edge's time, because the viewer's clock may be wrong. */
export type Announced = Omit<VideoFacts, 'gate'> &
  Upcoming & { gate?: VideoFacts['gate'] & { public: boolean }; now: string };

/** A running player, in which the viewer signs in, gets a pass and waits with a session. */
export interface PlayerLobby {
  kind: 'player';
  store: Store;
  entered: boolean; // the viewer has asked to sign in
  check(facts: VideoFacts, soon: boolean): Promise<void>;
}

/** What a viewer can do before the start. */
export type Lobby =
  | { kind: 'none' } // nothing: the site around the player opens the sessions
  | { kind: 'cover'; autoplay: boolean } // start the player, which does not run yet
  | PlayerLobby;

/** In these phases the player's card has something to say. */
const needCard = ['denied', 'signing', 'revoked', 'full'];

export class Notice {
  private readonly element = make('div', { id: 'notice', part: 'notice' });
  private readonly heading = make('h2', { part: 'title' });
  private readonly timer = make('p', { role: 'timer', part: 'countdown' });
  private readonly description = make('p', { class: 'described', dir: 'auto' });
  private readonly step = make('div', { class: 'choices', role: 'status' });
  private readonly screen: Screen;
  private readonly api: Api;
  private readonly trailer: TrailerOffer;
  /** Ends the wait before the next request. */
  lookNow = (): void => undefined;
  entered = false;
  private gated = false;
  private start = 0; // by performance.now()
  private ticks = 0;
  private drawn = '';

  constructor(
    film: FilmPlayer,
    private readonly watchPage: boolean,
    private readonly lobby: Lobby,
  ) {
    if (lobby.kind === 'player') {
      this.entered = lobby.entered;
      lobby.store.listen((now, before) => this.changed(now, before));
    }
    this.screen = film.screen;
    this.api = film.api;
    this.screen.style(css);
    this.trailer = new TrailerOffer(film);
    this.description.style.cssText = 'white-space: pre-line; overflow-wrap: anywhere';
  }

  private changed(now: Page, before: Page): void {
    if (now.phase === 'active') this.remove();
    else this.showStep();
    // A waiting session is the first to know of the start, a cancellation or a new gate.
    const news = before.waits && (!now.waits || now.phase !== before.phase);
    if (news || now.phase === 'active') this.lookNow();
  }

  /** The ms until the start. */
  left(): number {
    return this.start - performance.now();
  }

  /** Shows an announcement, and returns whether it has changed. */
  announce({ now, ...facts }: Announced): boolean {
    this.start = facts.publish_at ? performance.now() + Date.parse(facts.publish_at) - Date.parse(now) : 0;
    const tick = (): void => {
      const left = this.left();
      this.timer.textContent = left > 0 ? countdownText(left) : '';
      this.heading.textContent = startsText(left > 0 ? facts : {}, Date.parse(now));
      clearTimeout(this.ticks);
      if (left > 0) this.ticks = window.setTimeout(tick, left % 1000 || 1000);
    };
    tick();
    if (this.drawn === JSON.stringify(facts)) return false;
    this.drawn = JSON.stringify(facts);
    const audience = facts.gate && !isSoldByCard(facts) ? audienceText(facts.gate) : '';
    const ways = make('div', { class: 'ways' }, this.step, this.trailer.element);
    this.show(
      facts.poster,
      ...(this.watchPage ? [] : [make('b', { dir: 'auto' }, facts.title)]),
      this.heading,
      ...(facts.publish_at ? [make('small', {}, zoneAt(facts.publish_at))] : []),
      this.timer,
      make(
        'p',
        { part: 'text' },
        this.watchPage ? t('Stay on this page: the video appears here by itself.') : audience,
      ),
      ways,
    );
    void import('./furnish').then(
      (m) => m.furnish({ room: this.element, ways, description: this.description }, this.api, facts),
      () => undefined, // the countdown works without that
    );
    void this.trailer.offer(facts.trailer);
    this.gated = !!facts.gate && !facts.gate.public;
    this.showStep();
    this.around(facts.title, audience, facts.description);
    if (this.watchPage && facts.in_series)
      void import('../series/episode').then(
        (m) => m.nameSeries(this.api, facts.id),
        () => undefined,
      );
    return true;
  }

  /** Shows what the viewer can do meanwhile. While the player's card is needed, the notice is a strip above it. */
  private showStep(): void {
    if (!this.element.isConnected) return;
    const { lobby, gated } = this;
    const idle = { phase: gated && lobby.kind !== 'none' ? 'signed-out' : 'loading', reason: '' };
    const { phase, reason } = gated && lobby.kind === 'player' ? lobby.store.now : idle;
    this.entered = reason !== upcoming && (this.entered || needCard.includes(phase));
    const card = this.entered && lobby.kind === 'player' && phase !== 'loading';
    this.screen.frame.dataset.absent = card ? 'strip' : '';
    const run = (): void => {
      this.entered = true;
      if (lobby.kind === 'cover') this.lookNow();
      this.showStep();
      this.screen.actions.querySelector<HTMLElement>('button, a')?.focus();
    };
    if (reason === upcoming) this.step.replaceChildren(make('b', {}, t('You are signed in, and may watch.')));
    else if (phase !== 'signed-out') this.step.replaceChildren();
    else if (!this.step.querySelector('button'))
      this.step.replaceChildren(button({ label: t('Sign in'), action: 'sign-in-early', main: true, run }));
  }

  /** Says that there is no such video. Resolves when the viewer wants to look again. */
  missing(): Promise<void> {
    this.drawn = '';
    this.trailer.stop();
    this.gated = false;
    this.start = 0;
    this.around(t('Video not found'), '');
    const home =
      this.watchPage && document.querySelector('a.name')
        ? [button({ label: t('Go to the home page'), action: 'home', href: '/', main: true, run: () => undefined })]
        : [];
    return new Promise((done) => {
      this.show(
        undefined,
        make('h2', { part: 'title' }, t('This video is not available')),
        make(
          'p',
          { part: 'text' },
          t('It may have been removed or not be published yet, or the link may be incomplete.'),
        ),
        make(
          'div',
          { class: 'choices' },
          ...home,
          button({ label: t('Try again'), action: 'retry', run: () => done() }),
        ),
      );
    });
  }

  remove(): void {
    clearTimeout(this.ticks);
    this.trailer.stop();
    this.element.remove();
    this.description.remove();
    delete this.screen.frame.dataset.absent;
  }

  private show(poster: string | undefined, ...content: HTMLElement[]): void {
    const { frame } = this.screen;
    this.element.replaceChildren(
      ...(poster ? [make('img', { src: this.api.url(poster), alt: '' })] : []),
      make('div', {}, ...content),
    );
    frame.lang = spoken();
    frame.dataset.absent = '';
    frame.append(this.element);
  }

  private around(title: string, audience: string, description = ''): void {
    if (!this.watchPage) return;
    el('title').textContent = title;
    el('rule').textContent = audience;
    el('rule').after(this.description);
    this.description.textContent = description;
    document.title = `${title} · ${document.querySelector('.name')?.textContent ?? ''}`;
  }
}
