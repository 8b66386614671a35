import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { appsFor } from '../src/walletconnect/apps';
import { Connection, Expired, type Invitation, Unreachable } from '../src/walletconnect/connection';
import { Provider } from '../src/walletconnect/provider';
import { eventually } from './eventually';

const account = '0xcd3B766CCDd6AE721141F452C550Ca635964ce71';
const uri = 'wc:7f6e@2?relay-protocol=irn&symKey=0a1b';

const seen = vi.hoisted(() => ({ texts: [] as string[], leave: undefined as ((e: unknown) => void) | undefined, invite: undefined as unknown as () => Promise<Invitation> }));

vi.mock('../src/walletconnect/connection', async (actual) => ({ ...(await actual<object>()), invite: () => seen.invite() }));
vi.mock('../src/walletconnect/dialog', () => ({
  Dialog: class {
    readonly left = new Promise<never>((_, fail) => {
      seen.leave = fail;
    });
    showCode = (code: string): number => seen.texts.push(code);
    showQuestion = (app: string): number => seen.texts.push(app);
    close = (): number => seen.texts.push('closed');
  },
}));

/** A connection to an app that signs everything. `on` has its listeners. */
function connected(redirect = {}, methods = ['personal_sign', 'eth_sendTransaction'], chains = [8453, 1]) {
  const on: Record<string, () => void> = {};
  const client = {
    on: (event: string, heard: () => void) => {
      on[event] = heard;
    },
    request: vi.fn(async () => '0x12' as unknown),
    disconnect: vi.fn(async () => undefined),
    core: { heartbeat: { stop: vi.fn() }, relayer: { transportClose: vi.fn(async () => undefined) } },
  };
  const session = { topic: 't', peer: { metadata: { name: 'Pocket', redirect } }, namespaces: { eip155: { accounts: chains.map((c) => `eip155:${c}:${account}`), methods, events: [] } } };
  return { connection: new Connection(client as never, session as never), client, on };
}

const invitation = (accepted: Promise<Connection>): Invitation => {
  accepted.catch(() => undefined);
  return { uri, accepted, cancel: vi.fn() };
};
const state = (name: string): boolean => document.dispatchEvent(new CustomEvent('streamgate:state', { detail: { state: name } }));
const settings = { project: 'p', relay: 'wss://relay.example', chains: [1] };

