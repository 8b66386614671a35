// What the parts of a course's page share.
import type { Changes } from '../saving/changes';
import type { Series, Video } from '../types';
import type { Editing } from './edits';
import type { Choice, Market } from './plans';
import type { Course } from './records';

export interface Editor extends Course, Editing {
  market: Market;
  choices: Choice[];
  changes: Changes;
  /** Returns the id of the series, which a new course gets with its first change. */
  ensureSeries: () => Promise<string>;
  /** Changes the series. */
  save: (what: Partial<Series>, seen: object | undefined) => Promise<Series>;
  reload: () => Promise<void>;
}

export const isFree = (lesson: Video, { edits }: Editing): boolean =>
  !!lesson.free || !!edits.free?.includes(lesson.id);
