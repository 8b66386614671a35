// The viewer's session: opens it, moves it to another edge when needed, and replaces it when it has expired.
// The edge renews a session that is in use.
import type { Prefetched } from '../playback/prefetch';
import { FirstFrame } from '../playback/reports/firstframe';
import { type Opened, otherVideo, Problem, type Refusal, type SessionInfo } from '../api/api';
import { isPreview } from '../preview/id';
import { positionUrlOf, Route } from './edges';
import { isTemporary, words } from '../api/errors';
import { EventStream } from './events';
import type { Startup } from './startup';
import { notClaimed, seatsTaken, upcoming } from '../state';
import { type Handover, planHandover, successorOf } from './successor';
import type { Parts } from '../parts';

const answerWithin = 1_000; // ms to open a session before the page offers to sign in meanwhile
const answerLeast = 250; // minimum in ms, even if the script ran late: it must first read responses that have arrived
const renewAfter = 1000; // ms before a failed renewal is tried again
const renewMax = 15_000;
const againAfter = 500; // ms before a refused event stream is reopened
const hopMax = 5_000;

/** Whether the viewer must sign a message first: to sign in, or to link the wallet to an account at the site around the player. */
const signsIn = (p: Problem): boolean => p.status === 401 || p.kind === 'not-linked';

export interface Events {
  decided: (account?: string) => void; // the gate let this account in, or refused it
  opened: (session: Opened) => void; // it does not play yet
  leaving: () => void; // the session, if any, is still known
  signedOut: () => void; // the edge requires a login
  absent: () => void; // the video is not published
  /** Resolves when the page can explain a refusal, or has waited long enough. */
  prepare: () => Promise<unknown>;
}

export class Session {
  private opened: Opened | undefined;
  private ahead: Prefetched | undefined; // files of the first session, until it plays
  private firstFrame: FirstFrame | undefined; // the viewer's wait for this session's picture
  private waitingSince: number | undefined; // until a session opens, over all failed attempts
  private route: Route | undefined;
  private push: EventStream | undefined;
  private handover: Handover | undefined;
  private succeeding = false; // a successor is being opened
  private asking = false;
  private openings = 0; // counts openings: only the latest one's response is used
  private wait = renewAfter;
  private retry: ReturnType<typeof setTimeout> | undefined;
  private hops = 0; // edges tried since the last answer

  private first: Startup | undefined; // until it is used

  constructor(
    private readonly parts: Parts,
    private readonly on: Events,
  ) {
    this.first = parts.host.early;
  }

  /** The open session. */
  get now(): Opened | undefined {
    return this.opened;
  }

  /** The URL of the session's events at the edge in use. */
  get events(): string | undefined {
    return this.opened && this.route?.here(this.opened.events);
  }

  get positionUrl(): string | undefined {
    return this.opened && this.route && positionUrlOf(this.opened, this.route);
  }

  play(session: Opened): void {
    const { ahead, route } = this;
    this.ahead = undefined;
    this.parts.player.start(session.hls, (url) => route?.here(url) ?? url, ahead, session.hls_av1);

    this.firstFrame ??= new FirstFrame(); // waiting for a pass or for the start does not count
    this.firstFrame.admit(session.hls);
    this.firstFrame.watch(this.parts.screen.video);
  }

