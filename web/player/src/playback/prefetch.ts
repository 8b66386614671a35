// The first files that a player needs. They arrive with the session, or are all requested at
// once before the player has loaded. Each file is handed out once. If a file is missing, late
// or failed, the player requests it as usual.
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

export class Prefetched {
  private readonly files = new Map<string, Promise<Fetched>>();
  private readonly stop = new AbortController();

  /** Requests the paths, which are relative to `hls`. */
  constructor(
    hls: string,
    paths: readonly string[],
    private readonly get: typeof fetch = (...args) => fetch(...args),
  ) {
    if (!hls) return;
    for (const path of paths) {
      const url = new URL(path, hls).href;
      const file = this.fetch(url);
      file.catch(() => undefined); // reported to the caller of take()
      this.files.set(bare(url), file);
    }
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
    return file;
  }

  /** Aborts open requests and drops all files. */
  drop(): void {
    this.stop.abort();
    this.files.clear();
  }

  private async fetch(url: string): Promise<Fetched> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), beginWithin);
    const begun = performance.now();
    try {
      // Segments are large and must not delay the player's script.
      const priority = url.endsWith('.m4s') ? 'low' : 'auto';
      const signal = anySignal([this.stop.signal, late.signal, AbortSignal.timeout(endWithin)]);
      const resp = await this.get(withoutOtherEdges(url), { priority, credentials: 'same-origin', signal });
      clearTimeout(timer);
      if (!resp.ok) throw new Error(`${url}: status ${resp.status}`);
      const answered = performance.now();
      const bytes = await resp.arrayBuffer();
      return { bytes, begun, answered, done: performance.now() };
    } finally {
      clearTimeout(timer);
    }
  }
}

/** The URL of the master playlist without other edges: the page fails over by itself. */
export const withoutOtherEdges = (url: string): string => url.replace(/\/(master|av1)\.m3u8$/, '$&?alone');

/** The URL without its query, to which CMCD data is added. */
function bare(url: string): string {
  return url.replace(/[?#].*$/, '');
}
