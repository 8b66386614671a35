// Which rendition plays. The viewer's choice outlasts a cut-off, a lost connection or a new session.
import type Hls from 'hls.js';
import { savesData } from './settings';

/** The tallest rendition for viewers who save data. */
const savingHeight = 480;

export class Quality {
  private hls: Hls | undefined;
  private height: number | undefined; // not an index, which differs between AV1 and H.264

  /** Call it when hls.js lists the levels. */
  start(hls: Hls): void {
    this.hls = hls;
    this.limit();
    if (this.chosen >= 0) hls.nextLevel = this.chosen;
  }

  stop(): void {
    this.hls = undefined;
  }

  /** The selected level; -1 for automatic. */
  get chosen(): number {
    return this.hls?.levels.findIndex((l) => l.height === this.height) ?? -1;
  }

  /** The available heights, highest first, with their hls.js index. */
  levels(): { index: number; height: number }[] {
    const all = this.hls?.levels ?? [];
    return all.map((l, index) => ({ index, height: l.height })).sort((a, b) => b.height - a.height);
  }

  /** Selects a level; -1 for automatic. */
  choose(index: number): void {
    if (!this.hls) return;
    this.height = this.hls.levels[index]?.height;
    this.hls.nextLevel = index;
  }

  /** Limits the rendition for viewers who save data, as long as it is chosen automatically. */
  limit(): void {
    const { hls } = this;
    if (!hls) return;
    const small = hls.levels.filter((l) => l.height <= savingHeight);
    hls.autoLevelCapping = savesData() ? Math.max(0, small.length - 1) : -1; // levels are in the order of their bit rate
  }

  /** The rendition on screen. */
  shown(): string {
    const level = this.hls?.levels[this.hls.currentLevel];
    return level ? `${level.height}p` : '';
  }
}
