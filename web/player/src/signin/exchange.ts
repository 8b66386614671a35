// Turns a signature into a login, also while the service is interrupted.
import { type Challenge, Problem } from '../api/api';
import { needsNewMessage, words } from '../api/errors';
import type { Parts } from '../parts';

export interface Signed {
  issued: Challenge;
  signature: string;
}

type Page = Pick<Parts, 'api' | 'store'>;

const pause = 3_000; // ms

/** Has a message signed, and signs in with it. `isLate` says that the viewer has moved on. */
export async function exchange<T extends Signed>(
  page: Page,
  sign: () => Promise<T>,
  isLate: () => boolean,
): Promise<T> {
  const attempt = async (): Promise<T> => {
    const signed = await sign();
    await verify(page, signed, isLate);
    return signed;
  };

  try {
    return await attempt();
  } catch (e) {
    // An outage began while the viewer was signing, or the browser has reached another edge during one.
    if (needsNewMessage(e) && !isLate()) return attempt();
    throw e;
  }
}

/** Repeats the request while the edge answers 503. That ends when the message expires. */
async function verify({ api, store }: Page, { issued, signature }: Signed, isLate: () => boolean): Promise<void> {
  while (!isLate()) {
    try {
      return await api.verify(issued, signature);
    } catch (e) {
      const mayPass = e instanceof Problem && e.status === 503 && !needsNewMessage(e);
      if (!mayPass || isLate() || Date.now() > Date.parse(issued.expires_at)) throw e;

      store.send({ type: 'failed', detail: words(e), retries: true });
      await new Promise((done) => setTimeout(done, Math.max(pause, e.retryAfter)));
    }
  }
}
