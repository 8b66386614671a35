// One player at work: connects session, login, video and screen, and reacts to changes of state.
import { Api, Problem, type VideoFacts } from './api/api';
import { addBar, controls } from './bar/controls';
import { returnToPage } from './bar/fullscreen';
import { words } from './api/errors';
import { spoken, t, translated } from './lang';
import { Login } from './signin/login';
import type { Host, Notify } from './host';
import type { About, Parts } from './parts';
import { Player } from './playback/player';
import { isPreview } from './preview/id';
import type { Screen } from './ui/screen';
import { remember, stoppedAt } from './playback/seen';
import { PositionSync } from './playback/sync';
import { Session } from './session/session';
import { forgetVisits } from './playback/settings';
import type { PageStartup } from './session/startup';
import { gateChanged, offSite, type Page, removed, signIn, Store, upcoming } from './state';
import type { Lobby } from './upcoming/notice';

const wordsWithin = 1_000; // ms after the navigation: text appears by then, even without a picture
const factsAgainAfter = 3_000; // ms
const cardWithin = 1_500; // ms that a refusal waits for the card; after that it is shown plainly

/** Whether a change of state suggests that the creator has changed the rule, or changed it back. */
function ruleMayDiffer(now: Page, before: Page): boolean {
  if (now.reason === gateChanged || before.reason === gateChanged) return now.reason !== before.reason || now.detail !== before.detail;
  return !!before.refusal && !!now.refusal && now.refusal !== before.refusal;
}

export class Viewing implements Parts {
  readonly api: Api;
  readonly store = new Store();
  readonly player: Player;
  readonly session: Session;
  readonly login: Login;
  readonly about: About = {};
  private readonly sync: PositionSync | undefined;
  private readonly off = new AbortController();

  constructor(
    readonly id: string,
    readonly host: Host,
    readonly screen: Screen,
    private readonly tell: Notify,
    private readonly known?: VideoFacts,
  ) {
    this.api = new Api(host.edge, host, id);
    this.player = new Player(this.screen.video, {
      refused: () => void this.session.ask(),
      broken: (what) => this.store.send({ type: 'failed', detail: t('The video cannot be played ({what}).', { what }) }),
    });
    if (isPreview(id)) this.player.autoplay.allowMuted(); // in WebKit, the press in the studio does not count in a frame
    const explainable = (): Promise<unknown> => Promise.all([this.loadCard(), translated()]);
    this.session = new Session(this, {
      decided: (account) => this.login.recognized(account),
      opened: ({ receipt }) => receipt && this.session.positionUrl && this.sync?.begin(receipt.wallet),
      leaving: () => this.sync?.end(),
      signedOut: () => this.login.wanted(),
      absent: () => this.awaitVideo(),
      prepare: () => Promise.race([explainable(), new Promise((done) => setTimeout(done, cardWithin))]),
    });
    const isOwnPage = host.edge === location.origin;
    if (!host.isTrailer) this.sync = new PositionSync(id, screen.video, this.player.position, this.session, isOwnPage);
    this.login = new Login(this, (who) => {
      if (!who) forgetVisits();
      tell('account', who);
    });
  }

  /** Opens the session and plays it. Returns when the first frame or a message is shown. */
  async run(): Promise<void> {
    const early = this.ours;
    this.store.listen((now, before) => this.changed(now, before));
    this.showPhase(this.store.now);
    controls(this, this.off.signal);
    this.player.position.resumeAt(stoppedAt(this.id), this.host.start);
    if (this.host.edge === location.origin) remember(this.id, this.screen.video, this.off.signal);
    this.sync?.listen(this.off.signal);
    this.followPage(); // after remember(), whose listener needs the position before closing the session discards it
    const words = setTimeout(() => this.showWords(), Math.max(0, wordsWithin - (performance.now() - (this.host.early?.since ?? 0))));
    this.off.signal.addEventListener('abort', () => clearTimeout(words));
    const unanswered = new Promise<void>((done) => this.store.listen((now) => now.phase === 'unanswered' && done()));
    const opened = this.session.open(true); // works for public videos and valid logins
    const shown = opened.then(() => this.player.shows());
    void shown.then(early?.facts); // the facts load after the first frame
    void shown.then(() => this.loadCard()); // now, because the edge may be unreachable when the card is needed
    this.learning = this.learn(early);
    if (!(await this.learning)) {
      if (this.absent) return;
      await Promise.race([opened, unanswered]);
      // An outage right after the start must not end a video that plays.
      if (this.store.now.phase !== 'active') {
        this.session.leave();
        this.session.fail(this.fault);
      }
      this.learnLater();
      return;
    }
    await Promise.race([opened, unanswered]);
    if (this.store.now.phase === 'active') await shown;
    else if (this.about.facts?.poster) this.screen.showPoster(this.api.url(this.about.facts.poster));
    this.showWords();
  }

