import { generate } from 'lean-qr';
import { beforeEach, expect, test, vi } from 'vitest';
import { Api } from '../src/api/api';
import { qrCode } from '../src/ui/qr';
import { keep, opened } from '../src/pairing/screens';
import { deviceText } from '../src/pairing/codetexts';
import { isTV, moveFocus } from '../src/ui/tv';

const tv = 'Mozilla/5.0 (SMART-TV; LINUX; Tizen 8.0) AppleWebKit/537.36 (KHTML, like Gecko) Version/8.0 TV Safari/537.36';
const iPhone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1';
const windows = 'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Safari/537.36';

beforeEach(() => localStorage.clear());

test('devices are described in words', () => {
  expect(deviceText(tv, 'DE')).toBe('a Samsung television in Germany');
  expect(deviceText(iPhone)).toBe('an iPhone');
  expect(deviceText(windows)).toBe('a Windows computer');
  expect(deviceText('curl/8')).toBe('a device');
  expect([tv, iPhone, windows].map((a) => isTV(a))).toEqual([true, false, false]);
  expect(isTV('Mozilla/5.0 (Web0S; Linux/SmartTV) Chrome/108 Safari/537.36')).toBe(true);
});

test('a QR code has the pattern of ISO 18004', () => {
  const code = generate('HELLO WORLD'); // its example
  expect(code.size).toBe(21);
  const row = (y: number): string => Array.from({ length: 7 }, (_, x) => (code.get(x, y) ? '#' : '.')).join('');
  expect([0, 1, 2, 3, 4, 5, 6].map(row)).toEqual(['#######', '#.....#', '#.###.#', '#.###.#', '#.###.#', '#.....#', '#######']);
  const svg = qrCode('https://watch.example/link');
  expect(svg.getAttribute('viewBox')).toBe('-4 -4 33 33');
});

test('arrow keys move the focus among the visible buttons', () => {
  document.body.innerHTML = '<p id="a"><button id="one">1</button><a id="two" href="/">2</a></p>';
  const where = document.getElementById('a') as HTMLElement;
  const press = (key: string): string | undefined => (moveFocus(where, key) ? document.activeElement?.id : undefined);
  expect([press('ArrowDown'), press('ArrowDown'), press('ArrowRight'), press('ArrowUp'), press('x')]).toEqual(['one', 'two', 'one', 'two', undefined]);
});

test('screens are remembered until their login ends', () => {
  const at = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString();
  keep({ token: 'a', until: at(1), title: 'A', agent: tv });
  keep({ token: 'b', until: at(-1), title: 'B', agent: tv });
  expect(opened().map((o) => o.token)).toEqual(['a']);
  localStorage.setItem('streamgate:screens', 'nonsense');
  expect(opened()).toEqual([]);
});

test('a full edge sends the session to another one, with its token', async () => {
  const full = { type: 'https://streamgate.dev/problems/unavailable', status: 503, detail: 'full', edges: ['https://down.example', 'https://edge-2.example'], token: 't' };
  const asked: [string, string | null][] = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    asked.push([url, new Headers(init.headers).get('authorization')]);
    if (url.includes('down')) throw new TypeError('no connection');
    return url.includes('edge-2') ? Response.json({ session: 's' }, { status: 201 }) : Response.json(full, { status: 503 });
  });
  expect(await new Api('https://watch.example').open('v')).toEqual({ session: 's' });
  expect(asked).toEqual([
    ['https://watch.example/v1/videos/v/sessions', null],
    ['https://down.example/v1/videos/v/sessions', 'Bearer t'],
    ['https://edge-2.example/v1/videos/v/sessions', 'Bearer t'],
  ]);
  vi.unstubAllGlobals();
});