  /** Waits until the gate admits the wallet, and starts the video then. */
  private async awaitPass(openings: number): Promise<void> {
    const { api, id, store } = this.parts;
    let pause = renewAfter;
    let isPartial = store.now.refusal?.partial; // the page has not waited for the chain, and now asks for the rest
    while (this.openings === openings) {
      const begun = performance.now();
      try {
        const session = await (isPartial ? api.open(id) : api.openWhenAdmitted(id));
        if (this.openings === openings) this.take(session);
        else this.parts.api.closeOnUnload(session.events); // the viewer has moved on
        return;
      } catch (e) {
        if (this.openings !== openings || (e instanceof Problem && signsIn(e))) return;
        const endsWait = e instanceof Problem && [upcoming, otherVideo].includes(e.kind);
        if (this.isRemoved(e) || this.cannotWait(e) || endsWait) return this.refused(e);
        if (e instanceof Problem && e.kind === 'denied') this.deniedAgain(e);
      }
      // The server waited before it refused. One that does not, or has trouble, gets pauses.
      const needsNoPause = isPartial || performance.now() - begun > renewMax;
      isPartial = false;
      if (needsNoPause) continue;
      await new Promise((done) => setTimeout(done, pause));
      pause = Math.min(2 * pause, renewMax);
    }
  }

  /** Shows a newer refusal, if it says anything new. */
  private deniedAgain(e: Problem): void {
    const { phase, reason, refusal } = this.parts.store.now;
    const said = (r?: Refusal): string =>
      JSON.stringify([
        r?.pending,
        r?.rules?.map((x) => [x.contract, x.needed, x.held, x.enough, x.ended_at]),
        r?.link,
        r?.plans,
        r?.missing_prices,
        r?.sales?.map((x) => [x.sold, x.open]),
        r?.token_sales?.map((x) => [x.sold, x.open, x.obstacle, x.funds]),
      ]);
    if (said(refusal) === said(e.refusal)) return;
    const isAboutPurchase = phase === 'claiming' || (reason === notClaimed && !e.refusal?.pending);
    if (isAboutPurchase && e.refusal) this.parts.store.send({ type: 'refusal', refusal: e.refusal });
    if (isAboutPurchase || phase !== 'denied') return;
    this.parts.store.send({ type: 'denied', detail: e.message, satisfy: e.satisfy, receipt: e.receipt, refusal: e.refusal });
    this.parts.login.offer();
  }

  /** Opens a session. `quietly` keeps the page's current state while it waits. */
  async open(quietly: boolean): Promise<void> {
    if (this.parts.store.now.phase !== 'failed') this.waitingSince = this.first?.since ?? performance.now();
    clearTimeout(this.retry);
    this.retry = undefined;
    this.leave();
    if (!quietly) this.parts.store.send({ type: 'opening' });
    const { host } = this.parts;
    if (host.handOver) {
      if (host.insteadOf && !this.parts.api.signedIn) return this.on.signedOut(); // the cookie is the old account's
      await host.handOver(this.parts.api).catch((e: unknown) => this.refused(e));
      return;
    }
    const { first, openings } = this;
    this.first = undefined;
    const firstFrame = first?.firstFrame ?? new FirstFrame(this.waitingSince);
    const wait = first ? Math.max(answerLeast, answerWithin - (performance.now() - first.since)) : answerWithin;
    const late = setTimeout(() => this.openings === openings && this.parts.store.send({ type: 'unanswered' }), wait);
    let session: Opened;
    let ahead: Prefetched | undefined;
    try {
      session = await this.parts.api.open(this.parts.id, first?.session, 'details=quick');
      ahead = await first?.ahead;
    } catch (e) {
      clearTimeout(late);
      if (e instanceof Problem && (signsIn(e) || e.kind === 'denied') && !e.shared) await this.on.prepare();
      if (this.openings === openings) this.refused(e);
      return;
    } finally {
      clearTimeout(late);
    }
    if (this.openings !== openings) {
      // The viewer has moved on: close the session, or it would keep a seat.
      ahead?.drop();
      firstFrame.cancel();
      this.parts.api.closeOnUnload(session.events);
      return;
    }
    if (session.state === 'active' && !session.upcoming) this.firstFrame = firstFrame;
    this.take(session, ahead);
  }