beforeEach(() => {
  seen.texts.length = 0;
  history.replaceState(null, '', '/watch/v1');
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe('WalletConnect as a wallet of the page', () => {
  it('shows a code, a new one when it expires, and then signs with the app', async () => {
    const { connection, client } = connected();
    const codes = [invitation(Promise.reject(new Expired())), invitation(Promise.resolve(connection))];
    seen.invite = async () => codes.shift() as Invitation;
    const provider = new Provider(settings);
    expect(await provider.request({ method: 'eth_requestAccounts' })).toEqual([account]);
    expect(seen.texts).toEqual([uri, uri, 'closed']);
    expect(await provider.request({ method: 'eth_chainId' })).toBe('0x2105');
    expect(await provider.request({ method: 'personal_sign', params: ['0x', account] })).toBe('0x12');
    expect(seen.texts.slice(3)).toEqual(['Pocket', 'closed']);
    expect(client.disconnect).not.toHaveBeenCalled(); // a refused viewer may get a pass with it
    state('denied');
    expect(client.disconnect).not.toHaveBeenCalled();
    vi.useFakeTimers();
    state('active');
    vi.runAllTimers();
    expect(client.disconnect).toHaveBeenCalledOnce();
  });

  it('disconnects after signing where no pass can be bought', async () => {
    history.replaceState(null, '', '/');
    const { connection, client } = connected();
    seen.invite = async () => invitation(Promise.resolve(connection));
    const provider = new Provider(settings);
    await provider.request({ method: 'eth_requestAccounts' });
    vi.useFakeTimers();
    await provider.request({ method: 'personal_sign', params: [] });
    vi.runAllTimers();
    expect(client.disconnect).toHaveBeenCalledOnce();
  });

  it('says why there is no answer', async () => {
    vi.spyOn(console, 'warn').mockReturnValue();
    const provider = new Provider(settings);
    seen.invite = () => Promise.reject(new Unreachable());
    await expect(provider.request({ method: 'eth_requestAccounts' })).rejects.toMatchObject({ message: expect.stringContaining('cannot reach WalletConnect') });

    const open = invitation(new Promise(() => undefined));
    seen.invite = async () => open;
    const waiting = provider.request({ method: 'eth_requestAccounts' });
    await eventually(() => expect(seen.texts).toContain(uri));
    seen.leave?.({ code: 4001 });
    await expect(waiting).rejects.toMatchObject({ code: 4001 });
    await eventually(() => expect(open.cancel).toHaveBeenCalled());

    const { connection, client, on } = connected();
    seen.invite = async () => invitation(Promise.resolve(connection));
    await expect(provider.request({ method: 'eth_getCode' })).rejects.toMatchObject({ code: 4200 });
    await expect(provider.request({ method: 'wallet_switchEthereumChain', params: [{ chainId: '0x89' }] })).rejects.toMatchObject({ message: 'Pocket does not support the chain of this pass.' });
    await provider.request({ method: 'wallet_switchEthereumChain', params: [{ chainId: '0x1' }] });
    client.request.mockReturnValue(new Promise(() => undefined));
    const signing = provider.request({ method: 'personal_sign', params: [] });
    on.session_delete?.();
    await expect(signing).rejects.toMatchObject({ code: 6000 });
    expect(client.request).toHaveBeenLastCalledWith(expect.objectContaining({ chainId: 'eip155:1' }));

    const next = connected();
    seen.invite = async () => invitation(Promise.resolve(next.connection));
    next.client.request.mockReturnValue(new Promise(() => undefined));
    const unanswered = provider.request({ method: 'personal_sign', params: [] });
    await eventually(() => expect(next.client.request).toHaveBeenCalled());
    state('signed-out'); // the viewer uses another wallet
    await expect(unanswered).rejects.toMatchObject({ code: 6000 });
    expect(next.client.disconnect).toHaveBeenCalledOnce();
  });

  it('connects anew for another account', async () => {
    const first = connected();
    const second = connected();
    const next = [first, second];
    seen.invite = async () => invitation(Promise.resolve((next.shift() as typeof first).connection));
    const provider = new Provider(settings);
    await provider.request({ method: 'eth_requestAccounts' });
    await provider.request({ method: 'wallet_requestPermissions', params: [{ eth_accounts: {} }] });
    expect(first.client.disconnect).toHaveBeenCalledOnce();
    await provider.request({ method: 'eth_requestAccounts' });
    expect(next).toEqual([]);
  });
});

it('an app is opened by its own link, unless that would run a script', () => {
  expect(connected({ native: 'pocket://', universal: 'https://pocket.example' }).connection.link).toBe('https://pocket.example');
  expect(connected({ universal: 'javascript:alert(1)', native: 'pocket://' }).connection.link).toBe('pocket://');
  for (const link of ['JavaScript:alert(1)', 'data:text/html,x', ' javascript:alert(1)', 'java\nscript:alert(1)', '//evil.example', '']) expect(connected({ native: link }).connection.link, link).toBeUndefined();
  expect(appsFor(uri)[0]).toEqual({ name: 'MetaMask', link: `https://link.metamask.io/wc?uri=${encodeURIComponent(uri)}` });
});

it('is announced to the page with the settings of the edge', async () => {
  const heard = vi.fn();
  window.addEventListener('eip6963:announceProvider', (e) => heard((e as CustomEvent).detail.info.name));
  await import('../src/walletconnect/announce');
  window.dispatchEvent(new Event('eip6963:requestProvider'));
  expect(heard.mock.calls).toEqual([['WalletConnect'], ['WalletConnect']]);
});
