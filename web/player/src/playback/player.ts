// Plays a session in one video element, with hls.js or else natively. stop() removes the picture at once.
import Hls, { type ErrorData, type FragmentLoaderContext, type LoaderContext } from 'hls.js';
import { Prefetched } from './prefetch';
import { attach } from './attach';
import { AirPlay } from './airplay';
import { Attempts } from './attempts';
import { AudioTracks } from './audio';
import { Autoplay } from './autoplay';
import { avoidAV1, decodesWell, triesAV1 } from './av1';
import { atEdge, isAtCdn } from './cdn';
import { cutOff, cmcdOf, PlaybackReports, withCmcd } from './cmcd';
import { Growing } from './growing';
import { Requests } from './loader';
import { NativePlayback } from './native';
import { BufferLength } from './network/bufferlength';
import { roundTrip } from './network/connection';
import { createHls } from './network/create';
import { requestPartsAhead } from './network/partsahead';
import { Resume } from './network/resume';
import { windowOf } from './network/seeks';
import { retryWhileOffline } from './offline';
import { Position } from './position';
import { Quality } from './quality';
import { Outbox, target } from './reports/outbox';
import { PlayTime } from './reports/playtime';
import { usesAppleWebKit, Show } from './show';
import { TrackChange } from './tracks';

/** Less urgent work waits at most this long for the first frame, which a hidden tab may never draw. */
const pictureWithin = 10_000; // ms

export interface PlaybackErrors {
  /** The edge refused a request: check the session's state. */
  refused(status: number): void;
  /** Playback failed for another reason. */
  broken(what: string): void;
}

