// What the origin says about a claim link. Its secret is the fragment, which browsers send to no server.
import { Api, type Plan } from '../api/api';
import type { Membership } from '../pass/price';
import type { Passkey } from '../passkey/known';

/** A passkey as the origin knows it. */
export interface Credential {
  /** The public key. */
  passkey?: `0x${string}`;
  credential_id?: string | undefined;
  device_bound?: boolean | undefined;
}

/** A link. Its credential is that of the passkey that has the pass. */
export interface Claim extends Credential {
  pass_name: string;
  /** A JPEG in base64. */
  picture?: string;
  lasts_seconds?: number;
  state: 'open' | 'ended' | 'claiming' | 'claimed' | 'failed' | 'cancelled';
  /** It is from a free sale, and nobody has sent it to the viewer. */
  free?: boolean;
  delayed?: boolean;
  /** About how long until the pass arrives, if the origin knows. */
  wait_seconds?: number;
  wallet?: string;
  /** It can go to an email account, and it is in one. */
  email_login?: boolean;
  in_account?: boolean;
  passkey_domain?: string;
  /** The domain of the passkey that has the pass, if the site has moved to another. */
  stranded_at?: string;
  /** One with which the same email address has claimed before. */
  earlier_passkey?: Credential;
  move_nonce?: string;
  /** The link replaces a lost passkey or wallet. */
  replaces?: boolean;
  not_moved?: boolean;
  /** In the order of their courses. `course` is the title of a series. */
  videos: { title: string; url: string; course?: string }[];
  ends_at?: string;
  ended?: boolean;
  /** Its holder has passed it on. */
  gone?: boolean;
  /** The page with all of the viewer's videos. */
  home_url?: string;
  /** Where a pass that expires can be had again. */
  offer_url?: string;
  plans?: Plan[];
  on_sale?: boolean;
  /** It stays on passkeys. */
  no_resale?: boolean;
  membership?: Membership;
}

/** Runs what a button does, and shows the result. */
export type Act = (what: () => Promise<Claim>) => void;

export const passkeyOf = (c: Credential | undefined): Passkey | undefined =>
  c?.passkey && { key: c.passkey, id: c.credential_id, deviceBound: c.device_bound };

export const credentialOf = (p: Passkey): Credential => ({
  passkey: p.key,
  credential_id: p.id,
  device_bound: p.deviceBound,
});

const api = new Api();
const within = 20_000; // ms; the origin waits for the transaction

/** Calls /v1/claims or one of its verbs. */
export const call = <T>(verb: string, body: object): Promise<T> => api.call('POST', `/v1/claims${verb}`, body, within);

/** Without what mail programs and people append to a link. */
export const secret = (): string => /[a-z2-7]*/.exec(location.hash.slice(1).toLowerCase())?.[0] ?? '';

/** The video that the viewer came from, if any. */
export const video = new URLSearchParams(location.search).get('video') ?? '';

/** The series from whose page the buyer came. It proves that they have its link. */
const series = new URLSearchParams(location.search).get('series') ?? '';

/** Where a buyer came from, for requests and links. */
export const cameFrom = { ...(video && { video }), ...(series && { series }) };

/** Makes a request about the link. */
export const ask = (verb: string, body: object = {}): Promise<Claim> =>
  call(verb, { secret: secret(), ...(video && { video }), ...body });
