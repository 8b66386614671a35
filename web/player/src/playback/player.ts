// Plays a session in one video element, with hls.js or else natively. stop() removes the picture at once.
import Hls, { type ErrorData, type FragmentLoaderContext, type HlsConfig, type Loader, type LoaderContext } from 'hls.js';
import { type Prefetched, withoutOtherEdges } from './prefetch';
import { retryAfter } from '../api/api';
import { attach } from './attach';
import { AirPlay } from './airplay';
import { Attempts } from './attempts';
import { AudioTracks } from './audio';
import { Autoplay } from './autoplay';
import { avoidAV1, decodesWell, triesAV1 } from './av1';
import { atEdge, isAtCdn } from './cdn';
import { config, withSpeed } from './config';
import { cutOff, cmcdOf, PlaybackReports, withCmcd, started, target } from './cmcd';
import { SeekAfterFirstFrame, usesGStreamer } from './firstseek';
import { Requests } from './loader';
import { NativePlayback } from './native';
import { retryWhileOffline } from './offline';
import { Position } from './position';
import { Quality } from './quality';
import { isSlow, keep, savesData } from './settings';
import { trimBetweenParts } from './backbuffer';
import { PartAwareAbr } from './partrate';
import { usesAppleWebKit, Show } from './show';
import { TrackChange } from './tracks';

/** First and longest delay before loading resumes after a fatal network error. It doubles each time. */
const againAfter = 500; // ms
const againMax = 8_000;

