// Keeps a viewer at the live edge of a show, unless they have paused or gone back.
import type { LevelDetails } from 'hls.js';

/** Seconds behind the newest part: two parts at first, more at a distance, and more after each stall. */
const leastDelay = 1;
/** A player that cannot speed up loses time with each stall, so it starts with more buffer. */
const leastSteadyDelay = 2;
const mostDelay = 5;
const delayStep = 0.3;
/** The least delay has room for a round trip of this many seconds. */
const nearby = 0.03;
/** After this long without a stall, the delay shrinks by a step. */
const calm = 30_000; // ms
/** A viewer who is further behind jumps instead of catching up, and one who seeks further back stays there. */
const farBehind = 4;
/** On a slow connection, a jump takes so long that the next one would be due at once, and nothing would ever play. */
const betweenJumps = 15_000; // ms
/** A key frame that is this many seconds old should have been loaded. */
const keyOverdue = 1.4;
/** The show goes on while a player starts. For this long, it skips that time, and a stall says nothing about the line. */
const starting = 3_000; // ms
/** After the end, a stall of this length within the last seconds means that the missing parts will not come. */
const stuckAfter = 2_000; // ms
const lastSeconds = 15;
/** A browser that has this many seconds ahead and does not move for this long has hung. The time doubles with each restart. */
const enoughToPlay = 2;
const hungAfter = 4_000; // ms

type Playlist = Pick<LevelDetails, 'live' | 'm3u8' | 'edge' | 'age' | 'partTarget' | 'renditionReports' | 'partList'>;

/** How a viewer who has fallen behind catches up. Safari is reported to stall when the speed changes, so it only jumps. */
export type CatchUp = 'speed' | 'jump';

/** Whether a browser uses Apple's WebKit, as all browsers on an iPhone do. Chromium reports AppleWebKit/537. */
export const usesAppleWebKit = (userAgent: string): boolean => /AppleWebKit\/6\d\d/.test(userAgent);

export class Show {
  /** Whether the viewer wants to be at the live edge. */
  following = true;
  interrupted = false;
  private playlist: Playlist | undefined; // while the show runs
  private run = '';
  private native = false; // the browser's own player keeps the distance
  private leastDelay = leastDelay;
  private distance = 0; // the round trip beyond `nearby`
  private delay = leastDelay;
  private stalled = 0;
  private shown = 0; // when playback began
  private skipped = false;
  private jumped = -Infinity; // when playback last left its buffer
  private catching = false;
  private end = Infinity; // in seconds, once the show has ended under this viewer
  private triedKey = -1; // where playback was last restarted
  private standing = { at: -1, since: 0 }; // where playback is, and since when it could have gone on
  private hangs = 0;
  private endTimer: ReturnType<typeof setTimeout> | undefined;

  /** The element gets the event `show` after each change. If playback is stuck, `stuck` gets the position to restart at. */
  constructor(
    private readonly video: HTMLVideoElement,
    private readonly stuck: (at: number) => void,
    private readonly catchUp: CatchUp = 'speed',
  ) {
    this.setDistance(0);
    video.addEventListener('waiting', () => this.watchEnd());
    video.addEventListener('timeupdate', () => this.keepUp());
    video.addEventListener('playing', () => (this.shown ||= performance.now()));
    video.addEventListener('pause', () => this.follow(false));
    let before = 0;
    video.addEventListener('timeupdate', () => (before = video.seeking ? before : video.currentTime));
    video.addEventListener('seeking', () => {
      // hls.js also seeks, a little forwards, to get over holes.
      if (this.behind > farBehind && video.currentTime < before) this.follow(false);
    });
    video.addEventListener('waiting', () => {
      if (this.starts || video.seeking || !this.following) return;
      this.delay = Math.min(mostDelay, this.delay + delayStep + this.distance);
      this.stalled = performance.now();
    });
  }

  /** Sets the delay for a round trip, in seconds. */
  setDistance(roundTrip: number): void {
    this.distance = Math.max(0, roundTrip - nearby);
    // Each part takes a round trip after its playlist. Lost packets take several more, for which there is a limited margin.
    const margin = Math.min(16 * this.distance, 0.75);
    const least = this.catchUp === 'speed' ? leastDelay : leastSteadyDelay;
    this.leastDelay = Math.min(mostDelay, Math.max(least, leastDelay + margin) + this.distance);
    this.delay = this.leastDelay;
  }

  get running(): boolean {
    return this.playlist !== undefined;
  }

  /** Whether new media should keep arriving for a playback that has begun. */
  get expectsMedia(): boolean {
    return this.running && !this.interrupted && !!this.shown && !this.video.seeking;
  }

  /** Where a viewer at the live edge is, in seconds; null unless a show runs. */
  get edge(): number | null {
    const p = this.playlist;
    if (!p) return null;
    if (this.native) return p.edge;

    const startupTime = this.shown ? 0 : Math.min(8 * this.distance, 0.7); // the show goes on meanwhile
    return Math.max(0, p.edge + Math.min(p.age, p.partTarget) - this.delay + startupTime);
  }

  private get behind(): number {
    return (this.edge ?? 0) - this.video.currentTime;
  }

  private get starts(): boolean {
    return !this.shown || performance.now() - this.shown < starting;
  }

