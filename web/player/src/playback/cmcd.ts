// Playback quality, reported to the edge as CMCD version 2 (CTA-5004). Each media request
// carries the rendition and the buffer length. Events report stalls and errors; reports/ adds the times.
// Reports name neither viewer nor video: the edge only aggregates them. hls.js has CMCD too, but
// it would delay the first frame.
import type Hls from 'hls.js';
import type { Fragment } from 'hls.js';
import { eventLine, type Outbox, send, target } from './reports/outbox';

/** A custom key: the time from the revocation event to the last frame. */
const cutoffKey = 'com.streamgate-cutoff';
/** In ms. An edge takes a session for idle after a minute without requests. */
const heartbeatEvery = 20_000;

/** The player states of CMCD and their codes. */
const states = { starting: 's', playing: 'p', seeking: 'k', rebuffering: 'r', paused: 'a', ended: 'e', failed: 'f' } as const;

/** The CMCD keys and values for a media request. */
export function cmcdOf(hls: Pick<Hls, 'levels' | 'mainForwardBufferInfo' | 'audioForwardBufferInfo'>, frag: Pick<Fragment, 'sn' | 'type' | 'level'>): string {
  if (frag.sn === 'initSegment') return 'ot=i,v=2';
  const audio = frag.type === 'audio';
  const said: string[] = [];
  const ahead = (audio ? hls.audioForwardBufferInfo : hls.mainForwardBufferInfo)?.len;
  if (ahead !== undefined && Number.isFinite(ahead)) said.push(`bl=(${Math.round(ahead * 10) * 100})`);
  // Playlists give no bitrate for audio renditions.
  const rate = audio ? undefined : hls.levels[frag.level]?.bitrate;
  if (rate) said.push(`br=(${Math.round(rate / 1000)})`);
  return [...said, audio ? 'ot=a' : 'ot=v', 'v=2'].join(',');
}

/** Adds CMCD data to a URL. */
export function withCmcd(url: string, said: string): string {
  return `${url}${url.includes('?') ? '&' : '?'}CMCD=${encodeURIComponent(said)}`;
}

/** Reports the states of a video element until stop(). */
export class PlaybackReports {
  private state = '';
  private heartbeat = performance.now();
  private moved = false; // whether playback has started
  private waiting: string[] | undefined = [];
  private readonly off = new AbortController();

  /** Events are sent after `shown`, because requests before the first frame delay it. Each has its own timestamp. */
  constructor(
    video: HTMLVideoElement,
    private readonly outbox: Outbox,
    shown: Promise<void>,
  ) {
    const on = (event: string, then: () => void): void => video.addEventListener(event, then, { signal: this.off.signal });
    on('play', () => this.moved || this.now('starting'));
    on('playing', () => {
      this.moved = true;
      this.now('playing');
    });
    on('waiting', () => this.moved && this.now('rebuffering'));
    // hls.js seeks to get out of a stall, which remains one stall.
    on('seeking', () => this.moved && this.state !== 'rebuffering' && this.now('seeking'));
    on('seeked', () => this.moved && video.paused && this.now('paused'));
    on('pause', () => video.ended || this.now('paused'));
    on('ended', () => this.now('ended'));
    void shown.then(() => {
      const lines = this.waiting ?? [];
      this.waiting = undefined;
      void outbox.post(lines);
    });
  }

  /** Keeps the session from going idle while segments come from a CDN, and the player has their keys already. */
  stillWatching(): void {
    const now = performance.now();
    if (now - this.heartbeat < heartbeatEvery) return;
    this.heartbeat = now;
    this.tell('e=t');
  }

  /** Reports an error that has interrupted playback, once until it plays again. */
  failed(code: string): void {
    if (this.state === 'failed') return;
    this.now('failed');
    this.tell(`e=e,ec=(${JSON.stringify(code.slice(0, 100))}),sta=f`);
  }

  stop(): void {
    this.off.abort();
  }

  private now(state: keyof typeof states): void {
    if (this.state === state) return;
    this.state = state;
    this.tell(`e=ps,sta=${states[state]}`);
  }

  private tell(said: string): void {
    const line = eventLine(said);
    if (this.waiting) this.waiting.push(line);
    else void this.outbox.post([line]);
  }
}

/** Reports the time from the revocation event to the last frame, in ms. */
export function cutOff(master: string, took: number): void {
  void send(target(master), eventLine(`${cutoffKey}=${Math.round(took)},cen="cutoff",e=ce`));
}
