import { afterEach, describe, expect, it, vi } from 'vitest';
import { Account } from '../src/api/account';
import { Api, Problem, problemOf } from '../src/api/api';
import { discover } from '../src/signin/wallets';

const json = (status: number, body: unknown, type = 'application/json') => new Response(JSON.stringify(body), { status, headers: { 'content-type': type } });

describe('the API', () => {
  afterEach(() => vi.unstubAllGlobals());

  it('signs the given message and then sends the token', async () => {
    const calls: [string, RequestInit][] = [];
    vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
      calls.push([url, init]);
      if (url.endsWith('/nonce')) return json(200, { message: 'sign me' });
      if (url.endsWith('/verify')) return json(200, { token: 'tok' });
      return json(201, { session: 's', state: 'active' });
    });
    const api = new Api();
    await api.signIn('0xabc', 31337, async (m) => `signed ${m}`);
    await api.open('v1');
    expect(JSON.parse(String(calls[1]?.[1].body))).toEqual({ message: 'sign me', signature: 'signed sign me' });
    expect(calls[2]?.[1].headers).toMatchObject({ Authorization: 'Bearer tok' });
  });

  it('repeats a sign-out at other edges only while it is pending', async () => {
    const pending = { 'Streamgate-Sign-Out': 'pending', 'Streamgate-Edges': 'https://b, https://c', 'Streamgate-Tokens': 't' };
    const repeats = async (headers: Record<string, string>) => {
      const calls: unknown[] = [];
      vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
        calls.push([url, init.headers]);
        if (url.startsWith('https://b')) throw new TypeError('unreachable');
        return new Response(null, { status: 204, headers });
      });
      await new Api().signOut();
      return calls.slice(1);
    };
    expect(await repeats({})).toEqual([]);
    expect(await repeats(pending)).toEqual(['b', 'c'].map((e) => [`https://${e}/v1/auth/logout`, { Authorization: 'Bearer t' }]));
  });

  it('reports a failed sign-out, and keeps the token for the next attempt', async () => {
    const sent: unknown[] = [];
    const statuses = [503, 401];
    vi.stubGlobal('fetch', async (_: string, init: RequestInit) => {
      sent.push(init.headers);
      return Response.json({}, { status: statuses.shift() ?? 204 });
    });
    const api = new Api();
    api.use('tok');

    await expect(api.signOut()).rejects.toThrow();
    await api.signOut(); // a login that has expired is no failure
    expect(sent).toEqual([{ Authorization: 'Bearer tok' }, { Authorization: 'Bearer tok' }]);
  });

  it('closes the session when the page unloads', () => {
    const calls: [string, RequestInit][] = [];
    vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
      calls.push([url, init]);
      throw new TypeError('the page is gone');
    });
    new Api().closeOnUnload('https://e/v1/sessions/s/events?ticket=t');
    expect(calls).toMatchObject([['https://e/v1/sessions/s?ticket=t', { method: 'DELETE', keepalive: true }]]);
  });

  it('turns a problem response into a Problem', async () => {
    const p = await problemOf(json(403, { type: 'https://x/problems/denied', detail: 'holds none', satisfy: 'hold one', rule: 'erc721' }));
    expect(p).toMatchObject({ status: 403, kind: 'denied', message: 'holds none', satisfy: 'hold one' });
  });

  it('reads Retry-After and adds a random delay', async () => {
    const refusal = (after: string) => new Response('{}', { status: 503, headers: { 'retry-after': after } });
    const waits = await Promise.all(Array.from({ length: 50 }, async () => (await problemOf(refusal('4'))).retryAfter));
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(4_000);
    expect(Math.max(...waits)).toBeLessThan(5_000);
    expect(new Set(waits).size).toBeGreaterThan(1);
    expect((await problemOf(new Response('<html>', { status: 503, headers: { 'retry-after': '2' } }))).retryAfter).toBeGreaterThanOrEqual(2_000);
    for (const none of ['', '-3', '0', 'Wed, 21 Oct 2026 07:28:00 GMT', 'soon']) expect((await problemOf(refusal(none))).retryAfter).toBe(0);
    expect((await problemOf(refusal('86400'))).retryAfter).toBeLessThanOrEqual(121_000);
  });

  it('turns an HTML error page into a Problem', async () => {
    expect(await problemOf(new Response('<html>', { status: 502, statusText: 'Bad Gateway' }))).toMatchObject({ status: 502, kind: 'status-502' });
  });

  it('treats only a 404 as "not a demo"', async () => {
    vi.stubGlobal('fetch', async () => json(404, { type: 'x/not-found', detail: 'no' }));
    expect(await new Api().demo()).toBeNull();
    vi.stubGlobal('fetch', async () => json(500, {}));
    await expect(new Api().demo()).rejects.toBeInstanceOf(Problem);
  });
});

