// What anybody may know about a video.
import type { GateFacts } from '../pass/rule';
import type { Offer } from './refusaltypes';

export interface Chapter {
  start: number; // seconds
  title: string;
}

export interface Captions {
  language?: string;
  title?: string;
  forced?: boolean;
  sounds?: boolean;
  playlist: string;
}

export interface Sprites {
  width: number;
  height: number;
  playlist: string;
}

export interface VideoFacts {
  id: string;
  title: string;
  description?: string;
  chapters?: Chapter[];
  duration_seconds: number;
  live?: boolean; // a show that is running or upcoming
  rehearsal?: boolean; // the preview of a show before its start
  in_series?: boolean;
  trailer?: string;
  /** The trailer is this video's beginning. */
  trailer_is_opening?: boolean;
  /** Each wallet gets a marked copy. */
  traced?: boolean;
  /** The viewer's address is shown over the picture. */
  viewer_overlay?: boolean;
  passkey_domain?: string;
  /** The origin's page for lost links and passkeys. */
  recovery_url?: string;
  /** The origin's page for signing in by email. */
  account_page?: string;
  /** Some customers have their passes on passkeys of an earlier domain. */
  site_moved?: boolean;
  /** It is announced: absent.ts counts down to it. */
  upcoming?: boolean;
  poster?: string;
  /** The poster is a frame that was blurred. */
  blurred?: boolean;
  /** The gate names a token that only wallets can have. */
  for_wallets?: boolean;
  captions?: Captions[];
  sprites?: Sprites;
  gate: GateFacts & { rule: unknown; contracts: string[] };
  offer?: Offer;
}
