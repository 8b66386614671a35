import { Problem, type Refusal } from '../api/api';
import type { Parts } from '../parts';

/** Asks the edge what it offers the viewer now. Undefined if it admits them. */
export async function askRefusal({ api, id }: Parts): Promise<Refusal | undefined> {
  try {
    api.closeOnUnload((await api.open(id)).events); // the player has its own request or session, which waits for the pass
    return undefined;
  } catch (e) {
    if (e instanceof Problem && e.kind === 'denied') return e.refusal ?? {};
    throw e;
  }
}

/** Also undefined if the edge does not answer. */
export const freshRefusal = (p: Parts): Promise<Refusal | undefined> => askRefusal(p).catch(() => undefined);
