import { expect, it } from 'vitest';
import { lineAt, linesOf, timeOfWord } from '../src/transcript/lines';
import { Search } from '../src/transcript/search';

const vtt = (...cues: string[]): string => `WEBVTT\n\n${cues.join('\n\n')}\n`;

/** The lines with each match in brackets. */
function marked(texts: string[], query: string): string[] {
  const search = new Search(texts.map((text, start) => ({ start, end: start + 1, text })));
  const matches = search.find(query);
  return texts.map((_, line) =>
    search
      .pieces(line, matches)
      .map(({ text, match }) => (match ? `[${text}]` : text))
      .join(''),
  );
}

it('lines are in order, without those that have no text', () => {
  const track = vtt(
    '01:00:02.500 --> 01:00:04.000 line:0\nLater',
    '00:00:01.000 --> 00:00:02.000\nTwo\nrows',
    '00:00:03.000 --> 00:00:04.000\n<i> </i>',
  );
  expect(linesOf(track)).toEqual([
    { start: 1, end: 2, text: 'Two rows' },
    { start: 3602.5, end: 3604, text: 'Later' },
  ]);
  expect(linesOf('WEBVTT\n')).toEqual([]);
});

it.each([
  ['<i>so</i> <b><u>very</u></b>', 'so very'],
  ['&lt;img src=x&gt; &amp; &amp;lt;', '<img src=x> & &lt;'],
  ['<ruby>東<rt>とう</rt></ruby><ruby>京<rt>きょう</rt></ruby>', '東京'],
  ['cafe\u0301', 'café'],
])('the payload %s reads %s', (payload, text) => {
  expect(linesOf(vtt(`00:00:00.000 --> 00:00:01.000\n${payload}`))).toEqual([{ start: 0, end: 1, text }]);
});

it('the current line is the last one that has begun', () => {
  const lines = [1, 2, 9].map((start) => ({ start, end: start + 1, text: 'x' }));
  expect([0, 1, 1.999, 8, 100].map((seconds) => lineAt(lines, seconds))).toEqual([-1, 0, 1, 1, 2]);
});

it.each([
  ['case and accents', 'CAFE', ['Un [café], deux [Café]s']],
  ['accents in the query', 'résumé', ['a [resume]']],
  ['a decomposed query', 'cafe\u0301', ['[café] noir']],
  ['decomposed text', 'cafe', ['[cafe\u0301] noir']],
  ['ß', 'strasse', ['[Straße], [STRAẞE] und so']],
  ['ß in the query', 'Maß', ['[MASS]']],
  ['half of ß', 's', ['Fu[ß]']],
  ['Turkish i', 'istanbul isik', ['[İstanbul ışık] var']],
  ['a final sigma', 'ΟΔΟΣ', ['η [οδός]']],
  ['letters with strokes', 'lodz oeuvre', ['[Łódź œuvre]']],
  ['Arabic vowels', 'كتب', ['[كَتَبَ]']],
  ['apostrophes', "don't", ['I [don’t]']],
  ['several lines', ' end of  the line ', ['the [end]', '[of]', '[the line] here']],
  ['punctuation between lines', 'well yes', ['[Well,]', '[- yes]!']],
  ['the gaps between words', 'therapist', ['the', 'rapist']],
  ['Chinese across lines', '北京大学', ['我在[北京]', '[大 学]读书']],
  ['Latin letters in Japanese', 'gpuを', ['[ＧＰＵ]', '[を]使う']],
  ['voiced kana', 'か', ['が[か]']],
  ['half-width kana', 'ガ', ['[ｶﾞ]ｶ']],
  ['decomposed Korean', '한'.normalize('NFD'), ['[한]국 하']],
  ['characters of two code units', 'b', ['😀𠮷 [b]']],
  ['the signs of regular expressions', 'c++', ['[C++] or ccc']],
  ['an empty query', ' . ', ['a. b']],
])('a search handles %s', (_, query, want) => {
  expect(
    marked(
      want.map((line) => line.replace(/[[\]]/g, '')),
      query,
    ),
  ).toEqual(want);
});

it('a match counts once, for the line in which it begins', () => {
  const search = new Search(['a b', 'a', 'b a b'].map((text, start) => ({ start, end: start + 1, text })));
  expect(search.find('a b').map((match) => match.line)).toEqual([0, 1, 2]);
});

it('a word is played from just before its share of the line, and never from before the line', () => {
  const line = { start: 10, end: 16, text: 'twelve chars' };
  expect([0, 6].map((offset) => timeOfWord(line, offset))).toEqual([10, 12.5]);
});
