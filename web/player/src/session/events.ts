// A session's event stream, with a watchdog that stops playback when the stream goes silent.
// Otherwise a viewer could block the stream to keep watching after a revocation.
import type { SessionInfo } from '../api/api';

/** Playback stops after this long without an event, in ms. The edge pings at least every 5 s. */
export const silence = 15_000;
/** After this long, with one ping missed, the page asks the edge for the session's state. */
export const quiet = 6_500;

export interface StreamListener {
  state(info: SessionInfo): void;
  ping(block: number): void;
  /** The session was renewed. */
  ticket(ticket: string): void;
  silent(): void;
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

  /** `failed` is the stream that this one replaces. The watchdog keeps its deadline, so that failovers cannot reset it. */
  constructor(
    url: string,
    private readonly heard: StreamListener,
    open: (url: string) => EventSource = (u) => new EventSource(u),
    failed?: EventStream,
  ) {
    this.source = open(url);
    this.source.addEventListener('state', (e) => {
      this.feed();
      this.heard.state(JSON.parse((e as MessageEvent<string>).data) as SessionInfo);
    });
    this.source.addEventListener('ping', (e) => {
      this.feed();
      const { block_number } = JSON.parse((e as MessageEvent<string>).data) as { block_number?: number };
      this.heard.ping(block_number ?? 0);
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
    this.feed(failed?.heardAt);
  }

  close(): void {
    clearTimeout(this.timer);
    clearTimeout(this.doubt);
    this.source.close();
  }

  private feed(heardAt?: number): void {
    const now = performance.now();
    this.heardAt = heardAt ?? now;
    clearTimeout(this.timer);
    clearTimeout(this.doubt);
    this.timer = setTimeout(() => this.heard.silent(), silence - (now - this.heardAt));
    this.doubt = setTimeout(() => this.heard.quiet(), quiet);
  }
}
