// What a player shows while there is no video to play: the countdown of an announced one, or that there is none.
import css from './absent.css?inline';
import { type Api, Problem, type VideoFacts } from '../api/api';
import { button } from '../ui/choice';
import { el, make } from '../ui/dom';
import { spoken, t, translated } from '../lang';
import { audienceText } from '../pass/rule';
import { type Store, upcoming } from '../state';
import type { Screen } from '../ui/screen';
import { countdownText, nextLook, startsText, type Upcoming, zoneAt } from './starts';

/** The facts of an announced video. `now` is the edge's time, because the viewer's clock may be wrong. */
type Announced = Omit<VideoFacts, 'gate'> & Upcoming & { gate?: VideoFacts['gate'] & { public: boolean }; now: string };

/** A running player, in which the viewer signs in and gets a pass while waiting. */
interface Lobby {
  store: Store;
  entered: boolean; // the viewer has asked to sign in
  check(facts: VideoFacts): Promise<void>;
}

/**
 * Stands in for the video until it can be watched, and returns its facts then. Returns undefined if the player is removed
 * first. On the watch page, it also fills in what stands around the player.
 *
 * `lobby` is false where nobody can sign in early. It is true for a player that does not run yet: the announcement is
 * then returned as soon as the viewer wants to sign in.
 */
export async function whenWatchable(
  screen: Screen,
  api: Api,
  id: string,
  watchPage: boolean,
  lobby: Lobby | boolean = false,
): Promise<VideoFacts | undefined> {
  const notice = new Notice(screen, api, watchPage, lobby);
  await translated();
  for (let misses = 0, show = false; screen.frame.isConnected; ) {
    try {
      const facts = await api.video(id);
      show = !!facts.live;
      if (!facts.upcoming || (lobby === true && notice.entered)) {
        notice.remove();
        return facts;
      }
      await notice.announce(facts as Announced);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) {
        await notice.missing();
        continue;
      }
      // The countdown goes on, and the edge is asked again.
    }
    misses = notice.left() > 0 ? 0 : misses + 1;
    // A show does not wait for those who look too seldom, and may begin early.
    const most = show ? (notice.left() > 0 ? 8_000 : 2_000) * (1 + Math.random()) : Infinity;
    await pause(Math.min(most, nextLook(notice.left(), misses)), notice);
  }
  notice.remove();
  return undefined;
}

/** Waits, but only until the viewer returns to the page: timers stand still while a device sleeps. */
function pause(ms: number, notice: Notice): Promise<void> {
  return new Promise((done) => {
    const end = (): void => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', returned);
      done();
    };
    const returned = (): void => void (document.hidden || end());
    const timer = setTimeout(end, ms);
    notice.lookNow = end;
    document.addEventListener('visibilitychange', returned);
  });
}

class Notice {
  private readonly element = make('div', { id: 'notice', part: 'notice' });
  private readonly timer = make('p', { role: 'timer', part: 'countdown' });
  private readonly description = make('p', { dir: 'auto' });
  private readonly step = make('div', { class: 'choices', role: 'status' });
  /** Ends the wait before the next request. */
  lookNow = (): void => undefined;
  entered = false;
  private gated = false;
  private start = 0; // by performance.now()
  private ticks = 0;
  private drawn = '';

  constructor(
    private readonly screen: Screen,
    private readonly api: Api,
    private readonly watchPage: boolean,
    private readonly lobby: Lobby | boolean,
  ) {
    if (typeof lobby === 'object') {
      this.entered = lobby.entered;
      lobby.store.listen(({ phase }) => {
        if (phase !== 'active') return this.showStep();
        this.remove(); // the video has started sooner than the page knew
        this.lookNow();
      });
    }
    screen.style(css);
    this.description.style.cssText = 'white-space: pre-line; overflow-wrap: anywhere';
  }

  /** The ms until the start. */
  left(): number {
    return this.start - performance.now();
  }

  async announce({ now, ...facts }: Announced): Promise<void> {
    this.start = facts.publish_at ? performance.now() + Date.parse(facts.publish_at) - Date.parse(now) : 0;
    const tick = (): void => {
      const left = this.left();
      this.timer.textContent = left > 0 ? countdownText(left) : '';
      clearTimeout(this.ticks);
      if (left > 0) this.ticks = window.setTimeout(tick, left % 1000 || 1000);
    };
    tick();
    if (this.drawn === JSON.stringify(facts)) return;
    this.drawn = JSON.stringify(facts);
    const audience = facts.gate ? audienceText(facts.gate) : '';
    this.show(
      facts.poster,
      ...(this.watchPage ? [] : [make('b', { dir: 'auto' }, facts.title)]),
      make('h2', { part: 'title' }, startsText(facts, Date.parse(now))),
      ...(facts.publish_at ? [make('small', {}, zoneAt(facts.publish_at))] : []),
      this.timer,
      make(
        'p',
        { part: 'text' },
        this.watchPage ? t('Stay on this page: the video appears here by itself.') : audience,
      ),
      this.step,
    );
    this.gated = !!facts.gate && !facts.gate.public;
    this.showStep();
    this.around(facts.title, audience, facts.description);
    if (this.watchPage && facts.in_series)
      void import('../series/episode').then(
        (m) => m.nameSeries(this.api, facts.id),
        () => undefined,
      );
    if (this.gated && typeof this.lobby === 'object') await this.lobby.check(facts as VideoFacts);
  }

  /** Shows what the viewer can do meanwhile. While the player's card is needed, the notice is a strip above it. */
  private showStep(): void {
    if (!this.element.isConnected) return;
    const idle = { phase: this.gated && this.lobby ? 'signed-out' : 'loading', reason: '' };
    const { phase, reason } = this.gated && typeof this.lobby === 'object' ? this.lobby.store.now : idle;
    this.entered = reason !== upcoming && (this.entered || phase === 'denied' || phase === 'signing');
    const card = this.entered && this.lobby !== true && phase !== 'loading';
    this.screen.frame.dataset.absent = card ? 'strip' : '';
    const run = (): void => {
      this.entered = true;
      if (this.lobby === true) this.lookNow();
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