  /** Plays an opened session, and follows its state. */
  private take(session: Opened, ahead?: Prefetched): void {
    this.parts.host.opened?.();
    this.opened = session;
    this.waitingSince = undefined;
    this.ahead = ahead;
    this.wait = renewAfter;
    this.route = new Route(session.events, session.edges);
    this.on.decided(session.receipt?.wallet);
    this.on.opened(session);
    this.parts.store.send({ type: 'session', info: session }); // start the picture first: it takes longest
    if (this.opened !== session) return;
    this.follow(session);
    this.planSuccessor(session);
  }

  private planSuccessor(session: Opened): void {
    this.handover?.();
    this.handover = planHandover(session, !this.parts.host.backend, () => void this.succeed(session));
  }

  /** Shows the session's state. */
  private note(info: SessionInfo): void {
    this.handover?.(info.expires_at);
    this.parts.player.buffer.isPublic = !!info.public;
    if (info.state !== 'active') this.firstFrame?.cancel();
    // If the wallet is at its limit of sessions, opening the successor may close this one.
    if (info.state === 'closed') {
      if (this.succeeding) return;
      this.leave(); // it never becomes active again, so there is nothing to follow
    }
    this.parts.store.send({ type: 'session', info });
  }

  /** Continues playback with a new session. The old one expires by itself. */
  private async succeed(old: Opened): Promise<void> {
    const { api, player, store } = this.parts;
    if (player.native || store.now.phase !== 'active') return; // native playback cannot change its address
    this.succeeding = true;
    const next = await successorOf(old, api);
    this.succeeding = false;
    if (!next) {
      await this.ask();
      return;
    }
    if (this.opened !== old || !this.route) {
      api.closeOnUnload(next.events);
      return;
    }
    this.opened = next;
    this.route.to(next.events);
    this.route.ticket = new URL(next.events).searchParams.get('ticket') ?? '';
    this.follow(next);
    this.planSuccessor(next);
  }

  /** Opens the session's event stream, in place of any other. */
  private follow(session: Opened, failed?: EventStream): void {
    this.push?.close();
    const push: EventStream = new EventStream(this.route?.here(session.events) ?? session.events, {
      state: (info) => {
        this.hops = 0;
        this.note(info);
      },
      ping: (block) => {
        this.parts.store.send({ type: 'ping', block });
        this.parts.player.checkLoading();
        if (this.parts.store.now.phase === 'lost') void this.ask();
      },
      ticket: (ticket) => {
        if (this.opened === session && this.route) this.route.ticket = ticket;
      },
      silent: () => {
        this.parts.store.send({ type: 'silent' });
        if (this.opened !== session) return;
        // A stream can be dead without an error. Reopen it and ask for the state, so that
        // the page notices when the right returns.
        this.follow(session);
        void this.ask();
      },
      hasMedia: () => this.parts.player.hasMedia,
      back: () => this.parts.player.reconnect(),
      quiet: () => void this.ask(),
      move: (to) => {
        if (this.opened === session && this.route?.to(to)) this.goOn(session);
      },
      cut: () => void this.ask(),
      gone: () => void this.ask().then((answered) => this.again(session, push, answered)),
    }, undefined, failed);
    this.push = push;
  }

  /** Reopens a refused event stream if the session is still open. The silence goes on unless the edge has `answered` otherwise. */
  private again(session: Opened, push: EventStream, answered: boolean): void {
    setTimeout(() => {
      if (this.opened === session && this.push === push) this.follow(session, answered ? undefined : push);
    }, againAfter);
  }

  /** Continues the session at the edge that the route names now. */
  private goOn(session: Opened): void {
    this.follow(session, this.push);
    this.parts.player.retry();
  }

  /** Whether the video is gone. A preview that is not found has only expired. */
  private isRemoved(e: unknown): boolean {
    return e instanceof Problem && e.kind === 'not-found' && !isPreview(this.parts.id);
  }

  /** Whether no edge has room for a waiting session. */
  private cannotWait(e: unknown): boolean {
    return this.parts.api.early === 'session' && e instanceof Problem && [429, 503].includes(e.status);
  }

