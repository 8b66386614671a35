// What the modules of one player share. viewing.ts creates the parts and connects them.
import type { DemoConfig, VideoFacts } from './api/api';
import type { Host } from './host';
import type { Player } from './playback/player';
import type { Store } from './state';
import type { FilmPlayer } from './trailer/play';
import type { Wallet } from './signin/wallets';
import type { Choice } from './ui/choice';

/** What the player knows about the video. Its gate names the chain to sign in on. */
export interface About {
  facts?: VideoFacts;
  demo?: DemoConfig | null;
}

/** What the other parts use of the Session. */
export interface SessionControl {
  readonly events: string | undefined;
  open(quietly: boolean): Promise<void>;
  leave(): void;
  closeOnUnload(): void;
}

/** What the other parts use of the Login. */
export interface LoginControl {
  offer(): void;
  /** Whether the viewer has signed in with a passkey, or is expected to. */
  readonly usesPasskey: boolean;
  /** Whether the viewer has signed in by email. */
  readonly usesEmail: boolean;
  readonly email: { choice(isRefused: boolean): Choice | undefined };
  walletOf(account: string): Promise<Wallet | undefined>;
}

/** The parts of one player, for the modules that add to it. */
export interface Parts extends FilmPlayer {
  readonly id: string; // of the video
  readonly host: Host;
  readonly store: Store;
  readonly player: Player;
  readonly session: SessionControl;
  readonly login: LoginControl;
  readonly about: About;
}
