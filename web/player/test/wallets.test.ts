import { afterEach, describe, expect, it, vi } from 'vitest';
import { words } from '../src/api/errors';
import { blank, reduce, type Unsigned } from '../src/state';
import { textOf } from '../src/card/texts';
import { isPhone, walletApps } from '../src/signin/walletapps';
import { WalletError, type WalletErrorReason } from '../src/signin/walleterror';
import { injected } from '../src/signin/wallets';

const first = '0xcd3B766CCDd6AE721141F452C550Ca635964ce71';
const second = '0xAB5801a7D398351b8bE11C439e05C5B3259aeC9B';

type Answers = Record<string, (params: unknown[]) => unknown>;

/** A page whose only wallet is in window.ethereum. */
function page(answers: Answers, more: object = {}): Window {
  const request = async ({ method, params = [] }: { method: string; params?: unknown[] }): Promise<unknown> => {
    const answer = answers[method];
    if (!answer) throw { code: -32601, message: 'no such method' };
    return answer(params);
  };
  return { ethereum: { request, ...more } } as unknown as Window;
}

const rejecting = (e: unknown) => (): never => {
  throw e;
};

describe('a wallet in window.ethereum', () => {
  afterEach(() => vi.unstubAllGlobals());

  it('tells its name, though it also claims to be MetaMask', () => {
    expect(injected(page({}, { isMetaMask: true, isRabby: true }))?.name).toBe('Rabby');
    expect(injected(page({}, { isMetaMask: true }))?.name).toBe('MetaMask');
    expect(injected(page({}))?.name).toBe('Your wallet');
    expect(injected({} as Window)).toBeUndefined();
  });

  it('signs on the chain that it is on', async () => {
    const sign = vi.fn(() => '0x12');
    const w = injected(page({ eth_requestAccounts: () => [first], eth_chainId: () => '0x89', personal_sign: sign }));
    expect(await w?.address()).toBe(first);
    expect(await w?.chain?.()).toBe(137);
    expect(await w?.sign('é')).toBe('0x12');
    expect(sign).toHaveBeenLastCalledWith(['0xc3a9', first]);
    await w?.sign('é', second);
    expect(sign).toHaveBeenLastCalledWith(['0xc3a9', second]);
  });

  it('offers another account', async () => {
    const permissions = vi.fn(() => []);
    const w = injected(page({ eth_requestAccounts: () => [first, second], wallet_requestPermissions: permissions }));
    expect(await w?.address(first.toLowerCase())).toBe(second);
    expect(permissions).toHaveBeenCalledOnce();
    const plain = injected(page({ eth_requestAccounts: () => [first] })); // without a choice of accounts
    expect(await plain?.address(first)).toBe(first);
    const declined = injected(page({ eth_requestAccounts: () => [first], wallet_requestPermissions: rejecting({ code: 4001 }) }));
    await expect(declined?.address(first)).rejects.toMatchObject({ why: 'declined' });
  });
});

describe('a rejection', () => {
  const cases: [unknown, WalletErrorReason][] = [
    [{ code: 4001, message: 'MetaMask Message Signature: User denied message signature.' }, 'declined'],
    [{ code: -32603, message: 'Internal error', data: { originalError: { code: 4001 } } }, 'declined'],
    [{ code: 'ACTION_REJECTED' }, 'declined'],
    [new Error('User closed modal, request cancelled'), 'declined'],
    [{ code: -32002, message: "Request of type 'wallet_requestPermissions' already pending" }, 'pending'],
    [{ code: 4100, message: 'The requested account has not been authorized' }, 'locked'],
    [{ code: -32601 }, 'unsupported'],
    ['it broke', 'broken'],
    [undefined, 'broken'],
  ];
  it.each(cases)('%o is %s', (rejection, why) => expect(new WalletError(rejection).why).toBe(why));

  it('never becomes [object Object]', () => {
    for (const e of [{}, { code: 1 }, { message: {} }, null, undefined, new WalletError({})]) expect(words(e)).toBe('Something unexpected happened.');
    expect(words({ message: 'it broke' })).toBe('it broke');
    expect(words(new WalletError({ code: 4001, message: 'x' }))).toBe('You declined in your wallet.');
  });

  it('is explained with what to do', () => {
    const text = (unsigned: Omit<Unsigned, 'wallet'>): string => Object.values(textOf(reduce(blank, { type: 'unsigned', unsigned: { wallet: 'Rabby', ...unsigned } }))).join(' ');
    expect(text({ why: 'declined' })).toContain('You declined in your wallet');
    expect(text({ why: 'pending' })).toContain('Open Rabby, answer the question there');
    expect(text({ why: 'broken', detail: 'it broke' })).toBe('Rabby could not sign it broke. Ask again, or use another wallet.');
    expect(text({ why: 'other-account', asked: first, signed: second })).toContain('This page asked 0xcd3B…ce71, and 0xAB58…eC9B signed.');
  });
});

describe('a phone without a wallet in its browser', () => {
  it('is told from a computer', () => {
    expect(isPhone({ userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 19_0 like Mac OS X)', maxTouchPoints: 5 })).toBe(true);
    expect(isPhone({ userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', maxTouchPoints: 5 })).toBe(true); // an iPad
    expect(isPhone({ userAgent: 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', maxTouchPoints: 0 })).toBe(false);
  });

  it('gets links that open this very video in a wallet app', () => {
    const links = Object.fromEntries(walletApps(new URL('https://watch.example.org:8443/watch/v1?a=b&c=d#moved')).map((a) => [a.name, a.link]));
    const page = 'https://watch.example.org:8443/watch/v1?a=b&c=d';
    expect(links.MetaMask).toBe('https://link.metamask.io/dapp/watch.example.org:8443/watch/v1?a=b&c=d');
    expect(new URL(links['Coinbase Wallet'] ?? '').searchParams.get('cb_url')).toBe(page);
    expect(new URL(links['Trust Wallet'] ?? '').searchParams.get('url')).toBe(page);
    expect(new URL(new URL(links['OKX Wallet'] ?? '').searchParams.get('deeplink') ?? '').searchParams.get('dappUrl')).toBe(page);
  });

  it('shows the apps, then how to go on if none opens', () => {
    const apps = reduce(reduce(blank, { type: 'signed-out' }), { type: 'ways', ways: 'apps' });
    expect(textOf(apps).title).toContain('in the app that has your pass');
    const opened = reduce(apps, { type: 'app', wallet: 'MetaMask' });
    expect(textOf(opened).text).toContain('copy the link');
    expect(reduce(opened, { type: 'ways', ways: 'apps' })).toEqual(apps);
  });
});