  private refused(e: unknown): void {
    if (this.cannotWait(e)) {
      this.parts.api.early = 'true'; // the page polls instead
      void this.open(true);
    } else if (!(e instanceof Problem)) {
      this.fail(e);
    } else if (signsIn(e)) {
      this.parts.api.forget();
      if (e.shared) this.parts.host.shared?.(e.shared);
      this.on.signedOut();
    } else if (e.kind === 'denied') {
      this.on.decided(e.refusal?.wallet);
      this.parts.store.send({ type: 'denied', detail: e.message, satisfy: e.satisfy, receipt: e.receipt, refusal: e.refusal });
      void this.awaitPass(this.openings);
    } else if (e.kind === upcoming) {
      this.on.decided(e.refusal?.wallet);
      this.parts.store.send({ type: 'upcoming' });
      this.on.absent();
    } else if (e.status === 404 && (!this.parts.about.facts || this.parts.api.early)) {
      this.on.absent();
    } else if (this.isRemoved(e)) {
      this.parts.store.send({ type: 'removed' });
    } else if (e.kind === seatsTaken) {
      this.parts.store.send({ type: 'full', detail: e.message, satisfy: e.satisfy, receipt: e.receipt });
      this.later();
    } else {
      this.parts.host.full?.(e.edges);
      this.fail(e);
    }
  }

  /** Shows why there is no session, and tries again if that may help. */
  fail(e: unknown): void {
    this.parts.store.send({ type: 'failed', detail: words(e), retries: isTemporary(e) });
    if (!(e instanceof Problem)) this.later();
    else if (isTemporary(e) || e.status === 429) this.later(e.retryAfter);
  }

  /** Retries to open with increasing delay, and not before the server's Retry-After. */
  private later(after = 0): void {
    if (this.retry) return;
    this.retry = setTimeout(() => {
      this.retry = undefined;
      const { phase } = this.parts.store.now;
      if (phase === 'failed' || (phase === 'full' && !this.opened)) void this.open(phase === 'full');
    }, Math.max(after, this.wait + Math.random() * renewAfter));
    this.wait = Math.min(2 * this.wait, renewMax);
  }

  /** Asks for the session's state after a refused or broken request. Resolves to whether it has come. */
  async ask(): Promise<boolean> {
    const { opened: session, route } = this;
    if (this.asking || !session || !route) return false;
    this.asking = true;
    try {
      const info = await this.parts.api.info(route.here(session.events));
      if (this.opened === session) this.note(info);
      return true;
    } catch (e) {
      if (this.opened !== session || this.succeeding) return false;
      // Session unknown: open a new one. No answer: continue at another edge.
      if (e instanceof Problem && (e.status === 404 || e.status === 401)) await this.open(false);
      else if (!(e instanceof Problem)) await this.hop(session, route);
      else if (e.edges[0] && route.to(e.edges[0])) this.goOn(session); // this edge lacks the video's keys
      return false;
    } finally {
      this.asking = false;
    }
  }

  /** Continues at the next edge: at once at first, then with increasing delay. */
  private async hop(session: Opened, route: Route): Promise<void> {
    if (!route.next()) return;
    if (this.hops++ > 0) await new Promise((done) => setTimeout(done, Math.min(againAfter * this.hops, hopMax)));
    if (this.opened === session) this.goOn(session);
  }

  /** Ends the session when the page unloads, which frees its seat at once. */
  closeOnUnload(): void {
    const { events } = this;
    if (events) this.parts.api.closeOnUnload(events);
    this.firstFrame?.exit();
    this.leave();
  }

  leave(): void {
    this.on.leaving();
    this.openings++;
    this.handover?.();
    this.push?.close();
    this.push = undefined;
    this.opened = undefined;
    this.route = undefined;
    this.ahead?.drop();
    this.ahead = undefined;
    this.firstFrame?.cancel();
    this.firstFrame = undefined;
    this.parts.player.stop();
  }
}
