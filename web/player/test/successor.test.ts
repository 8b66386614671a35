import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Opened, State } from '../src/api/api';
import { planHandover, successorDue, successorOf } from '../src/session/successor';

const session = (file: string, ends: string): Opened =>
  ({ session: `aaaaaaaaaaaa9${file}bbbbbbbbbb`, video: 'v', events: `events-${ends}`, expires_at: `2026-01-01T${ends}:00Z`, receipt: { decided_at: '2026-01-01T12:00:00Z' } }) as Opened;
const old = session('001', '13:00');
const backend = (next: Opened, state: State = 'active') => ({ open: async () => next, info: async () => ({ ...next, state }), closeOnUnload: vi.fn() });

describe('the successor of a session that a site opened', () => {
  it('is due shortly before the end', () => {
    expect(successorDue(old)).toBe(3_570_000);
    expect(successorDue(session('001', '12:01'))).toBe(45_000);
  });

  it('takes over if it is active and has the same file', async () => {
    const next = session('001', '14:00');
    const api = backend(next);
    expect(await successorOf(old, api)).toBe(next);
    expect(api.closeOnUnload).not.toHaveBeenCalled();
  });

  it.each([
    ['has another file', session('002', '14:00'), 'active'],
    ['ends no later', session('001', '13:00'), 'active'],
    ['has no seat', session('001', '14:00'), 'revoked'],
  ] as const)('is closed if it %s', async (_, next, state) => {
    const api = backend(next, state);
    expect(await successorOf(old, api)).toBeUndefined();
    expect(api.closeOnUnload).toHaveBeenCalledWith(next.events);
  });

  it('does not disturb playback if the site refuses', async () => {
    expect(await successorOf(old, { ...backend(old), open: () => Promise.reject(new Error('signed out')) })).toBeUndefined();
  });
});

describe('the handover', () => {
  afterEach(() => vi.useRealTimers());

  it('is postponed by each renewal', () => {
    vi.useFakeTimers();
    const due = vi.fn();
    const renewed = { ...old };
    const handover = planHandover(renewed, true, due);
    vi.advanceTimersByTime(2_700_000);
    handover?.('2026-01-01T13:45:00Z');
    handover?.(old.expires_at); // an outdated state
    vi.advanceTimersByTime(3_569_999);
    expect(due).not.toHaveBeenCalled();
    vi.advanceTimersByTime(1);
    expect(due).toHaveBeenCalledOnce();
    expect(renewed.expires_at).toBe('2026-01-01T13:45:00Z');
  });

  it.each([
    ['12:00:00.900', true], // edge.session_ttl is 4m
    ['12:00:10.000', false],
  ])('of a session that ends at 12:04 and was decided at %s is planned: %s', (decided, planned) => {
    vi.useFakeTimers();
    const due = vi.fn();
    planHandover({ ...session('001', '12:04'), receipt: { decided_at: `2026-01-01T${decided}Z` } } as Opened, true, due);
    vi.runAllTimers();
    expect(due).toHaveBeenCalledTimes(planned ? 1 : 0);
  });

  it('can be cancelled', () => {
    vi.useFakeTimers();
    planHandover(old, true, vi.fn())?.();
    expect(vi.getTimerCount()).toBe(0);
  });

  it.each([
    [true, 0],
    [false, 1],
  ])('of a short session does not race its renewal (renewable: %s)', (renewable, calls) => {
    vi.useFakeTimers();
    const due = vi.fn();
    planHandover(session('001', '12:01'), renewable, due)?.('2026-01-01T12:02:00Z');
    vi.runAllTimers();
    expect(due).toHaveBeenCalledTimes(calls);
  });
});
