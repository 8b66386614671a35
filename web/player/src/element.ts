// The element <streamgate-player video="ID">, with its events, methods and attributes. docs/embedding.md describes them.
import type { VideoFacts } from './api/api';
import { t } from './lang';
import type { HostEvents, Host } from './host';
import { Screen } from './ui/screen';
import type { Phase } from './state';
import type { Viewing } from './viewing';

type ViewingClass = typeof Viewing;

/** What a page decides about its players. */
export interface Options {
  host(player: StreamgatePlayer): Host;
  /** The code that plays, which a page can load on demand. */
  load(): ViewingClass | Promise<ViewingClass>;
  /** Shows something before the viewer wants to watch. Calls `start` then. */
  cover?(player: StreamgatePlayer, host: Host, screen: Screen, start: (host: Host, facts: VideoFacts) => void): void;
}

export class StreamgatePlayer extends HTMLElement {
  static readonly observedAttributes = ['video', 'session'];
  /** The player at work, once it has started. */
  viewing: Viewing | undefined;
  /** Resolves when the first frame or a message is shown. */
  shown = Promise.resolve();
  /** Starts a player that waits for its viewer. */
  begin: (() => void) | undefined;
  protected readonly options: Options | undefined;
  private readonly root = this.attachShadow({ mode: 'open' });
  private running = false;
  private runs = 0; // counts starts: code that arrives for an earlier one is ignored
  private phase: Phase = 'loading';
  private picture = false;

  connectedCallback(): void {
    const id = this.getAttribute('video');
    const { options } = this;
    if (!id || !options || this.running) return; // moved within the page
    this.running = true;
    this.runs++;
    const host = options.host(this);
    const screen = new Screen(this.root);
    screen.video.muted ||= this.hasAttribute('muted');
    screen.video.addEventListener('playing', () => this.plays());
    if (options.cover) options.cover(this, host, screen, (at, facts) => this.start(id, at, screen, facts));
    else this.start(id, host, screen);
  }

  disconnectedCallback(): void {
    queueMicrotask(() => this.isConnected || this.stop());
  }

  attributeChangedCallback(_: string, before: string | null, now: string | null): void {
    if (before === now || !this.isConnected) return;
    this.stop();
    this.connectedCallback();
  }

  /** Plays the video. If the viewer must sign in first, the player offers that. */
  play(): void {
    if (this.begin) this.begin();
    else void this.viewing?.screen.video.play().catch(() => undefined);
  }

  pause(): void {
    this.viewing?.player.autoplay.want(false); // also while there is no picture
    this.viewing?.screen.video.pause();
  }

  /** Ends the session and the login. Rejects if the login goes on. */
  async signOut(): Promise<void> {
    await this.viewing?.login.signOut();
  }

  /** The video's position in seconds. */
  get currentTime(): number {
    return this.viewing?.screen.video.currentTime ?? 0;
  }

  set currentTime(seconds: number) {
    if (this.viewing) this.viewing.screen.video.currentTime = seconds;
  }

  override focus(options?: FocusOptions): void {
    const { activeElement } = this.root;
    if (!activeElement) this.root.querySelector<HTMLElement>('[data-action], video')?.focus(options);
  }

  /** Dispatches an event to the page. */
  announce(event: 'ready' | 'play' | 'denied' | 'revoked' | 'restored', detail: unknown = null): void {
    this.dispatchEvent(new CustomEvent(event, { detail }));
  }

  private start(id: string, host: Host, screen: Screen, facts?: VideoFacts): void {
    this.begin = undefined;
    const run = this.runs;
    const go = (make: ViewingClass): void => {
      if (this.runs !== run) return;
      const tell = <K extends keyof HostEvents>(what: K, detail: HostEvents[K]): void => {
        host.tell?.(what, detail);
        if (what === 'state') this.changed(detail as HostEvents['state']);
        if (what === 'facts' && !facts) this.announce('ready');
      };
      this.viewing = new make(id, host, screen, tell, facts);
      this.shown = this.viewing.run();
    };
    const made = this.options?.load();
    if (made instanceof Promise) void made.then(go, () => screen.showFault(t('The player could not be loaded. Load the page again.')));
    else if (made) go(made);
  }

  private stop(): void {
    this.running = false;
    this.runs++;
    this.viewing?.end();
    this.viewing = undefined;
    this.begin = undefined;
  }

  private changed({ phase, detail, satisfy, receipt }: HostEvents['state']): void {
    if (phase === this.phase) return;
    const told = { reason: detail, satisfy, receipt };
    if (phase === 'denied' || phase === 'revoked') this.announce(phase, told);
    else if (phase === 'active' && this.phase === 'revoked') this.announce('restored', told);
    this.phase = phase;
    if (phase !== 'active') this.picture = false;
  }

  private plays(): void {
    if (!this.picture) this.announce('play');
    this.picture = true;
  }
}

/** Makes the browser know the element. Elements that are in the page already start at once. */
export function define(options: Options): void {
  if (customElements.get('streamgate-player')) return; // the page has the script twice
  customElements.define(
    'streamgate-player',
    class extends StreamgatePlayer {
      protected override readonly options = options;
    },
  );
}
