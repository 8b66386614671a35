import { describe, expect, it } from 'vitest';
import {
  amountOf,
  bucketEntryOf,
  bucketRequest,
  keepsKeys,
  keepsPassword,
  mailEntryOf,
  mailRequest,
} from '../src/setup/entries';
import { salesCovered, salesInWords, suggestedAmount } from '../src/setup/funds';
import { type Facts, headingOf, type Setup, stepsOf } from '../src/setup/steps';

const mail: Setup['mail'] = {
  source: 'studio',
  overridden: false,
  host: 'smtp.example.net',
  port: 2525,
  implicit_tls: true,
  user: 'ida',
  from: 'films@example.net',
  daily_limit: 500,
};
const backups: Setup['backups'] = {
  source: 'studio',
  overridden: false,
  has_key: true,
  declined: false,
  endpoint: 'https://s3.example.net',
  region: '',
  bucket: 'films',
  prefix: '',
};
const sent = (request: object): unknown => JSON.parse(JSON.stringify(request));

describe('the steps', () => {
  const complete = {
    setup: { chains: [{ id: 8453 }], mail, backups },
    checks: [{ name: 'backups', state: 'ok' }],
    payments: [{ balance_wei: '1', warnings: [{ code: 'account-low' }] }],
    cards: { account: {} },
    logins: { passkeys: [{}, {}], hasWallet: false },
  };
  const steps = (changes: object) => stepsOf({ ...complete, ...changes } as Facts);
  const left = (changes: object): string[] =>
    steps(changes)
      .filter((s) => !s.isDone)
      .map((s) => s.name);

  it('are done even if the balance is low', () => {
    expect(headingOf(steps({}))).toBe('Your site is set up');
  });

  it('are not done while their check fails', () => {
    expect(left({ checks: [...complete.checks, { name: 'chain', state: 'failing' }] })).toEqual(['chain']);
    expect(headingOf(steps({ checks: [{ name: 'chain', state: 'failing' }] }))).toBe('Something needs your attention');
  });

  it('count declined backups as done', () => {
    const setup = { chains: [{ id: 8453 }], mail, backups: { ...backups, source: 'none', declined: true } };
    expect(left({ setup, checks: [{ name: 'backups', state: 'off' }] })).toEqual([]);
  });

  it('wait for the first backup', () => {
    expect(left({ checks: [{ name: 'backups', state: 'warning' }] })).toEqual(['backups']);
  });

  it('wait for money', () => {
    expect(left({ payments: [] })).toEqual(['paying_account']);
    expect(left({ payments: [{ warnings: [] }] })).toEqual(['paying_account']);
    expect(left({ payments: [{ balance_wei: '0', warnings: [{ code: 'account-empty' }] }] })).toEqual([
      'paying_account',
    ]);
  });

  it('count a wallet as one way to sign in', () => {
    expect(left({ logins: { passkeys: [{}], hasWallet: false } })).toEqual(['passkey']);
    expect(left({ logins: { passkeys: [], hasWallet: true } })).toEqual(['passkey']);
    expect(left({ logins: { passkeys: [{}], hasWallet: true } })).toEqual([]);
  });

  it('have no passkey for the admin session', () => {
    expect(steps({ logins: undefined })).toHaveLength(5);
  });

  it('are counted in the heading', () => {
    expect(headingOf(steps({ cards: {} }))).toBe('One step is left before you sell');
    expect(headingOf(steps({ cards: {}, payments: [], checks: [] }))).toBe('Three steps are left before you sell');
  });
});

describe('the paying account', () => {
  const empty = { balance_wei: '0', reserve_wei: '1234', pass_cost_wei: '30', daily_limit_wei: '10000' };

  it('is topped up to two days and the reserve', () => {
    expect(suggestedAmount(empty)).toBe(22_000);
    expect(salesCovered(empty, 22_000)).toBe(690);
  });

  it('needs nothing once it covers a day, or before it is read', () => {
    expect(suggestedAmount({ ...empty, balance_wei: '11233' })).toBeGreaterThan(0);
    expect(suggestedAmount({ ...empty, balance_wei: '11234' })).toBe(0);
    expect(suggestedAmount({ daily_limit_wei: '10000' })).toBe(0);
  });

  it('is topped up beyond a limit that covers hardly any sales', () => {
    const tight = { ...empty, balance_wei: '1300', daily_limit_wei: '40' };
    expect(salesCovered(tight, suggestedAmount(tight))).toBe(10);
  });

  it('does not count the reserve towards sales', () => {
    expect(salesInWords(salesCovered({ ...empty, balance_wei: '1000' }))).toBe('no sales');
    expect(salesInWords(salesCovered({ ...empty, balance_wei: '1270' }))).toBe('about 1 sale');
    expect(salesInWords(salesCovered({ ...empty, pass_cost_wei: '0' }))).toBe('any number of sales');
  });
});

describe('a saved secret', () => {
  it('stays with its mail server', () => {
    const entry = mailEntryOf(mail);
    expect(keepsPassword(mail, { ...entry, from: 'new@example.net' })).toBe(true);
    for (const changed of [{ host: 'other.example.net' }, { port: '587' }, { user: 'ada' }]) {
      expect(keepsPassword(mail, { ...entry, ...changed })).toBe(false);
    }
    expect(keepsPassword({ ...mail, source: 'file' }, entry)).toBe(false);
    expect(sent(mailRequest(mail, entry))).not.toHaveProperty('password');
  });

  it('stays with its bucket', () => {
    const entry = bucketEntryOf(backups);
    expect(keepsKeys(backups, { ...entry, prefix: 'new' })).toBe(true);
    expect(keepsKeys(backups, { ...entry, bucket: 'other' })).toBe(false);
    expect(keepsKeys(backups, { ...entry, endpoint: '' })).toBe(false);
    expect(sent(bucketRequest(backups, entry))).not.toHaveProperty('secret_key');
  });
});

describe('a request', () => {
  it('keeps the kind of TLS until the port changes', () => {
    expect(sent(mailRequest(mail, mailEntryOf(mail)))).toMatchObject({ implicit_tls: true, daily_limit: 500 });
    expect(sent(mailRequest(mail, { ...mailEntryOf(mail), port: '587' }))).not.toHaveProperty('implicit_tls');
  });

  it('is forced only for an entry of the file', () => {
    expect(mailRequest(mail, mailEntryOf(mail))).toMatchObject({ force: false });
    expect(bucketRequest({ ...backups, source: 'file' }, bucketEntryOf(backups))).toMatchObject({ force: true });
  });
});

describe('a daily limit', () => {
  it('may have a decimal comma or its coin, but a thousands separator is not taken for a decimal point', () => {
    expect([' 0,010', '0.05 ETH', '1,5', '1,000'].map(amountOf)).toEqual(['0.010', '0.05', '1.5', '1,000']);
  });
});
