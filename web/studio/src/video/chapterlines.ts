// The lines of the chapter editor, and what is wrong with them.
import { clock } from '../../../player/src/text/clock';
import { t } from '../lang';
import type { Chapter } from '../types';

/** A chapter as it is typed. */
export interface Line {
  start: string;
  title: string;
}

/** Why a line needs attention. Only one that `blocks` keeps the chapters from being saved. */
export interface Problem {
  field: keyof Line;
  text: string;
  blocks: boolean;
}

/** The most chapters that a video can have. */
export const maxChapters = 200;

/** A time as on a clock, with its fraction, so that saving does not move a chapter. */
export function exactClock(seconds: number): string {
  const fraction = String(seconds).split('.')[1];
  return clock(seconds) + (fraction && seconds >= 0.001 ? `.${fraction}` : '');
}

/** The seconds of 90, 1:30 or 1:02:03.5. Undefined for anything else, also for 1.30, which could mean two things. */
export function typedTime(text: string): number | undefined {
  const [, whole, fraction = ''] = /^(\d{1,5}(?::[0-5]?\d){0,2})(\.\d+)?$/.exec(text.normalize('NFKC').trim()) ?? [];
  if (whole === undefined || (fraction && !whole.includes(':'))) return undefined;
  return Number(`${whole.split(':').reduce((sum, part) => 60 * sum + Number(part), 0)}${fraction}`);
}

/** Says what is wrong with a typed time in a video of this length, if anything. */
export function timeProblem(text: string, length: number): string | undefined {
  const at = typedTime(text);
  if (at === undefined)
    return t('Write the time as minutes and seconds, such as {time}.', { time: clock(Math.min(90, length / 2)) });
  return at >= length ? t('The video ends at {time}.', { time: clock(length) }) : undefined;
}

export const toLines = (chapters: Chapter[]): Line[] =>
  chapters.map((c) => ({ start: exactClock(c.start), title: c.title }));

const blank = (l: Line): boolean => !l.start.trim() && !l.title.trim();

/** The chapters of lines without problems. */
export const toChapters = (lines: Line[]): Chapter[] =>
  lines
    .filter((l) => !blank(l))
    .map((l) => ({ start: typedTime(l.start) ?? 0, title: l.title.trim() }))
    .sort((a, b) => a.start - b.start);

/** The problem of each line. A stored chapter may lie past the end, because a shorter file can replace the video's. */
export function problemsOf(lines: Line[], length: number, stored: Chapter[]): (Problem | undefined)[] {
  const taken = new Set<number | undefined>();
  return lines.map((l) => {
    if (blank(l)) return undefined;
    const at = typedTime(l.start);
    const wrong = timeProblem(l.start, length);
    const repeated = taken.has(at);
    taken.add(at);
    if (wrong && !stored.some((c) => c.start === at)) return { field: 'start', text: wrong, blocks: true };
    if (repeated)
      return {
        field: 'start',
        text: t('Another chapter starts at {time}.', { time: exactClock(at ?? 0) }),
        blocks: true,
      };
    if (!l.title.trim()) return { field: 'title', text: t('Give this chapter a title.'), blocks: true };
    return wrong
      ? { field: 'start', text: `${wrong} ${t('Viewers do not see this chapter.')}`, blocks: false }
      : undefined;
  });
}
