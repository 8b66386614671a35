// The text of a caption as the creator edits it. Its WebVTT payload also has tags and entities, which an edit keeps.

/** A tag, an entity or one UTF-16 unit of a payload. */
interface Token {
  source: string;
  /** One UTF-16 unit, or nothing for a tag. */
  shown: string;
}

/** The origin writes no other entities. */
const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };
const characters = new Map(Object.entries(entities).map(([character, entity]) => [entity, character]));

function tokensOf(payload: string): Token[] {
  const sources = payload.match(/<[^<>]*>|&(?:amp|lt|gt);|[\s\S]/g) ?? [];
  return sources.map((source) => {
    const isTag = source.length > 1 && source.startsWith('<');
    return { source, shown: isTag ? '' : (characters.get(source) ?? source) };
  });
}

/** What a payload says, without its tags. */
export function textOf(payload: string): string {
  return payload.replace(/<[^<>]*>/g, '').replace(/&(?:amp|lt|gt);/g, (entity) => characters.get(entity) ?? entity);
}

/** Whether a payload has italics, ruby or another style. */
export const hasTags = (payload: string): boolean => payload.includes('<');

/** Replaces a range of the text. The new text gets the style of what it replaces, or else of the letter before it. */
function splice(payload: string, from: number, to: number, text: string): string {
  const tokens = tokensOf(payload);
  const letters = tokens.filter((token) => token.shown);
  const escaped = text.replace(/[&<>]/g, (character) => entities[character] ?? character);

  for (const letter of letters.slice(from, to)) letter.source = '';

  const follows = from === to && from > 0;
  const anchor = letters[follows ? from - 1 : from];
  if (!anchor) return escaped;
  anchor.source = follows ? anchor.source + escaped : escaped + anchor.source;

  return tokens.map((token) => token.source).join('');
}

/** The payload that says `text`, with the tags of the one before. */
export function withText(payload: string, text: string): string {
  const old = textOf(payload);
  if (text === old) return payload;

  const shorter = Math.min(old.length, text.length);
  let head = 0;
  while (head < shorter && old[head] === text[head]) head++;
  let tail = 0;
  while (head + tail < shorter && old.at(-1 - tail) === text.at(-1 - tail)) tail++;

  return splice(payload, head, old.length - tail, text.slice(head, text.length - tail));
}

/** Finds words exactly as they are typed, also where a line break separates them. */
export function patternOf(words: string): RegExp {
  return new RegExp(words.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll(' ', '\\s'), 'g');
}

export const countMatches = (payload: string, pattern: RegExp): number => textOf(payload).match(pattern)?.length ?? 0;

/** Replaces each match. A line break within a match moves to the first space of its replacement. */
export function replaceMatches(payload: string, pattern: RegExp, replacement: string): string {
  let result = payload;
  for (const match of [...textOf(payload).matchAll(pattern)].reverse()) {
    const text = match[0].includes('\n') ? replacement.replace(' ', '\n') : replacement;
    result = splice(result, match.index, match.index + match[0].length, text);
  }
  return result;
}
