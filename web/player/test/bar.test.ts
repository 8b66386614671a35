import { beforeEach, describe, expect, it, vi } from 'vitest';
import type { Captions } from '../src/api/api';
import { cuesOf, firstTrack } from '../src/bar/captions';
import { languageOf } from '../src/text/language';
import { SidecarReader, filesOf } from '../src/bar/sidecar';
import { clock } from '../src/text/clock';
import type { Player } from '../src/playback/player';
import { isSlow, keep, savesData, settings } from '../src/playback/settings';

beforeEach(() => localStorage.clear());

describe('playlists of captions and preview pictures', () => {
  const text = '#EXTM3U\n#EXT-X-KEY:METHOD=AES-128,URI="../key/0"\n#EXTINF:4.000000,\n#EXT-X-TILES:RESOLUTION=256x144,LAYOUT=2x1,DURATION=2.000000\n0.jpg\n#EXTINF:2.5,\n1.jpg\n#EXT-X-ENDLIST\n';
  it('name each file with its time', () => {
    expect(filesOf(text, 'https://edge/play/t/sprites/index.m3u8')).toEqual([
      { url: 'https://edge/play/t/sprites/0.jpg', number: 0, from: 0, to: 4, each: 2 },
      { url: 'https://edge/play/t/sprites/1.jpg', number: 1, from: 4, to: 6.5, each: 2 },
    ]);
  });

  it('are decrypted with the key of their window', async () => {
    const raw = new Uint8Array(16).fill(7);
    const iv = new Uint8Array(16);
    iv[15] = 3;
    const key = await crypto.subtle.importKey('raw', raw, 'AES-CBC', false, ['encrypt']);
    const sealed = await crypto.subtle.encrypt({ name: 'AES-CBC', iv }, key, new TextEncoder().encode('WEBVTT'));
    const asked: string[] = [];
    vi.stubGlobal('fetch', async (url: string) => {
      asked.push(new URL(url).pathname);
      return new Response(url.includes('/key/') ? raw : sealed);
    });
    const player = { keys: new Map<number, Uint8Array>(), url: (path: string) => `https://edge/play/t/${path}` } as unknown as Player;
    const sidecars = new SidecarReader(player);
    const file = { url: 'https://edge/play/t/captions-0/3.vtt', number: 3, from: 12, to: 16, each: 0 };
    expect(sidecars.has(file)).toBe(false);
    for (let i = 0; i < 2; i++) expect(new TextDecoder().decode(await sidecars.read(file, new AbortController().signal))).toBe('WEBVTT');
    expect(asked.filter((p) => p.includes('key'))).toEqual(['/play/t/key/3']); // only once
    vi.unstubAllGlobals();
  });
});

describe('captions', () => {
  it('are read from WebVTT', () => {
    expect(cuesOf('WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:0,LOCAL:00:00:00.000\n\n00:00:01.500 --> 01:00:02.000 line:0\n<i>two</i>\nlines\n\n00:00:03.000 --> 00:00:04.000\nlast\n')).toEqual([
      { from: 1.5, to: 3602, top: true, text: '<i>two</i>\nlines' },
      { from: 3, to: 4, top: false, text: 'last' },
    ]);
  });

  it('begin with the language of the last visit, or with what everybody needs', () => {
    const all: Captions[] = [{ language: 'eng', playlist: '' }, { language: 'ger', playlist: '' }, { language: 'fre', forced: true, playlist: '' }];
    expect(firstTrack(all)).toBe(-1);
    expect(firstTrack(all, 'fra')).toBe(2);
    keep({ captions: 'de' });
    expect(firstTrack(all, 'fra')).toBe(1);
  });

  it('know a language by any of its codes', () => {
    expect(['ger', 'deu', 'de', 'de-AT', '', '?'].map((c) => languageOf(c))).toEqual(['de', 'de', 'de', 'de', '', '']);
  });
});

it('times look as on a clock', () => expect([0, 552.7, 3725, Number.NaN].map(clock)).toEqual(['0:00', '9:12', '1:02:05', '0:00']));

describe('choices of the viewer', () => {
  it('stay in the browser', () => {
    keep({ speed: 1.5 });
    keep({ save: true });
    expect(settings()).toEqual({ speed: 1.5, save: true });
    localStorage.setItem('streamgate:settings', 'null');
    expect(settings()).toEqual({});
  });

  it('count more than those of the browser', () => {
    vi.stubGlobal('navigator', { connection: { saveData: true, effectiveType: '3g' } });
    expect([savesData(), isSlow()]).toEqual([true, true]);
    keep({ save: false, line: 9e6 });
    expect([savesData(), isSlow()]).toEqual([false, false]);
    vi.unstubAllGlobals();
  });
});