  /** Closes the session when the page or frame goes away, and opens another if the back/forward cache restores it. */
  private followPage(): void {
    if (this.host.handOver) return; // a sign-in window has no session
    const { signal } = this.off;
    // When a tab goes to another site, Firefox may abort any script, and several in a row. Each further listener still
    // runs, and does nothing if an earlier one has finished.
    const attempts = 8;
    for (let i = 0; i < attempts; i++) window.addEventListener('pagehide', () => this.session.closeOnUnload(), { signal });
    window.addEventListener('pageshow', (e) => e.persisted && void this.session.open(false), { signal });
  }

  /** The requests of a page of ours. */
  private get ours(): PageStartup | undefined {
    const { early } = this.host;
    return early && 'video' in early ? early : undefined;
  }

  private fault: unknown;
  private learning: Promise<boolean> | undefined; // the first attempt

  /** Loads what the player must know about the video, and starts the login. Returns false, and sets `fault`, if that fails. */
  private async learn(early?: PageStartup, known = this.known): Promise<boolean> {
    try {
      const demo = (this.ours || this.host.handOver) && this.api.demo(early?.demo).then((config) => (this.about.demo = config));
      const [facts] = await Promise.all([known ?? this.api.video(this.id, early?.video), demo]);
      if (facts.upcoming && !this.api.early && !this.host.handOver) throw new Problem(404, 'not-found', '');
      this.know(facts);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) this.awaitVideo();
      this.fault = e;
      return false;
    }
    this.login.start(this.off.signal);
    this.api.onLogin(() => this.api.signedIn && this.store.now.phase === 'signed-out' && void this.session.open(false), this.off.signal); // in another player
    return true;
  }

  private absent: Promise<void> | undefined;

  /** Counts down to an announced video, or says that there is none, and starts when there is one. */
  private awaitVideo(): void {
    this.absent ??= import('./upcoming/absent')
      .then(async (m) => {
        this.showWords();
        const facts = await m.whenWatchable(this, this.id, !!this.ours, this.lobby());
        if (!facts || this.off.signal.aborted) return;
        if (this.about.facts) this.know(facts);
        else await this.learn(undefined, facts);
        this.api.early = undefined;
        this.openUnlessBusy();
      })
      .catch((e: unknown) => this.store.send({ type: 'failed', detail: words(e) }))
      .finally(() => (this.absent = undefined));
  }

  private lobby(): Lobby {
    if (this.host.backend) return { kind: 'none' };
    return { kind: 'player', store: this.store, entered: !!this.known, check: (facts, soon) => this.checkEarly(facts, soon) };
  }

  /**
   * Asks the gate of an announced video, so that the viewer can sign in and get a pass meanwhile. If it starts soon, the
   * viewer then waits with a session.
   */
  private async checkEarly(facts: VideoFacts, soon: boolean): Promise<void> {
    await this.learning;
    this.api.early = soon ? 'session' : 'true';
    if (this.about.facts) this.know(facts);
    else if (!(await this.learn(undefined, facts))) return;
    this.openUnlessBusy();
  }

  /** Opens a session, unless the viewer has one or is in the middle of something that ends by opening one. */
  private openUnlessBusy(): void {
    const busy = ['asking', 'pairing', 'signing', 'claiming'].includes(this.store.now.phase);
    if (!busy && !this.session.now) void this.session.open(this.store.now.reason === upcoming);
  }

  /** Loads the facts again once the edge has answered a request for a session. */
  private learnLater(): void {
    let wanted = true;
    const attempt = async (): Promise<void> => {
      const isAnswered = !['failed', 'opening', 'unanswered'].includes(this.store.now.phase);
      if (!wanted || !isAnswered || this.off.signal.aborted) return;
      wanted = false;
      if (await this.learn()) return;

      wanted = true;
      clearTimeout(timer);
      // A video plays without its facts, but nobody can sign in without them.
      if (this.session.now) timer = setTimeout(attempt, factsAgainAfter);
      else this.session.fail(this.fault);
    };

    let timer = setTimeout(attempt, factsAgainAfter);
    this.store.listen(attempt);
  }

  private card: Promise<void> | undefined;

  /** Loads the card, which explains each state. */
  private loadCard(): Promise<void> {
    this.card ??= import('./card/card').then(
      ({ Card }) => void (this.off.signal.aborted || this.screen.use(new Card(this, !!this.ours))),
      () => (this.card = undefined), // tried again in the next state
    );
    return this.card;
  }

  /** Takes new facts. Names that the edge was still reading follow. */
  private know(facts: VideoFacts): void {
    if (facts.upcoming) {
      if (facts.gate) this.about.facts = facts; // enough to sign in; the notice shows the rest
      return;
    }
    if (facts.gate.pending) void this.api.named(this.id).then((named) => this.know({ ...named, gate: { ...named.gate, pending: false } }), () => undefined);
    this.about.facts = facts;
    this.player.lasts(facts.duration_seconds);
    if (facts.live) this.player.expectShow();
    this.screen.showVideo(facts);
    this.tell('facts', facts);
    void addBar(this, this.off.signal);
  }

  /** Makes the player for this video's trailer. */
  async second(host: Host, screen: Screen, facts: VideoFacts): Promise<Viewing> {
    return new Viewing(facts.id, host, screen, () => undefined, facts);
  }

  /** Ends the session, which frees its seat, and all that the player has begun. */
  end(): void {
    this.off.abort();
    this.session.closeOnUnload();
  }

  /** Shows the text, in the viewer's language. */
  private showWords(): void {
    void translated().then(() => {
      if (this.off.signal.aborted) return;
      if (spoken() !== 'en' && !this.speaks) {
        this.speaks = true;
        if (this.about.facts) this.know(this.about.facts);
        this.screen.draw();
        if (['signed-out', 'unanswered', 'denied'].includes(this.store.now.phase)) this.login.offer();
      }
      this.screen.showWords();
      this.tell('words', undefined);
    });
  }

  private speaks = false; // the viewer's language, if it is not English

  private showPhase(p: Page): void {
    if (!['loading', 'opening', 'active'].includes(p.phase)) {
      this.showWords();
      void this.loadCard();
    }
    this.screen.showPhase(p);
    this.tell('state', p);
  }

  /** Updates the player after a change of state. */
  private changed(now: Page, before: Page): void {
    if (now.phase !== before.phase || now.detail !== before.detail || now.receipt !== before.receipt || now.refusal !== before.refusal || now.ways !== before.ways || now.wallet !== before.wallet) this.showPhase(now);
    if (ruleMayDiffer(now, before)) this.learnAgain();
    if (now.phase === before.phase) return;
    const session = this.session.now;
    if (now.phase === 'active' && session) {
      this.screen.showChoices([]);
      this.session.play(session);
      if (!this.about.facts?.upcoming) void addBar(this, this.off.signal);
      return;
    }
    const heard = performance.now();
    // An ended video stays so after a lost connection, but the card of a cut-off promises that it plays again.
    if (now.phase === 'revoked' && this.screen.video.ended) this.player.autoplay.want(true);
    const hasMessage = now.phase !== 'expired' && now.phase !== 'opening';
    if (hasMessage) returnToPage(this.screen.video);
    if (now.phase === 'lost') this.player.lose();
    else this.player.stop();
    if (now.reason === signIn) this.player.position.keepForSignIn();
    if (now.phase === 'revoked' && before.phase === 'active' && session) this.player.cutOff(session.hls, heard);
    // A new gate names the chain to sign in on, and the next session may be for a new file.
    if (now.reason === signIn || now.phase === 'expired') this.learnAgain();
    this.offer(now);
  }

  /** Plays in a new session, at the viewer's wish. The old one would keep its seat. */
  private watchHere(): void {
    this.player.autoplay.want(true);
    this.session.closeOnUnload();
    void this.session.open(false);
  }

  private learnAgain(): void {
    void this.api.video(this.id).then((facts) => this.know(facts), () => undefined);
  }

  /** Shows the buttons for the new state, or takes the next step itself. */
  private offer(now: Page): void {
    const retry = (label: string): void => this.screen.showChoices([{ label, action: 'retry', main: true, run: () => this.watchHere() }]);
    switch (now.phase) {
      case 'signed-out':
      case 'unanswered':
      case 'denied':
        this.login.offer();
        break;
      case 'expired':
        void this.session.open(false);
        break;
      case 'closed':
        // Closed by the viewer, or by the limit of sessions per wallet: reopening it
        // automatically would close another one.
        if (now.detail === removed) this.screen.showChoices([{ label: 'Check again', action: 'retry', run: () => void this.session.open(false) }]);
        else if (now.reason === 'closed') retry('Watch here');
        else void this.session.open(false);
        break;
      case 'full':
        // An open session gets the next free seat by itself, but only a new one takes that of a paused page.
        if (now.waits || this.session.now) this.screen.showChoices([{ label: 'Watch here', action: 'retry', run: () => this.watchHere() }]);
        else retry('Try again');
        break;
      case 'failed':
        retry('Try again');
        break;
      case 'revoked':
        this.screen.showChoices(now.reason === offSite ? [{ label: 'Watch on its own page', action: 'watch', href: this.api.url(`/watch/${encodeURIComponent(this.id)}`), main: true, run: () => undefined }] : []);
        break;
      default:
        this.screen.showChoices([]);
    }
  }
}