describe('wallets', () => {
  it('are reported once each, and only image icons are accepted', async () => {
    const found: string[] = [];
    const off = new AbortController();
    discover((w) => found.push(`${w.name} ${w.icon}`), off.signal);
    const announce = (icon: string) =>
      window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info: { uuid: 'u1', name: 'W', icon }, provider: {} } }));
    announce('javascript:alert(1)');
    announce('javascript:alert(1)');
    off.abort();
    window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info: { uuid: 'u2', name: 'X', icon: '' }, provider: {} } }));
    expect(found).toEqual(['W ']);
  });
});

describe('a player whose site opens the sessions', () => {
  afterEach(() => vi.unstubAllGlobals());

  it('links the wallet there, and never sends a login to it', async () => {
    const calls: [string, RequestInit][] = [];
    vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
      calls.push([url, init]);
      return calls.length === 1 ? json(403, { type: 'x/not-linked' }) : json(201, { message: 'sign me', session: 's' });
    });
    const api = new Api('https://edge.example', { foreign: true, backend: 'https://club.example/watch' }, 'v1');
    await expect(api.open('v1')).rejects.toMatchObject({ kind: 'not-linked' });
    await api.signIn('0xabc', 1, async (m) => `signed ${m}`);
    await api.open('v1');
    expect(calls.map(([url, { body }]) => [url, body])).toEqual([
      ['https://club.example/watch?video=v1', null],
      ['https://club.example/watch', '{"address":"0xabc","chain_id":1,"contract_account":false}'],
      ['https://club.example/watch', '{"message":"sign me","signature":"signed sign me"}'],
      ['https://club.example/watch?video=v1', null],
    ]);
    for (const [, { headers }] of calls) expect(headers).not.toHaveProperty('Authorization');
  });

  it('adds the video to the address, unless the site has put one there', () => {
    const asked = (backend: string) => new Api('https://edge.example', { backend }).sessions('v2');
    expect(asked('https://club.example/watch?a=b%20c')).toBe('https://club.example/watch?a=b%20c&video=v2');
    expect(asked('https://club.example/watch?video=oars')).toBe('https://club.example/watch?video=oars');
  });

  it.each(['open', 'openWhenAdmitted'] as const)('%s closes and refuses a session for another video', async (open) => {
    const events = 'https://edge.example/v1/sessions/s/events?ticket=t';
    const fetch = vi.fn(async () => json(201, { video: 'v1', events }));
    vi.stubGlobal('fetch', fetch);
    const api = new Api('https://edge.example', { backend: 'https://club.example/watch' });

    await expect(api[open]('v1')).resolves.toMatchObject({ video: 'v1' });
    await expect(api[open]('v2')).rejects.toMatchObject({ kind: 'other-video' });
    expect(fetch).toHaveBeenLastCalledWith(
      'https://edge.example/v1/sessions/s?ticket=t',
      expect.objectContaining({ method: 'DELETE' }),
    );
  });

  it('keeps the login of the other players on the page', () => {
    const account = new Account();
    account.token = 'theirs';
    new Api('https://edge.example', { account, foreign: true, backend: 'https://club.example/watch' }, 'v1').forget();
    expect(account.token).toBe('theirs');
  });
});