  /**
   * Takes a playlist. Returns true if the player must start again: the encoder has reconnected, which voids the parts
   * that it knows, or the show has gained a rendition beyond the `known` ones.
   */
  read(playlist: Playlist, known: number): boolean {
    const [, run = '', interrupted] = /# run=(\d+) interrupted=(true)?/.exec(playlist.m3u8.slice(-60)) ?? [];
    const renewed = !!run && !!this.run && run !== this.run;
    const gained = this.running && !this.playlist?.renditionReports && !!playlist.renditionReports && known === 1;
    if (this.running && !run) {
      this.pace(this.video.defaultPlaybackRate);
      this.end = this.native ? Infinity : playlist.edge;
      this.watchEnd();
    }
    this.playlist = run ? playlist : undefined;
    this.run = run;
    this.interrupted = !!interrupted;
    this.video.toggleAttribute('data-live', this.running);
    this.video.dispatchEvent(new Event('show'));
    this.watchKeyFrames(playlist);
    this.watchProgress();
    return renewed || gained;
  }

  /** Like read, while the browser plays natively and can seek up to `edge`. */
  readNative(m3u8: string, edge: number): boolean {
    this.native = true;
    return this.read({ live: true, m3u8, edge, age: 0, partTarget: 0, partList: null }, 0);
  }

  /** Forgets the playlist, because playback has stopped. */
  stop(): void {
    this.following ||= this.native; // that player always starts at the live edge
    this.native = false;
    this.playlist = undefined;
    this.run = '';
    this.end = Infinity;
    this.delay = this.leastDelay;
    this.shown = 0;
    this.skipped = this.interrupted = false;
    this.video.dispatchEvent(new Event('show'));
  }

  /** Returns to the live edge. */
  rejoin(): void {
    this.follow(true);
    if (this.behind > 1) this.video.currentTime = this.edge ?? 0;
    void this.video.play().catch(() => undefined);
  }

  /** Detects a stall at the end: if a segment's last parts are gone, hls.js does not load the whole segment instead. */
  private watchEnd(): void {
    const { video } = this;
    const at = video.currentTime;
    clearTimeout(this.endTimer);
    if (at < this.end - lastSeconds) return;
    this.endTimer = setTimeout(() => {
      const stalled = !video.paused && !video.ended && Math.abs(video.currentTime - at) < 0.25;
      if (stalled && this.end < Infinity) this.stuck(video.currentTime);
    }, stuckAfter);
  }

  /**
   * Detects a stall between rare key frames. Browsers drop pictures until they get one, so hls.js waits for ever if it
   * starts, or changes the rendition, in a segment that has none.
   */
  private watchKeyFrames({ partList, edge }: Playlist): void {
    const { buffered, readyState } = this.video;
    const keysAreRare = partList?.some((part) => part.index === 0 && !part.independent);
    const key = partList?.findLast((part) => part.independent && edge - part.start > keyOverdue)?.start;
    if (!keysAreRare || key === undefined || key < this.triedKey + keyOverdue || !this.following) return;
    const loaded = buffered.length > 0 && buffered.end(buffered.length - 1) > key;
    if (loaded || readyState >= HTMLMediaElement.HAVE_FUTURE_DATA) return;
    this.triedKey = key;
    this.restartSoon(key + 0.05);
  }

  /** Detects a browser that has the media and does not play it. WebKit may never finish its first seek on a busy device. */
  private watchProgress(): void {
    const { buffered, currentTime, paused } = this.video;
    const now = performance.now();
    const hasMedia = buffered.length > 0 && buffered.end(buffered.length - 1) > currentTime + enoughToPlay;
    const couldPlay = this.running && !this.native && !paused && hasMedia;
    if (!couldPlay || currentTime !== this.standing.at) {
      this.standing = { at: currentTime, since: now };
      return;
    }
    if (now - this.standing.since < hungAfter * 2 ** this.hangs) return;
    this.hangs++;
    this.restartSoon(this.following ? (this.edge ?? 0) : currentTime);
  }

  /** Restarts playback once hls.js has finished with the playlist. */
  private restartSoon(at: number): void {
    const run = this.run;
    setTimeout(() => this.run === run && this.stuck(at));
  }

  private follow(following: boolean): void {
    if (!this.running || !this.shown || following === this.following) return;
    this.following = following;
    if (!following) this.pace(this.video.defaultPlaybackRate);
    this.video.dispatchEvent(new Event('show'));
  }

  private keepUp(): void {
    const { video, behind } = this;
    if (!this.running || !this.shown || video.paused || video.seeking) return;
    if (behind < 0.5) this.follow(true);
    if (!this.following || this.native) return;
    if (performance.now() - this.stalled > calm) {
      this.delay = Math.max(this.leastDelay, this.delay - delayStep);
      this.stalled = performance.now();
    }
    const { buffered } = video;
    const edge = video.currentTime + behind;
    const needed = this.distance > 0 ? this.delay / 2 : 0.3;
    const loaded = buffered.length > 0 && buffered.end(buffered.length - 1) > edge + needed;
    const startedLate = this.starts && !this.skipped && behind > 0.4 && loaded;
    const mayJump = loaded || performance.now() - this.jumped > betweenJumps;
    if (startedLate || (behind > farBehind && mayJump)) {
      this.skipped = true;
      if (!loaded) this.jumped = performance.now();
      video.currentTime = edge;
      return;
    }
    this.pace(this.catchUp === 'speed' ? this.speedAt(behind) : 1);
  }

  /** The speed that brings a viewer to the delay who is so many seconds behind it. */
  private speedAt(behind: number): number {
    // At a distance, playlists arrive irregularly, and the speed must not follow each of them.
    const tolerance = this.distance > 0 ? 0.3 : 0.12;
    this.catching = behind > (this.catching ? 0.02 : tolerance);
    if (this.catching) return behind > 0.7 ? 1.25 : 1.08;

    const lacksBuffer = this.distance > 0 && !this.interrupted && behind < -tolerance;
    return lacksBuffer ? 0.93 : 1;
  }

  private pace(rate: number): void {
    if (this.video.playbackRate !== rate) this.video.playbackRate = rate;
  }
}
