// Finds the links and times in a video's description. All else stays text.
import { parseURL } from '../browser/standins';

/** A piece of a description: text, a link, or a time of the video. */
export interface Piece {
  text: string;
  href?: string;
  seconds?: number;
}

// An address ends at white space, a control character, a quotation mark, a symbol such as an emoji, or East Asian punctuation.
const address =
  /(?<![a-z\d@./-])(?:https?:\/\/|www\.)(?:(?!\p{Extended_Pictographic})[^\s\p{C}<>"`|«»„“”‘’…—\u3000-\u303f\uff00-\uff65])+/u;
const mail = /(?<![\w.+%'-])(?:mailto:)?\w[\w.+%'-]{0,63}@(?:[a-z\d-]{1,63}\.){1,8}[a-z]{2,63}(?![\w@-])/u;
const time =
  /(?<![\w/]|\d[:.])(?:\d{1,2}:[0-5]\d|\d{1,3}):[0-5]\d(?![\w/]|[:.]\d|\s?[ap]\.?m\b|\s?(?:uhr|utc|gmt|ces?t|[ecmp][sd]t)\b)/u;
const candidates = new RegExp(`(${address.source})|(${mail.source})|${time.source}`, 'giu');

/** Japanese, Chinese and Korean put no space after an address. In a path, such letters follow a slash or another sign. */
const gluedWord = /(?<=[a-z\d])[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}].*/iu;

/** An address without what belongs to the sentence around it: a bracket that it did not open, and trailing punctuation. */
function withoutSentence(candidate: string): string {
  const text = candidate.replace(gluedWord, '');
  const open: number[] = []; // where the brackets are that are not closed yet
  let end = 0;
  for (; end < text.length; end++) {
    const c = text.charAt(end);
    if ('([{'.includes(c)) open.push(end);
    else if (')]}'.includes(c) && open.pop() === undefined) break;
  }
  end = open[0] ?? end;
  while (end > 0 && ".,:;!?'*~".includes(text.charAt(end - 1))) end--;
  return text.slice(0, end);
}

function web(candidate: string): Piece | undefined {
  const text = withoutSentence(candidate);
  const bare = !/^https?:/i.test(text);
  const href = bare ? `https://${text}` : text;
  const url = parseURL(href);
  if (!url) return undefined;
  // https://bank.example@other.example only looks like a link to the bank.
  if (url.username || url.password || (bare && !/^www\.[^.]+\.[^.]/.test(url.hostname))) return undefined;
  return { text, href: url.href };
}

function moment(text: string, length: number): Piece | undefined {
  const seconds = text.split(':').reduce((sum, part) => 60 * sum + Number(part), 0);
  return seconds < length ? { text, seconds } : undefined;
}

/** Splits a description into pieces whose texts add up to it. Times from `length` seconds on stay text. */
export function piecesOf(description: string, length: number): Piece[] {
  const pieces: Piece[] = [];
  const search = new RegExp(candidates);
  let done = 0;
  for (let found = search.exec(description); found; found = search.exec(description)) {
    const [text, isWeb, isMail] = found;
    const piece = isWeb
      ? web(text)
      : isMail
        ? { text, href: `mailto:${text.replace(/^mailto:/i, '').replaceAll('%', '%25')}` }
        : moment(text, length);
    if (!piece) continue;
    if (found.index > done) pieces.push({ text: description.slice(done, found.index) });
    pieces.push(piece);
    done = search.lastIndex = found.index + piece.text.length;
  }
  if (done < description.length) pieces.push({ text: description.slice(done) });
  return pieces;
}

/** The attributes of a link that a creator wrote. */
export const outward = { target: '_blank', rel: 'noopener nofollow ugc' };
