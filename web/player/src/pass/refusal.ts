import { Problem, type Refusal } from '../api/api';
import type { Parts } from '../parts';

/** Asks the edge what it offers the viewer now. Undefined if it admits them, or does not answer. */
export async function freshRefusal({ api, id }: Parts): Promise<Refusal | undefined> {
  try {
    api.closeOnUnload((await api.open(id)).events); // the player has its own request or session, which waits for the pass
    return undefined;
  } catch (e) {
    return e instanceof Problem && e.kind === 'denied' ? e.refusal : undefined;
  }
}
