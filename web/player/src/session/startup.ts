// Requests that speed up the start. An inline script sends them while the player's script is
// still loading: first the session with its first files, then, after the first frame, the facts
// that the page's text needs.
import { withViewersAudio } from '../playback/audio';
import { triesAV1 } from '../playback/av1';
import { firstLimits } from '../playback/network/connection';
import { Prefetched } from '../playback/prefetch';
import { FirstFrame } from '../playback/reports/firstframe';
import { type Opened, request } from '../api/api';
import { stoppedAt } from '../playback/seen';

/** The facts are requested at the latest this long after the navigation: text is shown at 1 s. */
const factsWithin = 800; // ms

/** The video ID in the page's path. A path that is not valid UTF-8 is kept as it is; the edge answers 404. */
export function videoIdOf(path: string): string {
  const id = path.split('/').filter(Boolean).at(-1) ?? '';
  try {
    return decodeURIComponent(id);
  } catch {
    return id;
  }
}

/** Responses that are on their way. Each is read once. */
export interface Startup {
  /** A session, opened with the login cookie. */
  session: Promise<Response>;
  /** Its first files: included in the response or requested right after it. */
  ahead: Promise<Prefetched>;
  /** When the viewer began to wait, by performance.now(). */
  since: number;
  firstFrame: FirstFrame;
}

/** The startup of a page of ours. */
export interface PageStartup extends Startup {
  video: Promise<Response>;
  demo: Promise<Response>;
  /** Where the link says to start, in seconds. */
  start: number | undefined;
  /** Sends the requests for video and demo. */
  facts: () => void;
}

declare global {
  interface Window {
    early?: PageStartup;
  }
}

/** Opens a session, with the files that a player needs first at `at` seconds. `url` opens sessions of the video. */
export function openEarly(video: string, url: string, headers: Record<string, string> = {}, at = stoppedAt(video), since = performance.now()): Startup {
  const { bitrate, height } = firstLimits(url);
  const query = `start=files${at ? `&at=${at}` : ''}${triesAV1() ? '&codec=av1' : ''}&max_bitrate=${bitrate}&max_height=${height}`;
  const session = request('POST', `${url}${url.includes('?') ? '&' : '?'}${query}`, headers);
  const firstFrame = new FirstFrame(since);
  const ahead = follow(session, firstFrame);
  for (const p of [session, ahead]) p.catch(() => undefined); // reported where it is awaited
  return { session, ahead, since, firstFrame };
}

export function begin(start?: number): PageStartup {
  const video = videoIdOf(location.pathname);
  const id = encodeURIComponent(video);
  let facts = (): void => undefined;
  const due = new Promise<void>((done) => (facts = done));
  setTimeout(facts, Math.max(0, factsWithin - performance.now()));
  const opening = openEarly(video, `/v1/videos/${id}/sessions?details=quick`, {}, start, 0);
  opening.ahead.then((a) => a.any || facts(), facts); // without files there will be no picture to wait for
  const after = (path: string): Promise<Response> => due.then(() => request('GET', path));
  const early = { video: after(`/v1/videos/${id}`), demo: after('/demo/config.json') };
  for (const p of Object.values(early)) p.catch(() => undefined); // reported where it is awaited
  return { ...opening, start, ...early, facts };
}

async function follow(session: Promise<Response>, firstFrame: FirstFrame): Promise<Prefetched> {
  const begun = performance.now();
  const resp = await session;
  const answered = performance.now();
  if (!resp.ok) return new Prefetched('', []);
  const { state, hls, start, files } = (await resp.clone().json()) as Opened;
  if (state === 'active') firstFrame.admit(hls);
  const paths = withViewersAudio(start ?? [], atob(files?.['master.m3u8'] ?? files?.['av1.m3u8'] ?? ''));
  const ahead = new Prefetched(state === 'active' ? hls : '', paths);
  ahead.put(hls, files ?? {}, { begun, answered, done: performance.now() });
  return ahead;
}
