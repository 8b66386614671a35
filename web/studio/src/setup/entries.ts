// What is typed for a mail server and for a bucket, and the requests that save it.
import type { Setup } from './steps';

type Mail = Setup['mail'];
type Backups = Setup['backups'];

export type MailEntry = Record<'host' | 'port' | 'user' | 'password' | 'from' | 'testTo' | 'dailyLimit', string>;
export type BucketEntry = Record<'endpoint' | 'region' | 'bucket' | 'prefix' | 'accessKey' | 'secretKey', string>;

const submissionPort = 587;

export const mailEntryOf = (saved: Mail): MailEntry => ({
  host: saved.host,
  port: String(saved.port || submissionPort),
  user: saved.user,
  password: '',
  from: saved.from,
  testTo: '',
  dailyLimit: saved.daily_limit ? String(saved.daily_limit) : '',
});

/** Whether the origin has a password that it may send to the server as typed. */
export function keepsPassword(saved: Mail, e: MailEntry): boolean {
  const isSameLogin = e.host.trim() === saved.host && Number(e.port) === saved.port && e.user.trim() === saved.user;
  return saved.source === 'studio' && saved.user !== '' && isSameLogin;
}

export function mailRequest(saved: Mail, e: MailEntry): object {
  const port = Number(e.port);
  const isSameServer = port === saved.port && e.host.trim() === saved.host;
  return {
    host: e.host.trim(),
    port,
    implicit_tls: isSameServer ? saved.implicit_tls : undefined, // otherwise the origin chooses
    user: e.user.trim(),
    password: e.password || undefined,
    from: e.from.trim(),
    daily_limit: e.dailyLimit ? Number(e.dailyLimit) : undefined,
    test_to: e.testTo.trim(),
    force: saved.source === 'file',
  };
}

/** An amount as the API takes it. Some phones have only a decimal comma, but 1,000 is left for the origin to refuse. */
export function amountOf(typed: string): string {
  const number = typed.trim().replace(/\s*[a-z]+$/i, '');
  return /^[1-9]\d{0,2},\d{3}$/.test(number) ? number : number.replace(',', '.');
}

export const bucketEntryOf = ({ endpoint, region, bucket, prefix }: Backups): BucketEntry => ({
  endpoint,
  region,
  bucket,
  prefix,
  accessKey: '',
  secretKey: '',
});

/** Whether the origin has keys that it may send to the bucket as typed. */
export const keepsKeys = (saved: Backups, e: BucketEntry): boolean =>
  saved.source === 'studio' && e.endpoint.trim() === saved.endpoint && e.bucket.trim() === saved.bucket;

export const bucketRequest = (saved: Backups, e: BucketEntry): object => ({
  endpoint: e.endpoint.trim(),
  region: e.region.trim(),
  bucket: e.bucket.trim(),
  prefix: e.prefix.trim(),
  access_key: e.accessKey.trim() || undefined,
  secret_key: e.secretKey.trim() || undefined,
  force: saved.source === 'file',
});
