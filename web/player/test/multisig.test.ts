import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Api } from '../src/api/api';
import { begin, collect, explain, lookEvery, type Pending, pending } from '../src/signin/multisig';
import type { Wallet } from '../src/signin/wallets';

const account = { address: '0x5FbDB2315678afecb367f032d93F642f64180aa3', chain: 5, needs: 2 };
const until = '2026-12-19T10:00:00Z';

/** An edge that takes one signature, which `good` names. */
function edge(): { api: Api; good: string; asked: Record<string, unknown>[] } {
  const e = { api: new Api(), good: '', asked: [] as Record<string, unknown>[] };
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    const body = JSON.parse(String(init.body)) as Record<string, unknown>;
    e.asked.push(body);
    if (new URL(url).pathname === '/v1/auth/nonce') return Response.json({ message: 'm', expires_at: until, claim: 'c' });
    if (body.signature === e.good && body.claim === 'c') return Response.json({ token: 't' });
    return Response.json({ type: 'x/unauthorized', detail: 'not signed' }, { status: 401 });
  });
  return e;
}

const wallet = (sign: () => Promise<string>): Wallet => ({ id: 'w', name: 'Safe', icon: '', address: async () => account.address, sign });

describe('the login of a contract account', () => {
  let e: ReturnType<typeof edge>;
  let p: Pending;
  let told: unknown[];
  const stop = new AbortController().signal;
  beforeEach(async () => {
    vi.useFakeTimers({ now: Date.parse('2026-12-18T11:00:00Z') });
    e = edge();
    told = [];
    p = await begin(e.api, account);
  });
  afterEach(() => {
    localStorage.clear();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  it('requests a long-lived message and explains who must sign', () => {
    expect(e.asked[0]).toEqual({ address: account.address, chain_id: 5, contract_account: true });
    expect(explain(p)).toContain('2 owners of 0x5FbD…0aa3 must sign');
  });

  it('completes when the wallet returns the signatures', async () => {
    e.good = '0x1234';
    await collect(e.api, p, wallet(async () => '0x1234'), stop, (x) => told.push(x));
    expect(pending()).toBeUndefined();
    expect(told).toEqual([]);
  });

  it('completes after a reload once the account has signed on chain', async () => {
    const again = pending();
    expect(again).toEqual(p);
    const done = collect(e.api, again as Pending, undefined, stop, (x) => told.push(x));
    await vi.advanceTimersByTimeAsync(3 * lookEvery);
    expect(e.asked.filter((b) => b.signature === '0x').length).toBe(4);
    e.good = '0x';
    await vi.advanceTimersByTimeAsync(lookEvery);
    await done;
    expect(told).toEqual([]);
  });

  it('keeps waiting if the wallet declines, without polling more often', async () => {
    const done = collect(e.api, p, wallet(() => Promise.reject(new Error('declined'))), stop, (x) => told.push(x));
    await vi.advanceTimersByTimeAsync(2 * lookEvery + 1);
    expect(told).toHaveLength(1);
    expect(e.asked.length).toBeLessThanOrEqual(4);
    e.good = '0x';
    await vi.advanceTimersByTimeAsync(lookEvery);
    await done;
  });

  it('fails when it expires', async () => {
    const done = expect(collect(e.api, p, undefined, stop, (x) => told.push(x))).rejects.toThrow('has run out');
    vi.setSystemTime(Date.parse(until));
    await vi.advanceTimersByTimeAsync(lookEvery);
    await done;
    expect(pending()).toBeUndefined();
  });
});
