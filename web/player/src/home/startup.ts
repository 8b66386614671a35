// The inline script of the home page: it asks for everything that the page shows while the page's
// script is still loading. vite.config.ts inserts it.
import { request } from '../api/api';

/** How many videos a page of the list has. */
export const pageSize = 200;

/** Responses that are on their way. Each is read once. */
export interface HomeStartup {
  list: Promise<Response>;
  /** What the viewer's wallet opens. */
  opened: Promise<Response>;
  library: Promise<Response>;
  demo: Promise<Response>;
}

declare global {
  interface Window {
    asked?: HomeStartup;
  }
}

export function askEarly(): HomeStartup {
  const asked = {
    list: request('GET', `/v1/videos?page_size=${pageSize}`),
    opened: request('GET', '/v1/videos:opened'),
    library: request('GET', '/v1/library?details=quick'),
    demo: request('GET', '/demo/config.json'),
  };
  for (const p of Object.values(asked)) p.catch(() => undefined); // reported where it is awaited
  return asked;
}
