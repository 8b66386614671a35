// What the origin says about a claim link. Its secret is the fragment, which browsers send to no server.
import { Api } from '../api/api';

export interface Claim {
  pass_name: string;
  /** A JPEG in base64. */
  picture?: string;
  chain: number;
  contract: string;
  token_id: string;
  lasts_seconds?: number;
  state: 'open' | 'ended' | 'claiming' | 'claimed' | 'failed' | 'cancelled';
  delayed?: boolean;
  /** About how long until the pass arrives, if the origin knows. */
  wait_seconds?: number;
  wallet?: string;
  passkey_domain?: string;
  /** The public key of the passkey that has the pass. */
  passkey?: `0x${string}`;
  move_nonce?: string;
  /** The link replaces a lost passkey or wallet. */
  replaces?: boolean;
  not_moved?: boolean;
  videos: { title: string; url: string }[];
}

const api = new Api();

/** Without what mail programs and people append to a link. */
export const secret = /[a-z2-7]*/.exec(location.hash.slice(1).toLowerCase())?.[0] ?? '';

const within = 20_000; // ms; the origin waits for the transaction

/** Calls /v1/claims or one of its verbs. */
export const ask = <T = Claim>(verb: string, body: object = {}): Promise<T> =>
  api.call('POST', `/v1/claims${verb}`, { secret, ...body }, within);
