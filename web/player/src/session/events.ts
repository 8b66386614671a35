// A session's event stream, with a watchdog that stops playback when the stream goes silent.
// Otherwise a viewer could block the stream to keep watching after a revocation.
import type { SessionInfo } from '../api/api';

/** Playback stops after this long without an event, in ms. The edge pings at least every 5 s. */
export const silence = 15_000;
/** A video that is public, or confirmed for longer, plays on from its buffer, but for no more than this. */
export const longestSilence = 60_000;
/** Meanwhile, the buffer is checked this often. */
const checkEvery = 1_000;
/** After this long, with one ping missed, the page asks the edge for the session's state. */
export const quiet = 6_500;
/** After this long, the player's requests have failed too. */
const outage = 10_000;

interface Ping {
  block_number?: number;
  at?: string;
  /** For how long after `at` the edge would serve the session without news from its chains. */
  confirmed_ms?: number;
}

export interface StreamListener {
  state(info: SessionInfo): void;
  ping(block: number): void;
  /** The session was renewed. */
  ticket(ticket: string): void;
  silent(): void;
  /** Whether playback could go on from the buffer. */
  hasMedia(): boolean;
  /** An event has come after an outage. */
  back(): void;
  /** An event is overdue. */
  quiet(): void;
  /** This edge is draining: continue at another one. */
  move(to: string): void;
  /** The connection broke. The browser reconnects by itself. */
  cut(): void;
  /** The edge refused the stream: it does not know the session. */
  gone(): void;
}

/** Follows one session until close(). */
export class EventStream {
  private source: EventSource;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private doubt: ReturnType<typeof setTimeout> | undefined;
  private heardAt = 0; // by performance.now()
  private heardOn = Date.now(); // by the clock that also runs while the device sleeps
  private confirmedUntil = 0; // by performance.now(); Infinity for a public video
  private clockOffset = Infinity; // from the edge's clock to performance.now(), by the quickest ping

  /** `failed` is the stream that this one replaces. The watchdog keeps its deadline, so that failovers cannot reset it. */
  constructor(
    url: string,
    private readonly heard: StreamListener,
    open: (url: string) => EventSource = (u) => new EventSource(u),
    failed?: EventStream,
  ) {
    this.source = open(url);
    this.source.addEventListener('state', (e) => {
      const info = JSON.parse((e as MessageEvent<string>).data) as SessionInfo;
      this.confirmedUntil = info.public ? Infinity : 0; // the gate may have changed
      this.hear(() => this.heard.state(info));
    });
    this.source.addEventListener('ping', (e) => {
      const ping = JSON.parse((e as MessageEvent<string>).data) as Ping;
      if (this.confirmedUntil < Infinity) this.confirmedUntil = this.deadlineOf(ping);
      this.hear(() => this.heard.ping(ping.block_number ?? 0));
    });
    this.source.addEventListener('ticket', (e) => {
      this.heard.ticket((JSON.parse((e as MessageEvent<string>).data) as { ticket: string }).ticket);
    });
    this.source.addEventListener('move', (e) => {
      this.heard.move((JSON.parse((e as MessageEvent<string>).data) as { to: string }).to);
    });
    this.source.addEventListener('error', () => {
      // The browser retries a broken connection, but closes the source after any other response.
      if (this.source.readyState === 2) this.heard.gone();
      else this.heard.cut();
    });
    this.confirmedUntil = failed?.confirmedUntil ?? 0;
    this.heardOn = failed?.heardOn ?? this.heardOn;
    this.feed(failed?.heardAt);
  }

  close(): void {
    clearTimeout(this.timer);
    clearTimeout(this.doubt);
    this.source.close();
  }

  /** Counts from when the ping was sent, because it may have been stuck in a tunnel. */
  private deadlineOf({ at = '', confirmed_ms = 0 }: Ping): number {
    const sent = Date.parse(at);
    if (Number.isNaN(sent)) return 0;
    this.clockOffset = Math.min(this.clockOffset, performance.now() - sent);
    return sent + this.clockOffset + confirmed_ms;
  }

  private hear(deliver: () => void): void {
    const afterOutage = performance.now() - this.heardAt > outage;
    this.heardOn = Date.now();
    this.feed();
    if (afterOutage) this.heard.back();
    deliver();
  }

  private checkSilence(): void {
    const silentFor = Math.max(performance.now() - this.heardAt, Date.now() - this.heardOn);
    const left = Math.min(this.confirmedUntil - this.heardAt, longestSilence) - silentFor;
    if (left > 0 && this.heard.hasMedia())
      this.timer = setTimeout(() => this.checkSilence(), Math.min(left, checkEvery));
    else this.heard.silent();
  }

  private feed(heardAt?: number): void {
    const now = performance.now();
    this.heardAt = heardAt ?? now;
    clearTimeout(this.timer);
    clearTimeout(this.doubt);
    this.timer = setTimeout(() => this.checkSilence(), silence - (now - this.heardAt));
    this.doubt = setTimeout(() => this.heard.quiet(), quiet);
  }
}