export class Player {
  private hls: Hls | undefined;
  private requests = new Requests();
  private reports: PlaybackReports | undefined;
  private resume: Resume | undefined;
  private route: (url: string) => string = (url) => url;
  /** Set once a segment from the CDN has failed. From then on, segments come from the edge. */
  private cdnFailed = false;
  private master = '';
  /** Whether AV1 plays now, and whether it has failed on this page. */
  private av1 = false;
  private av1Failed = false;
  /** The content keys that playback has needed so far, by key window. */
  readonly keys = new Map<number, Uint8Array>();
  readonly audio = new AudioTracks();
  readonly quality = new Quality();
  readonly show: Show;
  readonly autoplay: Autoplay;
  readonly position: Position;
  readonly buffer: BufferLength;
  private readonly growing: Growing;
  private readonly outbox = new Outbox(() => this.route(target(this.master)));
  private readonly playTime: PlayTime;
  private readonly tracks: TrackChange;
  private readonly nativePlayback: NativePlayback;
  private readonly airPlay: AirPlay;
  private readonly inWebKit = usesAppleWebKit(navigator.userAgent);
  private readonly recoveries = new Attempts();

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly trouble: PlaybackErrors,
  ) {
    this.growing = new Growing(video);
    this.buffer = new BufferLength(video);
    this.playTime = new PlayTime(video, this.outbox);
    video.addEventListener('error', () => this.av1 && this.leaveAV1('device'));
    this.show = new Show(video, (at) => this.restartAt(at), this.inWebKit ? 'jump' : 'speed');
    // A show has a second of buffer, so a stall is the first sign of an edge that has died without closing its connections.
    video.addEventListener('waiting', () => this.show.expectsMedia && trouble.refused(0));
    this.tracks = new TrackChange(video, (at) => this.restartAt(at));
    this.autoplay = new Autoplay(video);
    video.addEventListener('error', () => this.autoplay.muteIfNoDevice() && this.restart());
    this.position = new Position(video);
    this.airPlay = new AirPlay(video, () => this.native && Hls.isSupported() && this.restart());
    this.nativePlayback = new NativePlayback(video, this.show, {
      url: (path) => this.url(path),
      restart: () => this.restart(),
      doubt: () => trouble.refused(0),
      broken: (what) => this.fail(what),
    });
  }

  get playing(): boolean {
    return this.hls !== undefined || this.native;
  }

  /** Whether the browser plays HLS itself, and shows captions itself. */
  get native(): boolean {
    return this.nativePlayback.active;
  }

  /** The address of a file of the session at the edge in use. */
  url(path: string): string {
    return this.route(new URL(path, this.master).href);
  }

  /** The length of the video, of which only the beginning may be ready. The element corrects its duration by a few frames as it loads. */
  get length(): number {
    const { duration } = this.video; // Safari says Infinity
    if (duration === Infinity && this.hls?.latestLevelDetails) return this.hls.latestLevelDetails.edge;
    const { whole } = this.growing;
    const otherFile = Number.isFinite(duration) && Math.abs(duration - whole) > 2;
    return otherFile ? duration : whole || duration;
  }

  /** Whether the viewer waits for a part that is not ready yet. Playback goes on there. */
  get waits(): boolean {
    return this.ready !== undefined && this.video.currentTime > this.ready - 0.5;
  }

  /** While the rest of the video is being prepared: how many seconds are ready. */
  get ready(): number | undefined {
    return this.growing.ready;
  }

  /** Whether playback could go on from the buffer. */
  get hasMedia(): boolean {
    return this.video.readyState >= HTMLMediaElement.HAVE_FUTURE_DATA;
  }

  /** Says how long the video is, before its rest is ready. */
  lasts(seconds: number): void {
    this.growing.lasts(seconds);
  }

  /** Says that the video is a show. It does not wait for its viewers, so it may start without sound. */
  expectShow(): void {
    this.nativePlayback.isShow = true;
    this.autoplay.allowMuted();
  }

  /**
   * Starts where playback last stopped. `route` maps each URL to the edge in use, `ahead` holds
   * prefetched files, and `av1` is the playlist to prefer on devices that decode it.
   */
  start(url: string, route: (url: string) => string, ahead?: Prefetched, av1?: string): void {
    this.interrupt();
    this.route = route;
    this.master = url;
    this.outbox.retry();
    if (Hls.isSupported() && !this.airPlay.active) {
      this.startHls(url, ahead ?? new Prefetched('', []), av1);
      return;
    }
    this.video.src = route(url); // the ticket in the path is all that Safari needs
    this.watchNative();
  }

  private watchNative(): void {
    this.reports = new PlaybackReports(this.video, this.outbox, this.picture());
    this.nativePlayback.watch(this.position.start);
    void this.autoplay.resume();
  }

  private startHls(url: string, ahead: Prefetched, av1?: string): void {
    const tell = (c: LoaderContext): void => {
      if (!this.hls || !('frag' in c) || 'keyInfo' in c) return;
      if (this.cdnFailed) c.url = atEdge(c.url, this.master);
      // A query could make the CDN miss its cache.
      if (isAtCdn(c.url)) this.reports?.stillWatching();
      else c.url = withCmcd(c.url, cmcdOf(this.hls, (c as FragmentLoaderContext).frag));
    };
    ahead.route = this.route;
    this.requests = new Requests(ahead, tell, (c, response) => this.tracks.admits(c, response));
    const hls = createHls(this.video, this.requests, this.route, this.position.start);
    this.hls = hls;
    this.resume = new Resume(hls);
    retryWhileOffline(hls, this.resume);

    // It is null for a growing video, so that hls.js does not move its viewers to the end of what is ready.
    Object.defineProperty(hls, 'liveSyncPosition', { get: () => this.show.edge });
    hls.on(Hls.Events.LEVEL_UPDATED, (_, { details }) => {
      if (this.show.read(details, hls.levels.length)) this.restart();
      this.nativePlayback.isShow = this.show.running;
      // WebKit ends a video that reaches its duration, as a show does when it stalls.
      hls.config.liveDurationInfinity = this.inWebKit && this.show.running;
    });

    this.reports = new PlaybackReports(this.video, this.outbox, this.picture());
    hls.on(Hls.Events.ERROR, (_, data) => this.error(data));
    hls.on(Hls.Events.FRAG_LOADING, (_, { frag }) => this.tracks.loads(frag));
    hls.on(Hls.Events.FRAG_LOADED, () => this.airPlay.offer(this.route(url))); // the edge or the ticket may have changed
    hls.on(Hls.Events.LEVEL_LOADED, (_, { details }) => {
      if (!details.live && this.position.start >= details.edge) {
        this.position.resumeAt(0); // the link is wrong, or the file was replaced by a shorter one
        hls.startLoad(0);
      }
    });
    this.growing.start(hls);
    this.buffer.start(hls);

    hls.on(Hls.Events.AUDIO_TRACKS_UPDATED, () => this.audio.start(hls));
    hls.on(Hls.Events.KEY_LOADED, (_, { frag: { decryptdata: d } }) => {
      const window = windowOf(d?.uri);
      if (d?.key && window >= 0) this.keys.set(window, new Uint8Array(d.key));
    });
    hls.on(Hls.Events.MANIFEST_PARSED, () => {
      this.quality.start(hls, ahead);
      const distance = roundTrip(this.route(url));
      this.show.setDistance(distance);
      requestPartsAhead(hls, ahead, distance);
      void this.autoplay.resume();
      const top = this.av1 && hls.levels.at(-1);
      if (top) void decodesWell(top).then((well) => well || this.hls !== hls || this.leaveAV1('device'));
    });

    const playlist = av1 && !this.av1Failed && triesAV1() ? av1 : url;
    this.av1 = playlist !== url;
    hls.loadSource(playlist);
    attach(hls, this.video);
    this.airPlay.offer(this.route(url));
    this.followSourceChanges(hls);
  }

  /** Goes on after hls.js has left the element: for a moment to recover from an error, or for AirPlay. */
  private followSourceChanges(hls: Hls): void {
    hls.on(Hls.Events.MEDIA_ATTACHING, () => {
      this.airPlay.offer(this.route(this.master));
      void this.autoplay.resume();
    });
    hls.on(Hls.Events.MEDIA_DETACHED, () =>
      setTimeout(() => {
        if (this.hls !== hls || hls.media) return;
        this.release(); // Safari has chosen the second source, and must not be disturbed while it connects
        this.watchNative();
      }),
    );
  }

  /** Goes on with H.264. */
  private leaveAV1(because: 'device' | 'edge'): void {
    if (because === 'device') avoidAV1();
    this.av1Failed = true;
    this.restart();
  }

  /** Starts again at a position. */
  private restartAt(at: number): void {
    this.interrupt();
    this.position.start = at; // even in the last second
    this.start(this.master, this.route);
  }

  /** Starts again where playback is, once hls.js has finished with its current event. */
  private restart(): void {
    const { hls } = this;
    setTimeout(() => this.playing && this.hls === hls && this.start(this.master, this.route));
  }

  /** Resolves when the first frame is on screen, or when none is expected. */
  async shows(): Promise<void> {
    if (this.playing) await this.picture();
  }

  private async picture(): Promise<void> {
    const { video } = this;
    if (!('requestVideoFrameCallback' in video)) return;
    await new Promise<unknown>((done) => {
      video.requestVideoFrameCallback(done);
      for (const event of ['emptied', 'error']) video.addEventListener(event, done, { once: true });
      setTimeout(done, pictureWithin);
    });
  }

  /** Removes the picture: no decoded frame stays in the element. */
  stop(): void {
    this.playTime.end();
    this.interrupt();
  }

  /** Removes the picture, because no edge has been heard for too long. */
  lose(): void {
    this.outbox.hold();
    if (this.playing && !this.video.paused) this.reports?.failed('connectionLost');
    this.interrupt();
  }

  /** Like stop, for a viewer who is waiting for the picture to return. */
  private interrupt(): void {
    if (!this.playing) return;
    this.playTime.interrupt();
    this.autoplay.stop();
    this.release();
    for (const s of this.video.querySelectorAll('source')) s.remove();
    this.video.removeAttribute('src');
    this.video.load(); // also pauses
  }

  /** Ends hls.js or the watch over the native player, and notes where to go on. */
  private release(): void {
    this.position.save(this.length);
    const atLiveEdge = this.show.running && (this.show.following || this.native);
    if (atLiveEdge) this.position.start = 0;
    this.show.stop();
    this.tracks.stop();
    this.nativePlayback.stop();
    this.reports?.stop();
    this.audio.stop();
    this.quality.stop();
    this.hls?.destroy();
    this.requests.close();
    this.growing.stop();
    this.hls = this.resume = undefined;
    this.av1 = false;
    this.keys.clear();
  }

  /** Reports how long after `heard` (performance.now()) the picture was gone. */
  cutOff(url: string, heard: number): void {
    // After two frames the change has been painted.
    requestAnimationFrame(() => requestAnimationFrame(() => cutOff(this.route(url), performance.now() - heard)));
  }

  /** Resets the position, because another viewer starts at the beginning, or where the link says. */
  forget(): void {
    this.position.forget();
    this.autoplay.want(true);
  }

  /** Repeats all open requests at the edge that `route` names now. */
  retry(): void {
    this.quality.fallback.end();
    if (this.native) this.restart();
    else this.requests.renew();
  }

  /** Loads afresh, because the edge is heard again after an outage. Backoffs and timeouts would use up the buffer. */
  reconnect(): void {
    this.quality.fallback.end();
    this.requests.abandonKeys();
    this.resume?.now();
    this.outbox.retry();
  }

  /** Starts again if hls.js has stopped loading without saying so. Call it while the edge is heard. */
  checkLoading(): void {
    const isStarved = !this.hasMedia && !this.video.paused && !this.waits;
    if (this.resume?.hasGivenUp(isStarved, this.requests.idleFor)) this.restart();
  }

  private error(data: ErrorData): void {
    if (data.details === Hls.ErrorDetails.INTERNAL_ABORTED) return;
    const status = data.response?.code ?? 0;
    if (this.show.running && data.details === Hls.ErrorDetails.LEVEL_PARSING_ERROR) {
      this.restart(); // the origin has lost the newest segment
      return;
    }
    const undecodable = data.fatal ? data.type !== Hls.ErrorTypes.NETWORK_ERROR : this.video.error;
    const missing = status === 404 && (this.cdnFailed || !isAtCdn(data.frag?.url ?? '')); // the rendition was deleted
    const uncached = status === 503 && !this.hasMedia; // without an origin, the edge may have only H.264
    if (this.av1 && (undecodable || missing || uncached)) {
      this.leaveAV1(missing || uncached ? 'edge' : 'device');
      return;
    }

    const isRefusal = status === 401 || status === 403;
    const isNoticed = data.type !== Hls.ErrorTypes.NETWORK_ERROR || !this.hasMedia;
    if (data.fatal && isNoticed && !isRefusal) this.reports?.failed(data.details);
    if (data.fatal && data.type === Hls.ErrorTypes.NETWORK_ERROR) this.resume?.later(data);
    const segmentFailed = data.details === Hls.ErrorDetails.FRAG_LOAD_ERROR || data.details === Hls.ErrorDetails.FRAG_LOAD_TIMEOUT;
    if (segmentFailed && !this.cdnFailed && isAtCdn(data.frag?.url ?? '')) {
      this.cdnFailed = true; // this says nothing about the edge or the session
      return;
    }
    if (status === 503) this.video.dispatchEvent(new Event('unavailable')); // for bar/outage.ts
    if (isRefusal || status === 404 || status === 503) {
      this.trouble.refused(status);
      return;
    }
    if (!data.fatal) {
      if (data.type === Hls.ErrorTypes.NETWORK_ERROR) this.trouble.refused(0);
      return;
    }
    if (data.type === Hls.ErrorTypes.NETWORK_ERROR) {
      this.trouble.refused(0);
    } else if (data.type === Hls.ErrorTypes.MEDIA_ERROR && this.recoveries.failed() > 0) {
      this.hls?.recoverMediaError();
    } else {
      this.fail(data.details);
    }
  }

  private fail(what: string): void {
    this.reports?.failed(what);
    this.trouble.broken(what);
  }
}
