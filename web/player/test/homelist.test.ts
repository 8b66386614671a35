import { describe, expect, it } from 'vitest';
import { arrange, type Listed, type Opening } from '../src/home/list';
import { finished, remember, seen } from '../src/playback/seen';

const video = (id: string, open = false): Listed => ({
  id,
  title: id,
  duration_seconds: 600,
  created_at: '2026-12-02T10:00:00Z',
  gate: {
    public: open,
    words: 'hold a token of 0x5FbDB2315678afecb367f032d93F642f64180aa3 on chain 1',
    needs: open ? { kind: 'public' } : { kind: 'pass', name: 'Workshop Pass' },
  },
});
const all = [video('a'), video('b'), video('c', true), video('d')];
const never = (): undefined => undefined;
const titles = (lists: { title: string; tiles: { video: { id: string } }[] }[]): string[] => lists.map((l) => `${l.title}: ${l.tiles.map((t) => t.video.id).join(' ')}`);
const opening = (id: string, opens: Opening['opens'], ...tokens: string[]): Opening => ({ id, opens, tokens });

describe('home page', () => {
  it('shows strangers what is open to everybody, and what takes a pass', () => {
    const page = arrange(all, 'nobody', never);
    expect(titles(page.lists)).toEqual(['Open to everybody: c', 'For holders of a pass: a b d']);
    expect(page.lists[1]?.tiles[0]?.note).toBe('For holders of the Workshop Pass');
    expect(page.title).toBe('4 videos');
  });

  it('says what the wallet opens, and with which passes', () => {
    const page = arrange(all, { wallet: '0x1', videos: [opening('a', 'yes', '871'), opening('b', 'no'), opening('c', 'yes'), opening('d', 'unknown')] }, never);
    expect(page.title).toBe('Your wallet opens 2 videos');
    expect(page.text).toBe('Of 4 here. You have access through Workshop Pass no. 871.');
    expect(titles(page.lists)).toEqual(['Open to you: a c', 'Being checked: d', 'With another pass: b']);
  });

  it('offers to go on with the video that was watched last', () => {
    const places = { a: { at: 590, of: 600, when: 9 }, c: { at: 60, of: 600, when: 5 }, b: { at: 60, of: 600, when: 8 } };
    const page = arrange(all, { wallet: '0x1', videos: [opening('a', 'yes'), opening('b', 'no')] }, (id) => places[id as 'a']);
    expect(page.goOn?.video.id).toBe('c'); // `a` was seen to its end, and `b` does not open any more
    expect(page.lists[0]?.tiles.map((t) => t.note)).toEqual(['Watched']);
  });

  it('groups episodes in their order, and links only to pages that everybody may see', () => {
    const episode = (id: string, position: number, series: { id?: string; first: string }): Listed => ({ ...video(id), series: { title: 'Boats', position, ...series } });
    const page = arrange([episode('x', 1, { first: 'x' }), episode('b', 2, { id: 's', first: 'a' }), video('c', true), episode('a', 1, { id: 's', first: 'a' })], 'nobody', never);
    expect(titles(page.series)).toEqual(['Boats: x', 'Boats: a b']);
    expect(page.series.map((s) => s.page)).toEqual([undefined, '/series/s']);
    expect(titles(page.lists)).toEqual(['Open to everybody: c']);
    expect(page.signIn).toBe(true);
  });

  it('does not call a wallet empty while the chain cannot be read', () => {
    const page = arrange(all, 'stale', never);
    expect(page.title).toMatch(/cannot be read/);
    expect(titles(page.lists)).toEqual(['Open to everybody: c', 'Being checked: a b d']);
    expect(arrange([], 'nobody', never).state).toBe('empty');
  });
});

describe('library', () => {
  const lessons = ['l1', 'l2', 'l3'].map((id) => ({ id, title: id, duration_seconds: 600 }));
  const pass = { chain: 1, contract: '0x5a', name: 'Yoga' };
  const library = { passes: [pass], courses: [{ title: 'Yoga', in_order: true, videos: lessons }] };
  const customer = { wallet: '0x1', videos: [opening('a', 'no'), opening('l2', 'yes')], library };

  it('begins a course at its first lesson, and shows a listed lesson only there', () => {
    const page = arrange([video('a'), video('l2')], customer, never, { library: true });
    expect([page.title, page.goOn?.video.id, page.starts]).toEqual(['Your videos', 'l1', true]);
    expect(titles([...page.series, ...page.lists])).toEqual(['Yoga: l1 l2 l3', 'With another pass: a']);
  });

  it('continues with the lesson after the one that was finished', () => {
    const page = arrange([], customer, (id) => (id === 'l1' ? { at: 600, of: 600, when: 9 } : undefined));
    expect([page.goOn?.video.id, page.starts]).toEqual(['l2', false]);
  });

  it('offers a sign-in where nothing is listed, and no other account to a member whose pass has ended', () => {
    expect(arrange([], 'nobody', never, { library: true }).signIn).toBe(true);
    const former = { ...customer, library: { passes: [{ ...pass, ended: true }], courses: [] } };
    expect(arrange([], former, never, { library: true })).toMatchObject({ title: 'Your passes', text: '' });
  });
});

it('says that a server does not answer, which may have more videos', () => {
  expect(arrange(all, 'nobody', never, { partial: true }).text).toBe('Sign in to see which of them you can watch. That costs nothing. Some may be missing right now, because a server does not answer.');
  expect(arrange([], 'nobody', never, { partial: true }).text).toMatch(/does not answer/);
  expect(arrange(all, 'nobody', never).text).not.toMatch(/missing/);
});

describe('where the viewer stopped', () => {
  it('is remembered while a video plays', () => {
    const kept = new Map<string, string>();
    const store = { getItem: (k: string) => kept.get(k) ?? null, setItem: (k: string, v: string) => void kept.set(k, v) };
    const element = document.createElement('video');
    let now = 0;
    const played = { length: 0 };
    Object.defineProperties(element, { played: { value: played }, currentTime: { get: () => now }, duration: { get: () => 100 } });
    const off = new AbortController();
    remember('v', element, off.signal, store);
    element.dispatchEvent(new Event('pause'));
    expect(seen('v', store)).toBeUndefined(); // it has not played yet
    now = 6;
    element.dispatchEvent(new Event('seeked'));
    expect(seen('v', store)).toBeUndefined(); // a link to a moment was opened, but not played
    [now, played.length] = [0.4, 1];
    element.dispatchEvent(new Event('pause'));
    expect(seen('v', store)).toBeUndefined(); // it would read "You stopped at 0:00"
    now = 40;
    element.dispatchEvent(new Event('timeupdate'));
    expect(seen('v', store)).toMatchObject({ at: 40, of: 100 });
    off.abort();
    now = 99;
    element.dispatchEvent(new Event('pause'));
    const last = seen('v', store);
    expect(last?.at).toBe(40);
    expect(last && finished(last)).toBe(false);
  });

  it('ignores what others wrote', () => {
    for (const text of ['', '{', 'null', '{"at":"1","of":2,"when":3}', '{"at":-1,"of":2,"when":3}']) expect(seen('v', { getItem: () => text })).toBeUndefined();
  });
});
