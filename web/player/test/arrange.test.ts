import { describe, expect, it } from 'vitest';
import { arrange, type Situation } from '../src/signin/arrange';
import type { Choice } from '../src/ui/choice';

const choice = (action: string): Choice => ({ label: action, action, run: () => undefined });

const stranger: Situation = {
  wallets: [choice('app:one'), choice('app:two')],
  ways: 'apps',
  hasWallet: false,
  passkey: choice('passkey'),
  passkeyIs: 'unknown',
  email: choice('email'),
  free: [],
  sells: false,
  copyLink: choice('copy'),
};

const inFront = (changes: Partial<Situation>): string[] =>
  arrange({ ...stranger, ...changes })
    .choices.filter((c) => !c.folded)
    .map((c) => c.action);

describe('the ways to sign in on a site with email accounts', () => {
  const withWallet: Partial<Situation> = { wallets: [choice('wallet:own')], ways: 'wallets', hasWallet: true };

  it.each<[string, Partial<Situation>, string[]]>([
    ['a stranger', {}, ['email', 'passkey']],
    ['a stranger inside an app', { passkeyIs: 'out-of-reach' }, ['email']],
    ['a customer with an account', { ...withWallet, knowsEmail: true }, ['email']],
    ['a customer with a passkey', { passkeyIs: 'known' }, ['passkey', 'email']],
    ['a viewer with a wallet', withWallet, ['wallet:own', 'email', 'passkey']],
    ['a buyer on the chain', { sells: true }, ['app:one', 'email', 'app:two', 'passkey']],
    [
      'a customer by card who has a wallet',
      { ...withWallet, madeFor: 'customers' },
      ['email', 'passkey', 'wallet:own'],
    ],
    ['a customer by card without an account', { email: undefined, madeFor: 'customers' }, ['passkey']],
    ['the holder of another’s NFT', { madeFor: 'wallets' }, ['app:one', 'email', 'app:two', 'passkey']],
  ])('suit %s', (_, changes, want) => {
    expect(inFront(changes)).toEqual(want);
  });

  it('keep every other way', () => {
    const { choices } = arrange({ ...stranger, knowsEmail: true });
    expect(choices.map((c) => c.action)).toEqual(['email', 'passkey', 'app:one', 'app:two']);
  });
});
