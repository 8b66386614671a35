import { describe, expect, it } from 'vitest';
import { fileName } from '../src/bar/download';
import { piecesOf } from '../src/text/description';
import { linkedAt, secondsOf } from '../src/text/moment';
import { Player } from '../src/playback/player';

describe('a link to a moment', () => {
  it('has its time in any of the usual forms', () => {
    const times = {
      '0': 0,
      '15': 15,
      '15s': 15,
      '61.5': 61.5,
      '2m': 120,
      '1m30s': 90,
      '1M30': 90,
      '1h2m3s': 3723,
      '1:30': 90,
      '90:00': 5400,
      '1:02:03': 3723,
      '0:05.5': 5.5,
      'npt:10,20': 10,
    };
    for (const [text, seconds] of Object.entries(times)) expect(secondsOf(text), text).toBe(seconds);
    for (const text of [null, '', 's', '-5', 'soon', '1e3', '1:', '30s1m', '1:2:3:4', ',20', '9'.repeat(400)])
      expect(secondsOf(text), String(text)).toBeUndefined();
  });

  it('has it in the fragment or in the query', () => {
    const at = (rest: string): number | undefined => linkedAt(new URL(`https://edge.example/watch/v${rest}`));
    expect(['', '?t=15', '#t=17', '?t=15#t=17', '?utm=x&start=1%3A30', '?t=0', '?t=15#moved', '?at=3'].map(at)).toEqual(
      [undefined, 15, 17, 17, 90, 0, 15, undefined],
    );
  });
});

describe('a description', () => {
  const links = (text: string): (string | number)[] => {
    const pieces = piecesOf(text, 4000);
    expect(pieces.map((p) => p.text).join('')).toBe(text);
    return pieces.flatMap((p) => p.href ?? p.seconds ?? []);
  };

  it.each<[string, (string | number)[]]>([
    [
      'See https://boats.example/oar_(wood)?a=1&b=2.\nOr HTTP://Boats.example/x!',
      ['https://boats.example/oar_(wood)?a=1&b=2', 'http://boats.example/x'],
    ],
    [
      '(https://a.example/x), [shop](https://b.example/y) <https://c.example> "https://d.example/z"',
      ['https://a.example/x', 'https://b.example/y', 'https://c.example/', 'https://d.example/z'],
    ],
    ['https://a.example/x(see www.b.example)', ['https://a.example/x', 'https://www.b.example/']],
    ['Shop:www.boats.example/shop, or awww.cute, or www.', ['https://www.boats.example/shop']],
    [
      '詳細はhttps://a.example/passをご覧ください。https://a.example/wiki/船、です',
      ['https://a.example/pass', 'https://a.example/wiki/%E8%88%B9'],
    ],
    ['https://a.example/x🎉 „https://bücher.example“', ['https://a.example/x', 'https://xn--bcher-kva.example/']],
    [
      'Write to jo.b+oars@boats.example. Or mailto:ole@boats.example, not @ole',
      ['mailto:jo.b+oars@boats.example', 'mailto:ole@boats.example'],
    ],
    ['0:00 Start, (12:30) and 1:02:03. Not 1:59:00', [0, 750, 3723]],
    [
      '16:9, 10:30 am, 18:00 UTC, 1:75, v1:20, 10.0.0.1:30, https://a.example:8443/1:30',
      ['https://a.example:8443/1:30'],
    ],
    [
      'javascript:alert(1) data:text/html,x ftp://a.example <a href=//a.example> https://bank.example@a.example https://',
      [],
    ],
  ])('%s', (text, want) => expect(links(text)).toEqual(want));
});

it('the length stays the same while the element corrects its duration', () => {
  const video = document.createElement('video');
  const player = new Player(video, { refused: () => undefined, broken: () => undefined });
  player.lasts(24.02);
  const lengths = [Number.NaN, 24.05, 23.98, Number.POSITIVE_INFINITY, 60].map((value) => {
    Object.defineProperty(video, 'duration', { value, configurable: true });
    return player.length;
  });
  expect(lengths).toEqual([24.02, 24.02, 24.02, 24.02, 60]); // the last is another file
});

it('downloaded captions are named after the video', () => {
  expect([fileName('../Oars: 1/2?', 'pt-BR'), fileName('櫂', 'und'), fileName('***')]).toEqual([
    'Oars 1 2.pt-BR.vtt',
    '櫂.vtt',
    'captions.vtt',
  ]);
});
