// Creates the series of a new course, once. The tab remembers a request whose answer it has not seen.
import { Problem } from '../api';
import type { Series } from '../types';
import { editsOf, stored } from './edits';
import { createOnce } from './selling';

/** Stands for the id in the address of a course that has no series yet. */
export const newCourse = 'new';

interface Request {
  key: string;
  title: string;
}

const remembered = stored<Request>(() => sessionStorage, 'streamgate-new-course');
const answeredKeys = new Set<string>();

// Reloading saves the title once more. That answer can arrive after the browser has taken the address to load, so the
// request must be remembered for the next page.
let mayBeReloading = false;
addEventListener('beforeunload', () => {
  mayBeReloading = true;
});

function unanswered(): Request | undefined {
  const request = remembered.get();
  return request && !answeredKeys.has(request.key) ? request : undefined;
}

export const hasUnansweredRequest = (): boolean => unanswered() !== undefined;

/** If an earlier request is repeated, the series has that request's title. */
export async function createSeries(title: string): Promise<Series> {
  const request = unanswered() ?? { key: crypto.getRandomValues(new Uint32Array(4)).join('-'), title };
  remembered.set(request);

  const series = await createOnce<Series>('/v1/series', { title: request.title }, request.key).catch((e: unknown) => {
    const isRefused = e instanceof Problem && e.status < 500 && e.status !== 409;
    if (isRefused) remembered.set();
    throw e;
  });

  const edits = editsOf(newCourse).get();
  if (edits) editsOf(series.id).set(edits);
  editsOf(newCourse).set();
  answeredKeys.add(request.key);
  if (!mayBeReloading) remembered.set();
  mayBeReloading = false;
  return series;
}
