// Files that are requested before hls.js asks for them: the first ones of a video, which arrive with the session or are
// requested before the player has loaded, and the next parts of a show. Each file is handed out once. If a file is
// missing, late or failed, the player requests it as usual.
import { anySignal } from '../browser/standins';

/** Limits for the response headers and for the whole response, in ms. */
const beginWithin = 4_000;
const endWithin = 30_000;

/** When a file was requested and received, by performance.now(). */
export interface Times {
  begun: number;
  answered: number;
  done: number;
}

export interface Fetched extends Times {
  bytes: ArrayBuffer;
}

/** A clock for downloads that share a connection: with three of them, it runs at a third of the speed. */
class SharedTime {
  private downloads = 0;
  private elapsed = 0;
  private at = 0;

  /** Notes that a download begins (1) or ends (-1), and returns the time in ms. */
  change(by: 1 | -1): number {
    const now = performance.now();
    this.elapsed += (now - this.at) / Math.max(1, this.downloads);
    this.at = now;
    this.downloads += by;
    return this.elapsed;
  }
}

/** So many URLs are remembered, so that none is requested ahead after hls.js has asked for it. */
const maxAsked = 64;

export class Prefetched {
  /** Maps each URL to the edge in use. */
  route = (url: string): string => url;
  /** Files are handed out only once this has resolved. */
  notBefore: Promise<void> | undefined;
  private readonly files = new Map<string, Promise<Fetched>>();
  private readonly running = new Map<string, AbortController>();
  private readonly time = new SharedTime();
  private asked: string[] = [];

  /** Requests the paths, which are relative to `hls`. */
  constructor(
    hls: string,
    paths: readonly string[],
    private readonly get: typeof fetch = (...args) => fetch(...args),
  ) {
    if (!hls) return;
    for (const path of paths) this.add(new URL(path, hls).href);
  }

  /** Requests a file, unless that was done lately. */
  add(url: string): void {
    if (this.has(url) || this.asked.includes(bare(url))) return;
    const file = this.fetch(url);
    file.catch(() => undefined); // reported to the caller of take()
    this.files.set(bare(url), file);
  }

  has(url: string): boolean {
    return this.files.has(bare(url));
  }

  /** Adds files that have arrived already, in base64, by their path relative to `hls`. */
  put(hls: string, files: Record<string, string>, times: Times): void {
    for (const [path, text] of Object.entries(files)) {
      const bytes = Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
      this.files.set(bare(new URL(path, hls).href), Promise.resolve({ bytes: bytes.buffer, ...times }));
    }
  }

  /** Whether a file is left. */
  get any(): boolean {
    return this.files.size > 0;
  }

  /** The file at url, unless it was never requested or is already taken. */
  take(url: string): Promise<Fetched> | undefined {
    const file = this.files.get(bare(url));
    this.files.delete(bare(url));
    this.asked = [...this.asked, bare(url)].slice(-maxAsked);
    return file && this.notBefore ? this.notBefore.then(() => file) : file;
  }

  /** Drops a file, unless it is taken. */
  cancel(url: string): void {
    if (this.files.delete(bare(url))) this.abort(url);
  }

  /** Ends the request for a file, even if it is taken. */
  abort(url: string): void {
    this.running.get(bare(url))?.abort();
  }

  /** Aborts open requests and drops all files. */
  drop(): void {
    for (const request of this.running.values()) request.abort();
    this.files.clear();
  }

  private async fetch(url: string): Promise<Fetched> {
    const stop = new AbortController();
    this.running.set(bare(url), stop);
    const timer = setTimeout(() => stop.abort(), beginWithin);
    const begun = performance.now();
    try {
      // Segments are large and must not delay the player's script.
      const priority = url.endsWith('.m4s') && !url.includes('/part-') ? 'low' : 'auto';
      const signal = anySignal([stop.signal, AbortSignal.timeout(endWithin)]);
      const resp = await this.get(withoutOtherEdges(this.route(url)), { priority, credentials: 'same-origin', signal });
      clearTimeout(timer);
      if (!resp.ok) throw new Error(`${url}: status ${resp.status}`);
      const answered = performance.now();
      const { bytes, took } = await this.read(resp);
      return { bytes, begun, answered, done: answered + took };
    } finally {
      clearTimeout(timer);
      this.running.delete(bare(url));
    }
  }

  /** Reads a body, and says how many ms it would have taken alone. */
  private async read(resp: Response): Promise<{ bytes: ArrayBuffer; took: number }> {
    const from = this.time.change(1);
    let to = from;
    const bytes = await resp.arrayBuffer().finally(() => (to = this.time.change(-1)));
    return { bytes, took: to - from };
  }
}

/** The URL of the master playlist without other edges: the page fails over by itself. */
export const withoutOtherEdges = (url: string): string => url.replace(/\/(master|av1)\.m3u8$/, '$&?alone');

/** The URL without its query, to which CMCD data is added. */
function bare(url: string): string {
  return url.replace(/[?#].*$/, '');
}
