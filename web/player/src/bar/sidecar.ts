// Reads a session's sidecar files, which hls.js does not load: captions and preview pictures. There is one for each
// key window, encrypted like the video.
import type { Player } from '../playback/player';

/** A file of a playlist. */
export interface SidecarFile {
  url: string;
  number: number; // also of its key window
  from: number; // seconds
  to: number;
  /** Of preview pictures: the seconds that each picture in the file stands for. */
  each: number;
}

/** Reads a playlist of ours. Its addresses become absolute. */
export function filesOf(text: string, base: string): SidecarFile[] {
  const out: SidecarFile[] = [];
  let at = 0;
  let length = 0;
  let each = 0;
  for (const line of text.split('\n')) {
    if (line.startsWith('#EXTINF:')) length = Number.parseFloat(line.slice(8));
    if (line.startsWith('#EXT-X-TILES:')) each = Number.parseFloat(/DURATION=([\d.]+)/.exec(line)?.[1] ?? '0');
    if (!line || line.startsWith('#')) continue;
    out.push({ url: new URL(line, base).href, number: out.length, from: at, to: at + length, each });
    at += length;
  }
  return out;
}

const within = 10_000; // ms

export class SidecarReader {
  constructor(private readonly player: Player) {}

  async files(path: string): Promise<SidecarFile[]> {
    const url = this.player.url(path);
    return filesOf(await (await get(url, AbortSignal.timeout(within))).text(), url);
  }

  /** Whether a file can be read without a request for its key. */
  has(p: SidecarFile): boolean {
    return this.player.keys.has(p.number);
  }

  /** Reads and decrypts a file. Requests its key, if the player does not have it yet. */
  async read(p: SidecarFile, signal: AbortSignal): Promise<ArrayBuffer> {
    const key = async (): Promise<BufferSource> => {
      const known = this.player.keys.get(p.number) ?? new Uint8Array(await (await get(this.player.url(`key/${p.number}`), signal)).arrayBuffer());
      if (!signal.aborted) this.player.keys.set(p.number, known);
      return known as Uint8Array<ArrayBuffer>;
    };
    const [sealed, raw] = await Promise.all([get(p.url, signal).then(async (r) => new Uint8Array(await r.arrayBuffer())), key()]);
    const iv = new Uint8Array(16);
    new DataView(iv.buffer).setUint32(12, p.number); // the media sequence number (RFC 8216bis, 5.2)
    return crypto.subtle.decrypt({ name: 'AES-CBC', iv }, await crypto.subtle.importKey('raw', raw, 'AES-CBC', false, ['decrypt']), sealed);
  }
}

async function get(url: string, signal: AbortSignal): Promise<Response> {
  const r = await fetch(url, { signal, credentials: 'same-origin' });
  if (!r.ok) throw new Error(`${new URL(url).pathname.split('/').slice(3).join('/')}: status ${r.status}`);
  return r;
}
