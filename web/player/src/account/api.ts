// What the origin says about the email account of this device. Its cookie is the credential.
import { Api, Problem } from '../api/api';
import { words } from '../api/errors';
import type { Claim } from '../claim/link';
import { t } from '../lang';

export interface Device {
  id: string;
  browser?: string;
  system?: string;
  created_at: string;
  used_at: string;
  current?: boolean;
}

/** A pass in the account. It has only its first video. */
export interface AccountPass extends Claim {
  contract: string;
  token_id: string;
  video_count: number;
  /** Missing for a gift, and while the team withholds it. */
  link_secret?: string;
  /** For the page on which its membership is cancelled. */
  cancel_token?: string;
}

/** A pass that was ordered with the same address, and is not in the account. */
export interface OtherPass {
  pass_name: string;
  link_secret: string;
  open?: boolean;
  recoverable?: boolean;
}

export interface Account {
  email: string;
  wallet: string;
  devices: Device[];
  /** When this device may move passes out. */
  moves_from: string;
  home_url?: string;
  passes?: AccountPass[];
  other_passes?: OtherPass[];
}

/** Names the account of this device as the recipient of a pass. */
export const toAccount = { deliver: 'email' };

const api = new Api();
const within = 20_000; // ms; the origin may wait for the chain or Stripe

export const call = <T>(verb: string, body: object = {}): Promise<T> =>
  api.call('POST', `/v1/account:${verb}`, body, within);

/** Undefined if the device is not signed in. */
export async function readAccount(passes = false): Promise<Account | undefined> {
  const account = await call<Partial<Account>>('read', { passes });
  return account.email ? (account as Account) : undefined;
}

export const fieldOf = (e: unknown): string =>
  (e instanceof Problem && (e.refusal as { field?: string } | undefined)?.field) || '';

export function explain(e: unknown): string {
  if (!(e instanceof Problem)) return words(e);
  if (e.status === 401) return t('This device was signed out. Sign in again.');
  if (e.status === 429) return t('There were too many attempts. Try again later.');

  const byField: Record<string, string> = {
    '/email': t('Enter your email address.'),
    '/code':
      e.status === 400
        ? t('Enter the eight digits from the email.')
        : t('That code is wrong or has expired. Check it, or use the link in the email.'),
    '/link': t('This link has expired or was used. Ask for a new email.'),
    '/return': t('Go back to the video, and start again.'),
    '/wallet': t('This is not a wallet’s address. Copy it again.'),
    '/resale': t('This pass cannot be resold, so it stays in your account.'),
    '/recovery': t('A recovered pass can move to a wallet only after seven days.'),
  };
  return byField[fieldOf(e)] ?? (e.status >= 502 ? words(e) : `${t('That did not work')} (${e.message})`);
}
