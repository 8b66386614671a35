// Finds words in a transcript, across its lines, whatever their case, accents and punctuation.
import { firstWhere, type Line } from './lines';

/** A part of the text of all lines, which are joined by one character. */
interface Span {
  from: number;
  to: number;
}

export interface Match extends Span {
  /** The index of the line in which it begins. */
  line: number;
}

/** A character with its combining marks, including those of half-width katakana. */
const cluster = /.[\p{M}\uff9e\uff9f]*/gsu;
/** Accents, and the optional vowels of Hebrew and Arabic. The marks of kana and Indic scripts make other letters. */
const accents = /[\u0300-\u036f]|(?=\p{M})[\u0591-\u06ed]|\p{Cf}/gu;
const separator = /^(?![#%&@'])[\s\p{P}]/u;
const unspacedScript = /[\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u;
/** Characters that Unicode does not decompose. */
const plainForms: Record<string, string> = { ø: 'o', ł: 'l', đ: 'd', ħ: 'h', æ: 'ae', œ: 'oe', '’': "'" };

function foldCluster(written: string): string {
  const bare = written.normalize('NFKD').replace(accents, '');
  const lower = bare.toLowerCase().toUpperCase().toLowerCase(); // upper case turns ß into ss, ı into i and ς into σ
  const folded = plainForms[lower] ?? lower.normalize();
  return separator.test(folded) ? ' ' : folded;
}

/** The form in which texts are compared, and for each of its code units the span that it stands for. */
function fold(written: string): { text: string; sources: Span[] } {
  const known = new Map<string, string>();
  const sources: Span[] = [];
  let text = '';
  let previous = '';
  let isAfterGap = false;

  for (const { 0: character, index } of written.matchAll(cluster)) {
    const folded = known.get(character) ?? foldCluster(character);
    known.set(character, folded);
    isAfterGap ||= folded === ' ';
    if (folded === ' ' || folded === '') continue;

    // Chinese, Japanese and Thai captions break their lines inside of words.
    const needsSpace = isAfterGap && previous !== '' && !unspacedScript.test(previous + folded);
    text += needsSpace ? ` ${folded}` : folded;
    while (sources.length < text.length) sources.push({ from: index, to: index + character.length });
    previous = folded;
    isAfterGap = false;
  }
  return { text, sources };
}

export class Search {
  private readonly offsets: number[] = []; // where each line begins
  private folded: ReturnType<typeof fold> | undefined; // made by the first search

  constructor(private readonly lines: readonly Line[]) {
    let offset = 0;
    for (const { text } of lines) {
      this.offsets.push(offset);
      offset += text.length + 1;
    }
  }

  /** All matches, in order. They do not overlap. */
  find(query: string): Match[] {
    const wanted = fold(query.normalize()).text;
    if (!wanted) return [];

    this.folded ??= fold(this.lines.map((line) => line.text).join('\n'));
    const { text, sources } = this.folded;
    const matches: Match[] = [];
    for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length)) {
      const { from } = sources[at] as Span;
      const { to } = sources[at + wanted.length - 1] as Span;
      const isCounted = from < (matches.at(-1)?.to ?? 0); // s is in ß twice
      if (!isCounted) matches.push({ from, to, line: firstWhere(this.offsets, (offset) => offset > from) - 1 });
    }
    return matches;
  }

  /** Splits the text of a line where matches begin and end. */
  pieces(line: number, matches: readonly Match[]): { text: string; match?: Match }[] {
    const text = this.lines[line]?.text ?? '';
    const offset = this.offsets[line] ?? 0;
    const first = firstWhere(matches, (match) => match.to > offset);
    const end = firstWhere(matches, (match) => match.line > line);

    const pieces = [];
    let done = 0;
    for (const match of matches.slice(first, end)) {
      const from = Math.max(0, match.from - offset);
      const to = match.to - offset;
      pieces.push({ text: text.slice(done, from) }, { text: text.slice(from, to), match });
      done = to;
    }
    return [...pieces, { text: text.slice(done) }].filter((piece) => piece.text !== '');
  }
}
