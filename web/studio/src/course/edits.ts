// What a creator has chosen for a course and not yet published. The browser keeps it, because no record can: a price
// is on sale as soon as it exists, and only a series with a gate has free episodes.
import { useRef, useState } from 'preact/hooks';
import type { Options } from './selling';

/** Only what she has changed, so that an older tab does not undo the work of a newer one. */
export interface Edits {
  /** By the key of the plan. */
  plans?: Record<string, { isOn?: boolean; amount?: string }>;
  options?: Options;
  currency?: string;
  /** Ids of lessons, while the series has no gate. */
  free?: string[];
  isOnHomePage?: boolean;
  keepsDrafts?: boolean;
}

/** A value in the browser's storage. If that is blocked, nothing is kept. */
export function stored<T>(storage: () => Storage, key: string): { get(): T | undefined; set(value?: T): void } {
  return {
    get() {
      try {
        return JSON.parse(storage().getItem(key) ?? 'null') ?? undefined;
      } catch {
        return undefined;
      }
    },
    set(value) {
      try {
        if (value === undefined) storage().removeItem(key);
        else storage().setItem(key, JSON.stringify(value));
      } catch {
        // The page goes on with what it has in memory.
      }
    },
  };
}

export const editsOf = (course: string): ReturnType<typeof stored<Edits>> =>
  stored<Edits>(() => localStorage, `streamgate-course-${course}`);

export interface Editing {
  edits: Edits;
  edit: (more: Edits) => void;
  clear: () => void;
}

export function useEdits(course: string): Editing {
  const [, draw] = useState({});
  const latest = useRef<{ course: string; edits: Edits }>({ course: '', edits: {} });
  if (latest.current.course !== course) {
    // A new course has got its series, which has taken over the stored edits.
    latest.current = { course, edits: editsOf(course).get() ?? latest.current.edits };
  }

  const set = (next?: Edits): void => {
    latest.current.edits = next ?? {};
    editsOf(latest.current.course).set(next);
    draw({});
  };
  return { edits: latest.current.edits, edit: (more) => set({ ...latest.current.edits, ...more }), clear: () => set() };
}