/** The Retry-After of a failed request, in ms. */
function retryAfterOf({ networkDetails: n }: Pick<ErrorData, 'networkDetails'>): number {
  return n instanceof XMLHttpRequest ? retryAfter(n.getResponseHeader('Retry-After')) : 0;
}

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
  private again: ReturnType<typeof setTimeout> | undefined;
  private wait = againAfter;
  private first: number | undefined; // callback for the first frame
  private route: (url: string) => string = (url) => url;
  /** Set once a segment from the CDN has failed. From then on, segments come from the edge. */
  private cdnFailed = false;
  private master = '';
  /** Whether AV1 plays now, and whether it has failed on this page. */
  private av1 = false;
  private av1Failed = false;
  private source: MediaSource | undefined;
  /** The length of the video in seconds, once it is known. */
  private whole = 0;
  /** While the rest of the video is being prepared: how many seconds are ready. */
  ready: number | undefined;
  private held = false; // loads nothing, because the viewer is beyond what is ready
  /** The content keys that playback has needed so far, by key window. */
  readonly keys = new Map<number, Uint8Array>();
  readonly audio = new AudioTracks();
  readonly quality = new Quality();
  readonly show: Show;
  readonly autoplay: Autoplay;
  readonly position: Position;
  private readonly tracks: TrackChange;
  private readonly nativePlayback: NativePlayback;
  private readonly airPlay: AirPlay;
  private readonly inWebKit = usesAppleWebKit(navigator.userAgent);
  private readonly recoveries = new Attempts();

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly trouble: PlaybackErrors,
  ) {
    video.addEventListener('seeking', () => this.hold());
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
      broken: (what) => trouble.broken(what),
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
    const otherFile = Number.isFinite(duration) && Math.abs(duration - this.whole) > 2;
    return otherFile ? duration : this.whole || duration;
  }

  /** Whether the viewer waits for a part that is not ready yet. Playback goes on there. */
  get waits(): boolean {
    return this.ready !== undefined && this.video.currentTime > this.ready - 0.5;
  }

  /** Loads nothing while the viewer is beyond what is ready. hls.js would load the last segment again and again. */
  private hold(): void {
    const beyond = this.ready !== undefined && this.video.currentTime >= this.ready;
    if (beyond === this.held) return;
    this.held = beyond;
    if (beyond) this.hls?.pauseBuffering();
    else this.hls?.resumeBuffering();
  }

  /** Says how long the video is, before its rest is ready. */
  lasts(seconds: number): void {
    this.whole = seconds;
    this.lengthen();
  }

  /** Says that the video is a show. It does not wait for its viewers, so it may start without sound. */
  expectShow(): void {
    this.nativePlayback.isShow = true;
    this.autoplay.allowMuted();
  }

  /** Makes the element as long as the video. hls.js only knows what is ready. */
  private lengthen(): void {
    const { source, whole, ready } = this;
    if (ready === undefined || source?.readyState !== 'open' || !(source.duration < whole)) return;
    if ([...source.sourceBuffers].some((b) => b.updating)) return; // done after the next segment
    source.duration = whole;
  }

  /**
   * Starts where playback last stopped. `route` maps each URL to the edge in use, `ahead` holds
   * prefetched files, and `av1` is the playlist to prefer on devices that decode it.
   */
  start(url: string, route: (url: string) => string, ahead?: Prefetched, av1?: string): void {
    this.stop();
    this.route = route;
    this.master = url;
    const wished = performance.now();
    this.first = this.video.requestVideoFrameCallback?.(() => started(this.route(url), performance.now() - wished));
    if (Hls.isSupported() && !this.airPlay.active) {
      this.startHls(url, ahead, av1);
      return;
    }
    this.video.src = route(url); // the ticket in the path is all that Safari needs
    this.watchNative();
  }

  private watchNative(): void {
    this.nativePlayback.watch(this.position.start);
    void this.autoplay.resume();
  }

  private startHls(url: string, ahead?: Prefetched, av1?: string): void {
    const tell = (c: LoaderContext): void => {
      if (!this.hls || !('frag' in c) || 'keyInfo' in c) return;
      if (this.cdnFailed) c.url = atEdge(c.url, this.master);
      // A query could make the CDN miss its cache.
      if (isAtCdn(c.url)) this.reports?.stillWatching();
      else c.url = withCmcd(c.url, cmcdOf(this.hls, (c as FragmentLoaderContext).frag));
    };
    const requests = new Requests(ahead, tell, (c, response) => this.tracks.admits(c, response));
    this.requests = requests;
    const Own = Hls.DefaultConfig.loader;
    const hls = new Hls({
      ...config,
      abrController: PartAwareAbr,
      ...(usesGStreamer(navigator.userAgent) && { streamController: SeekAfterFirstFrame }),
      // biome-ignore lint/complexity/useArrowFunction: hls.js calls it with new.
      loader: function (c: HlsConfig): Loader<LoaderContext> {
        return requests.loader(() => new Own(c));
      } as unknown as HlsConfig['loader'],
      xhrSetup: (xhr, to) => xhr.open('GET', withSpeed(withoutOtherEdges(this.route(to)), this.video.playbackRate), true),
      ...((savesData() || isSlow()) && { startLevel: 0 }),
      startPosition: this.position.start > 0 ? this.position.start : -1,
    });
    this.hls = hls;
    // It is null for a growing video, so that hls.js does not move its viewers to the end of what is ready.
    Object.defineProperty(hls, 'liveSyncPosition', { get: () => this.show.edge });
    hls.on(Hls.Events.LEVEL_UPDATED, (_, { details }) => {
      if (this.show.read(details, hls.levels.length)) this.restart();
      this.nativePlayback.isShow = this.show.running;
      // WebKit ends a video that reaches its duration, as a show does when it stalls.
      hls.config.liveDurationInfinity = this.inWebKit && this.show.running;
    });
    trimBetweenParts(hls, this.video);
    retryWhileOffline(hls);
    this.reports = new PlaybackReports(this.video, () => this.route(target(url)), this.picture());
    hls.on(Hls.Events.ERROR, (_, data) => this.error(data));
    hls.on(Hls.Events.FRAG_LOADING, (_, { frag }) => this.tracks.loads(frag));
    hls.on(Hls.Events.FRAG_LOADED, () => {
      this.wait = againAfter;
      this.airPlay.offer(this.route(url)); // the edge or the ticket may have changed
    });
    hls.on(Hls.Events.MEDIA_ATTACHED, (_, { mediaSource }) => (this.source = mediaSource));
    hls.on(Hls.Events.LEVEL_LOADED, (_, { details }) => {
      this.ready = details.live && !details.partTarget ? details.edge : undefined;
      if (!details.live && this.position.start >= details.edge) {
        this.position.resumeAt(0); // the link is wrong, or the file was replaced by a shorter one
        hls.startLoad(0);
      }
      this.lengthen();
      this.hold();
      this.video.dispatchEvent(new Event('progress')); // for the control bar
    });
    hls.on(Hls.Events.AUDIO_TRACKS_UPDATED, () => this.audio.start(hls));
    hls.on(Hls.Events.BUFFER_APPENDED, () => this.lengthen());
    hls.on(Hls.Events.KEY_LOADED, (_, { frag: { decryptdata: d } }) => {
      const window = Number(/\/key\/(\d+)$/.exec(d?.uri ?? '')?.[1]);
      if (d?.key && window >= 0) this.keys.set(window, new Uint8Array(d.key));
    });
    hls.on(Hls.Events.MANIFEST_PARSED, () => {
      this.quality.start(hls);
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
    this.stop();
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
    if (!this.playing) return;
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
    clearTimeout(this.again);
    if (this.first !== undefined) this.video.cancelVideoFrameCallback(this.first);
    this.reports?.stop();
    if (this.hls?.bandwidthEstimate) keep({ line: Math.round(this.hls.bandwidthEstimate) });
    this.audio.stop();
    this.quality.stop();
    this.hls?.destroy();
    this.hls = this.source = this.ready = undefined;
    this.held = this.av1 = false;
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
    if (this.native) this.restart();
    else this.requests.renew();
  }

  /** Resumes loading after a delay: hls.js stops after a fatal error, but the session is still valid. */
  private later(after: number): void {
    const { hls } = this;
    clearTimeout(this.again);
    this.again = setTimeout(() => {
      if (hls?.levels.length) hls.startLoad();
      else if (hls?.url) hls.loadSource(hls.url);
    }, Math.max(after, this.wait));
    this.wait = Math.min(2 * this.wait, againMax);
  }

  private error(data: ErrorData): void {
    const status = data.response?.code ?? 0;
    if (this.show.running && data.details === Hls.ErrorDetails.LEVEL_PARSING_ERROR) {
      this.restart(); // the origin has lost the newest segment
      return;
    }
    const undecodable = data.fatal ? data.type !== Hls.ErrorTypes.NETWORK_ERROR : this.video.error;
    const missing = status === 404 && (this.cdnFailed || !isAtCdn(data.frag?.url ?? '')); // an older edge, or deleted
    if (this.av1 && (undecodable || missing)) {
      this.leaveAV1(missing ? 'edge' : 'device');
      return;
    }
    if (data.fatal) this.reports?.failed(data.details);
    if (data.fatal && data.type === Hls.ErrorTypes.NETWORK_ERROR) this.later(retryAfterOf(data));
    const segmentFailed = data.details === Hls.ErrorDetails.FRAG_LOAD_ERROR || data.details === Hls.ErrorDetails.FRAG_LOAD_TIMEOUT;
    if (segmentFailed && !this.cdnFailed && isAtCdn(data.frag?.url ?? '')) {
      this.cdnFailed = true; // this says nothing about the edge or the session
      return;
    }
    if (status === 503) this.video.dispatchEvent(new Event('unavailable')); // for bar/outage.ts
    if (status === 401 || status === 403 || status === 404 || status === 503) {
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
      this.trouble.broken(data.details);
    }
  }
}
