// The lines of a transcript, as plain text.
import { cuesOf } from '../bar/captions';

export interface Line {
  start: number; // seconds
  end: number;
  text: string;
}

/** The origin escapes only these (origin/media/caption). */
const entities: Record<string, string> = { '&amp;': '&', '&lt;': '<', '&gt;': '>' };

/** Reads a whole text track. The lines are in the order of their starts. */
export function linesOf(vtt: string): Line[] {
  return cuesOf(vtt)
    .map((cue) => ({ start: cue.from, end: cue.to, text: plain(cue.text) }))
    .filter((line) => line.text !== '')
    .sort((a, b) => a.start - b.start);
}

function plain(payload: string): string {
  return payload
    .replace(/<rt>.*?<\/rt>/gs, '') // a reading would split the word that it explains
    .replace(/<[^>]*>/g, '')
    .replace(/&\w+;/g, (entity) => entities[entity] ?? entity)
    .replace(/\s+/g, ' ')
    .trim()
    .normalize();
}

/** How much earlier than its estimate a word is played from, so that it is heard whole. */
const wordLead = 0.5; // seconds

/** When to play a line from, to hear the word that begins at an offset in its text. Captions have no times for words. */
export const timeOfWord = ({ start, end, text }: Line, offset: number): number =>
  Math.max(start, start + ((end - start) * offset) / text.length - wordLead);

/** The index of the first item that passes a test which all later ones pass too; the length if none does. */
export function firstWhere<T>(items: readonly T[], passes: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Browsers round the time of a seek, and may land just before the line that was pressed. */
const seekTolerance = 0.05; // seconds

/** The index of the last line that has begun; -1 before the first. */
export const lineAt = (lines: readonly Line[], seconds: number): number =>
  firstWhere(lines, (line) => line.start > seconds + seekTolerance) - 1;
