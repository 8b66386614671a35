import { describe, expect, it } from 'vitest';
import type { SessionInfo, State } from '../src/api/api';
import { blank, reduce, Store } from '../src/state';
import { textOf } from '../src/card/texts';

const info = (state: State, more: Partial<SessionInfo> = {}): SessionInfo => ({
  session: 's', video: 'v', state, node: 'edge-1', block_number: 7, expires_at: '', ...more,
});

describe('the page', () => {
  it('follows the session', () => {
    let p = reduce(blank, { type: 'session', info: info('active') });
    expect(p.phase).toBe('active');
    p = reduce(p, { type: 'session', info: info('revoked', { reason: 'right-lost', detail: '0xa1 does not hold token 1' }) });
    expect(p.phase).toBe('revoked');
    expect(textOf(p, { audience: 'For pass holders.', at: 75 })).toEqual({ title: 'You no longer hold the pass', text: 'For pass holders. Once you may watch again, the video continues from 1:15.' });
    expect(reduce(p, { type: 'session', info: info('active') }).phase).toBe('active');
  });

  it('shows silence only while a video plays', () => {
    const active = reduce(blank, { type: 'session', info: info('active') });
    expect(reduce(active, { type: 'silent' }).phase).toBe('lost');
    const revoked = reduce(blank, { type: 'session', info: info('revoked') });
    expect(reduce(revoked, { type: 'silent' }).phase).toBe('revoked');
  });

  it('never shows an older block', () => {
    const p = reduce(reduce(blank, { type: 'ping', block: 9 }), { type: 'ping', block: 8 });
    expect(p.block).toBe(9);
  });

  it('offers to sign in while the session request is slow, and still plays when it succeeds', () => {
    for (const begin of [blank, reduce(blank, { type: 'opening' })]) {
      const late = reduce(begin, { type: 'unanswered' });
      expect(late.phase).toBe('unanswered');
      expect(reduce(late, { type: 'session', info: info('active') }).phase).toBe('active');
    }
    const active = reduce(blank, { type: 'session', info: info('active') });
    expect(reduce(active, { type: 'unanswered' })).toBe(active);
  });

  it('has a text for every phase', () => {
    for (const phase of ['signed-out', 'opening', 'unanswered', 'suspended', 'revoked', 'full', 'expired', 'closed', 'lost'] as const) {
      const w = textOf({ ...blank, phase });
      expect(w.title, phase).not.toBe('');
      expect(w.text, phase).not.toBe('');
    }
  });

  it('distinguishes taken seats from a lost right', () => {
    const active = reduce(blank, { type: 'session', info: info('active') });
    const full = reduce(active, { type: 'session', info: info('revoked', { reason: 'seats-taken', detail: 'alice holds token 1, but somebody is watching with it already' }) });
    expect(full.phase).toBe('full');
    expect(textOf(full).title).not.toContain('no longer');
    expect(textOf(full).text).toBe('Another viewer is using it. Stop watching elsewhere, or wait until another viewer stops. The video then starts by itself.');
    expect(reduce(full, { type: 'silent' }).phase).toBe('full');
    expect(reduce(full, { type: 'session', info: info('active') }).phase).toBe('active');
    const refused = reduce(blank, { type: 'full', detail: 'taken', satisfy: 'stop watching elsewhere', receipt: undefined });
    expect(textOf(refused)).toEqual(textOf(full));
  });

  it('asks a viewer without a login to sign in when the video becomes gated', () => {
    const active = reduce(blank, { type: 'session', info: info('active') });
    const gated = reduce(active, { type: 'session', info: info('revoked', { reason: 'sign-in', detail: 'the video is not open to all: sign in to watch' }) });
    expect(gated.phase).toBe('signed-out');
    expect(textOf(gated).title).toBe('Sign in to watch');
    expect(reduce(gated, { type: 'session', info: info('active') }).phase).toBe('active');
  });

  it('notifies listeners only of changes', () => {
    const store = new Store();
    const seen: string[] = [];
    store.listen((now) => seen.push(now.phase));
    store.send({ type: 'silent' });
    store.send({ type: 'signed-out' });
    expect(seen).toEqual(['signed-out']);
  });
});
