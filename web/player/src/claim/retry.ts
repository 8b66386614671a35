// The first request of a page waits out an outage. Reloading could end on the browser's error page.
import { isTemporary } from '../api/errors';
import { t } from '../lang';
import { note, show } from './view';

const pause = 5_000; // ms
const maxAttempts = 720;

export async function whenAvailable<T>(read: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await read();
    } catch (e) {
      if (!isTemporary(e) || attempt === maxAttempts) throw e;
    }

    if (attempt === 1) show('turn', t('Temporarily unavailable'), note(t('This page tries again by itself.')));
    await new Promise((done) => setTimeout(done, pause * (0.5 + Math.random())));
  }
}
