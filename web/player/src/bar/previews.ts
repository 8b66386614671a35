// Preview pictures for seeking. A picture of what was watched appears at once. For any other moment the key is requested only
// if the pointer rests there, because the edge limits how many keys a viewer gets ahead of playback.
import type { Sprites } from '../api/api';
import { anySignal } from '../browser/standins';
import type { SidecarReader, SidecarFile } from './sidecar';

const restsFor = 250; // ms
/** How long to wait for a key. The edge may hold it until it is due; giving up costs nothing. */
const patience = 4_000; // ms
const maxKept = 200; // pictures, each of some 300 KB in memory

export class Previews {
  private files: Promise<SidecarFile[]> | undefined;
  private readonly kept = new Map<number, ImageBitmap>();
  private wanted = -1; // number of the file
  private stop = new AbortController();

  constructor(
    private readonly sidecars: SidecarReader,
    private readonly sprites: Sprites,
    private readonly canvas: HTMLCanvasElement,
  ) {
    canvas.width = sprites.width;
    canvas.height = sprites.height;
    canvas.hidden = true;
  }

  /** Shows the picture of a moment as soon as it is there. */
  async show(time: number): Promise<void> {
    this.files ??= this.sidecars.files(this.sprites.playlist);
    const files = await this.files.catch(() => (this.files = undefined));
    const file = files?.find((p) => time < p.to) ?? files?.at(-1);
    if (!file) return;
    const known = this.kept.get(file.number);
    if (known) {
      this.leave();
      this.draw(known, file, time);
      return;
    }
    if (file.number === this.wanted) return;
    this.leave();
    this.canvas.hidden = true;
    this.wanted = file.number;
    const { signal } = this.stop;
    if (!this.sidecars.has(file)) await new Promise((done) => setTimeout(done, restsFor));
    if (signal.aborted) return;
    try {
      const jpeg = await this.sidecars.read(file, anySignal([signal, AbortSignal.timeout(patience)]));
      const picture = await createImageBitmap(new Blob([jpeg], { type: 'image/jpeg' }));
      if (signal.aborted) return;
      this.keep(file.number, picture);
      this.draw(picture, file, time);
    } catch {
      // no key yet, or no network: the time is shown without a picture
    } finally {
      if (this.wanted === file.number) this.wanted = -1;
    }
  }

  /** The pointer has moved on: gives up what it waits for. */
  leave(): void {
    this.stop.abort();
    this.stop = new AbortController();
    this.wanted = -1;
  }

  /** Forgets all pictures, because the viewer may no longer watch. */
  forget(): void {
    this.leave();
    this.files = undefined;
    for (const picture of this.kept.values()) picture.close();
    this.kept.clear();
    this.canvas.getContext('2d')?.clearRect(0, 0, this.canvas.width, this.canvas.height);
    this.canvas.hidden = true;
  }

  private keep(number: number, picture: ImageBitmap): void {
    this.kept.set(number, picture);
    const [oldest] = this.kept.keys();
    if (this.kept.size > maxKept && oldest !== undefined) {
      this.kept.get(oldest)?.close();
      this.kept.delete(oldest);
    }
  }

  private draw(picture: ImageBitmap, { from, each }: SidecarFile, time: number): void {
    const { width, height } = this.sprites;
    const last = Math.round(picture.width / width) - 1;
    const tile = Math.min(last, Math.max(0, Math.floor((time - from) / (each || 1))));
    this.canvas.getContext('2d')?.drawImage(picture, tile * width, 0, width, height, 0, 0, width, height);
    this.canvas.hidden = false;
  }
}
