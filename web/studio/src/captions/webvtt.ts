// Reads the WebVTT that the origin serves for a track, and writes it back.
import { t } from '../lang';
import { textOf } from './cuetext';

export interface Cue {
  /** Its position in the file that was read, from 1. */
  number: number;
  /** As in the file, or as typed. */
  start: string;
  end: string;
  /** What follows the times, such as " line:0". */
  settings: string;
  payload: string;
}

const storedCue = /^(\S+) --> (\S+)([^\n]*)\n([\s\S]+)$/;
const typedTime = /^(?:(?:(\d{1,5}):)?(\d{1,2}):)?(\d{1,5})(?:[.,](\d{1,3}))?$/;
/** A line such as "10:00:00 - 11:00:00", which the origin would take for the times of another caption. */
const resemblesTimes = /^[\s[-]*\d.*\d[:.：．] ?\d+[:.,：．，] ?\d/;

/** Throws for anything but the origin's own form, because saving would lose what was not understood. */
export function parse(file: string): Cue[] {
  const unreadable = t('These captions cannot be edited here. Download them, and replace them with a corrected file.');
  const [header, ...blocks] = file.replace(/\n$/, '').split('\n\n');
  if (header !== 'WEBVTT') throw new Error(unreadable);

  return blocks.map((block, index) => {
    const [, start, end, settings = '', payload] = storedCue.exec(block) ?? [];
    if (!start || !end || !payload) throw new Error(unreadable);
    return { number: index + 1, start, end, settings, payload };
  });
}

/** The milliseconds of a time such as 01:02:03.400, 2:03 or 7.5. Undefined if it is none. */
export function millisecondsOf(time: string): number | undefined {
  const match = typedTime.exec(time.trim());
  if (!match) return undefined;

  const [, hours, minutes, seconds, fraction = ''] = match;
  const overflows = (minutes && Number(seconds) > 59) || (hours && Number(minutes) > 59);
  if (overflows) return undefined;

  const whole = 3600 * Number(hours ?? 0) + 60 * Number(minutes ?? 0) + Number(seconds);
  return 1000 * whole + Number(fraction.padEnd(3, '0'));
}

function timestamp(time: string): string {
  const ms = millisecondsOf(time);
  if (ms === undefined) return time;

  const digits = (n: number, length = 2): string => String(Math.floor(n)).padStart(length, '0');
  return `${digits(ms / 3_600_000)}:${digits((ms / 60_000) % 60)}:${digits((ms / 1000) % 60)}.${digits(ms % 1000, 3)}`;
}

/** Which time of a cue is wrong, if any. */
export function wrongTime(cue: Cue): 'start' | 'end' | undefined {
  const start = millisecondsOf(cue.start);
  if (start === undefined) return 'start';

  const end = millisecondsOf(cue.end);
  return end === undefined || end <= start ? 'end' : undefined;
}

export const hasText = (cue: Cue): boolean => textOf(cue.payload).trim() !== '';

function writeLine(line: string): string {
  if (line.trim() === '') return '&nbsp;'; // an empty line would end the caption

  const entity = (character: string): string => `&#${character.charCodeAt(0)};`;
  const escaped = line.replace(/\{(?=[^{}]*\\)/g, entity); // the origin reads {\an8} as a style, also in WebVTT
  return resemblesTimes.test(line) ? escaped.replace(/\d/, entity) : escaped;
}

function writeCue(cue: Cue): string {
  const lines = cue.payload.replace(/^\n+|\n+$/g, '').split('\n');
  return `\n${timestamp(cue.start)} --> ${timestamp(cue.end)}${cue.settings}\n${lines.map(writeLine).join('\n')}\n`;
}

/** The file of the cues that have text. */
export const write = (cues: Cue[]): string => `WEBVTT\n${cues.filter(hasText).map(writeCue).join('')}`;
