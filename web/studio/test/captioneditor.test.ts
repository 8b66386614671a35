import { describe, expect, it } from 'vitest';
import { countMatches, patternOf, replaceMatches, textOf, withText } from '../src/captions/cuetext';
import { type Cue, millisecondsOf, parse, write, wrongTime } from '../src/captions/webvtt';

const file = `WEBVTT

00:00:01.000 --> 00:00:02.500 line:0
<i>Tom &amp; Jerry</i>
a &lt; b --&gt; c &amp;lt;

00:59:59.999 --> 01:00:02.000
<ruby>漢字<rt>かんじ</rt></ruby> 🎬

100:00:00.000 --> 100:00:01.001
42
`;

const cue = (change: Partial<Cue>): Cue => ({ number: 1, start: '1', end: '2', settings: '', payload: 'x', ...change });
const linesOf = (payload: string): string[] =>
  write([cue({ payload })])
    .split('\n')
    .slice(3, -1);

describe('a file', () => {
  it('is written exactly as it was read', () => {
    expect(write(parse(file))).toBe(file);
    expect(write(parse('WEBVTT\n'))).toBe('WEBVTT\n');
  });

  it('changes only where it was edited', () => {
    const edited = parse(file).map((c) => ({
      ...c,
      payload: withText(c.payload, textOf(c.payload).replace('Tom', 'Tim')),
    }));
    expect(write(edited)).toBe(file.replace('Tom', 'Tim'));
  });

  it.each(['', '<html>', 'WEBVTT\n\nNOTE a comment\n', 'WEBVTT\n\n00:01.000 --> 00:02.000\n'])(
    '%j is refused',
    (text) => {
      expect(() => parse(text)).toThrow('cannot be edited');
    },
  );

  it('has no captions without text', () => {
    expect(write([cue({ payload: '<i> </i>\n' })])).toBe('WEBVTT\n');
  });

  it('has no empty line within a caption', () => {
    expect(linesOf('\none\n\n \nNOTE two\n')).toEqual(['one', '&nbsp;', '&nbsp;', 'NOTE two']);
  });

  it('has no text that resembles the times of a caption', () => {
    expect(linesOf('10:00:00 - 11:00:00\n10 past 11')).toEqual(['&#49;0:00:00 - 11:00:00', '10 past 11']);
  });

  it('has no text that resembles a style of ASS', () => {
    expect(linesOf('{\\an8} {a}')).toEqual(['&#123;\\an8} {a}']);
  });
});

describe('times', () => {
  it.each([
    ['01:02:03.004', 3_723_004],
    [' 2:03,5 ', 123_500],
    ['90', 90_000],
    ['', undefined],
    ['-1', undefined],
    ['1:60', undefined],
    ['1:60:00', undefined],
    ['1.0001', undefined],
  ])('%j is %j ms', (time, ms) => expect(millisecondsOf(time)).toBe(ms));

  it('are written in full', () => {
    expect(write([cue({ start: '7.5', end: '61:00' })])).toContain('00:00:07.500 --> 01:01:00.000\n');
  });

  it('must be readable and in order', () => {
    const cues = [cue({}), cue({ start: 'soon' }), cue({ end: '' }), cue({ end: '1' })];
    expect(cues.map(wrongTime)).toEqual([undefined, 'start', 'end', 'end']);
  });
});

describe('text', () => {
  it('is shown without tags and entities', () => {
    expect(textOf('<i>a &amp; b</i> &lt;i&gt; &amp;lt;')).toBe('a & b <i> &lt;');
  });

  it.each([
    ['markup that is typed', 'a', 'a <i> &amp; -->', 'a &lt;i&gt; &amp;amp; --&gt;'],
    ['a word in italics', 'say <i>helo</i> now', 'say hello now', 'say <i>hello</i> now'],
    ['the end of italics', '<i>hell</i>', 'hello', '<i>hello</i>'],
    ['the start of italics', '<i>ello</i>', 'hello', '<i>hello</i>'],
    ['a range across a tag', 'one <b>two three</b>', 'on three', 'on<b> three</b>'],
    ['a reading', '<ruby>字<rt>し</rt></ruby>', '字じ', '<ruby>字<rt>じ</rt></ruby>'],
    ['half of a surrogate pair', '<i>🎬</i>', '🎭', '<i>🎭</i>'],
    ['an emptied caption', '', 'new', 'new'],
  ])('is edited: %s', (_, payload, typed, want) => {
    expect(withText(payload, typed)).toBe(want);
    expect(textOf(want)).toBe(typed);
  });

  it.each([
    ['each match', 'Jon, <i>Jon</i>, jon', 'Jon', 'John', 'John, <i>John</i>, jon'],
    ['no tags or entities', '<i>i</i> &amp;', 'i', 'amp', '<i>amp</i> &amp;'],
    ['special characters', 'a.b &amp; (c) axb', 'a.b & (c)', '$& <', '$&amp; &lt; axb'],
    ['across a line break', 'by Jon\nSmith', 'Jon Smith', 'John Smyth', 'by John\nSmyth'],
    ['with nothing', 'um, yes um, no', 'um, ', '', 'yes no'],
  ])('is replaced: %s', (_, payload, find, replacement, want) => {
    expect(replaceMatches(payload, patternOf(find), replacement)).toBe(want);
  });

  it('is searched without its markup', () => {
    expect(countMatches('<i>it</i> &lt; i', patternOf('i'))).toBe(2);
    expect(countMatches('&amp;', patternOf('amp'))).toBe(0);
  });
});
