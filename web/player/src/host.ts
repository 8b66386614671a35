// The page that hosts a player: the watch page, a frame, or a page of another site.
import type { Api, ApiOptions, VideoFacts } from './api/api';
import type { PageStartup, Startup } from './session/startup';
import type { Page } from './state';

/** What a player tells the page around it. */
export interface HostEvents {
  state: Page;
  /** The text of the player is laid out from now on. */
  words: undefined;
  facts: VideoFacts;
  /** Who is signed in; empty for nobody. */
  account: string;
}

export type Notify = <K extends keyof HostEvents>(what: K, detail: HostEvents[K]) => void;

export interface Host extends ApiOptions {
  /** The page around it says what comes next, so the video ends without a card. */
  isTrailer?: boolean;
  /** The origin of the edge to call first. */
  edge: string;
  /** Requests that were sent while the player's script was loading. */
  early?: Startup | PageStartup;
  /** Where the video starts, in seconds. By default, where the viewer stopped. */
  start?: number;
  /** Where the keyboard shortcuts work. By default, only inside the player. */
  keys?: EventTarget;
  /** The address that leads to this video, also in the browser of a wallet app. */
  link(): string;
  tell?: Notify;
  /** Called when an edge that is full or draining refuses the viewer, and the session could not be opened at any of the others either. */
  full?(edges: readonly string[]): void;
  /** Called when the viewer is not signed in here, but may be at the name that all edges share. */
  shared?(url: string): void;
  /** Called when a session has opened. */
  opened?(): void;
  /** Signs in with a window of the edge. Set in frames, where wallets do not work. */
  signIn?(api: Api, insteadOf: string): Promise<void>;
  /** In that window: the account that the viewer wants to replace, if any. */
  insteadOf?: string;
  /** Runs instead of playback, in that window. */
  handOver?(api: Api): Promise<void>;
}
