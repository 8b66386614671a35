// After a failed request, hls.js waits until the browser says that it is online. Some never do, and still reach the
// edge: for example, one that runs beside the demo on a machine without a network.
import Hls from 'hls.js';
import type { Resume } from './network/resume';

const retryAfter = 2_000; // ms

export function retryWhileOffline(hls: Hls, resume: Resume): void {
  let timer: ReturnType<typeof setTimeout> | undefined;

  const retry = (): void => {
    if (navigator.onLine) return; // hls.js has gone on by itself
    resume.now();
  };

  hls.on(Hls.Events.ERROR, (_, { fatal, response }) => {
    if (fatal || response?.code !== 0 || navigator.onLine) return;
    clearTimeout(timer);
    timer = setTimeout(retry, retryAfter);
  });
  hls.on(Hls.Events.DESTROYING, () => clearTimeout(timer));
}
