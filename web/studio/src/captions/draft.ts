// The captions in the editor. They live only in memory until they are saved.
import { useMemo, useState } from 'preact/hooks';
import { replaceMatches } from './cuetext';
import { type Cue, write } from './webvtt';

export interface Draft {
  cues: Cue[];
  /** Whether saving would change the track. */
  isChanged: boolean;
  update: (cue: Cue) => void;
  remove: (cue: Cue) => void;
  replaceAll: (pattern: RegExp, replacement: string) => void;
  /** The cues before the last change, if that was `remove` or `replaceAll`. Fields have the browser's own undo. */
  before: Cue[] | undefined;
  /** Returns to `before`. */
  undo: () => void;
}

export function useDraft(stored: Cue[]): Draft {
  const [{ cues, before }, set] = useState<{ cues: Cue[]; before?: Cue[] }>({ cues: stored });

  // Only the cues that were touched are compared, so that typing in a long track stays fast.
  const isChanged = useMemo(() => {
    if (cues.length !== stored.length) return true;
    return cues.some((cue, i) => cue !== stored[i] && write([cue]) !== write(stored.slice(i, i + 1)));
  }, [cues, stored]);

  const replaceAll = (pattern: RegExp, replacement: string): void => {
    const replaced = cues.map((cue) => {
      const payload = replaceMatches(cue.payload, pattern, replacement);
      return payload === cue.payload ? cue : { ...cue, payload };
    });
    set({ cues: replaced, before: cues });
  };

  return {
    cues,
    isChanged,
    update: (cue) => set((now) => ({ cues: now.cues.map((c) => (c.number === cue.number ? cue : c)) })),
    remove: (cue) => set({ cues: cues.filter((c) => c.number !== cue.number), before: cues }),
    replaceAll,
    before,
    undo: () => set({ cues: before ?? cues }),
  };
}
