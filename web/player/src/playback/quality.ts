// Which rendition plays. The viewer's choice outlasts a cut-off, a lost connection or a new session.
import Hls, { type Level } from 'hls.js';
import { firstLimits, roundTrip } from './network/connection';
import { Fallback } from './network/fallback';
import type { Prefetched } from './prefetch';
import { isSlow, keep, savesData } from './settings';

/** The tallest rendition for viewers who save data. */
const savingHeight = 480;
/** A show starts with its source up to this round trip, in seconds. It has no step between that and 360p. */
const nearby = 0.04;
/** The connection's rate is stored after this many segments, and again after as many. A phone may end a page at any time. */
const storeEvery = 5;

const isShow = (levels: Level[]): boolean => levels.some((level) => level.uri.endsWith('/parts.m3u8'));

/** The level to start with: the one whose files are on their way, or else the best for the connection and the screen. */
function firstLevel({ levels, url }: Hls, ahead: Prefetched): number {
  const prefetched = levels.findIndex((level) => ahead.has(level.uri));
  if (prefetched >= 0) return prefetched;

  const isFast = !savesData() && !isSlow() && roundTrip(url ?? '') < nearby;
  if (isShow(levels) && isFast) return levels.length - 1;

  const { bitrate, height } = firstLimits(url ?? '');
  const fits = (level: Level): boolean =>
    level.averageBitrate <= bitrate && Math.min(level.width, level.height) <= height;
  return Math.max(0, levels.findLastIndex(fits));
}

export class Quality {
  readonly fallback = new Fallback();
  private hls: Hls | undefined;
  private height: number | undefined; // not an index, which differs between AV1 and H.264

  /** Call it when hls.js lists the levels. */
  start(hls: Hls, ahead: Prefetched): void {
    this.hls = hls;
    this.limit();
    if (this.chosen >= 0) hls.nextLevel = this.chosen;

    hls.startLevel = this.chosen >= 0 ? this.chosen : firstLevel(hls, ahead);
    // Until a segment is measured, hls.js goes by this estimate. And it may return to the start level after a pause in loading.
    hls.bandwidthEstimate = hls.levels[hls.startLevel]?.maxBitrate ?? 0;
    let segments = 0;
    hls.on(Hls.Events.FRAG_BUFFERED, (_, { frag }) => {
      if (frag.type !== 'main') return;
      hls.startLevel = frag.level;
      this.insist(hls);

      segments++;
      if (segments % storeEvery === 0) keep({ line: Math.round(hls.bandwidthEstimate) });
    });

    hls.on(Hls.Events.ERROR, (_, error) => {
      if (isShow(hls.levels) || !this.fallback.note(error, hls.levels.length)) return;
      hls.startLevel = this.fallback.level;
      this.insist(hls);
    });
  }

  /** Loads the fallback, or else the viewer's choice. hls.js drops either after an error. */
  private insist(hls: Hls): void {
    const wanted = this.fallback.level >= 0 ? this.fallback.level : this.chosen;
    if (hls.manualLevel !== wanted) hls.loadLevel = wanted;
  }

  stop(): void {
    this.fallback.end();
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
    this.fallback.end();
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
