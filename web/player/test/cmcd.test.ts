import type { Fragment } from 'hls.js';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { cutOff, cmcdOf, PlaybackReports, withCmcd } from '../src/playback/cmcd';
import { Outbox, target } from '../src/playback/reports/outbox';
import { eventually } from './eventually';

const master = 'https://edge.example/play/secret/master.m3u8';
let sent: { url: string; body: string }[] = [];

beforeEach(() => {
  sent = [];
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    sent.push({ url, body: String(init.body) });
    throw new TypeError('no network'); // a report that is lost is no trouble
  });
});
afterEach(() => vi.unstubAllGlobals());

const told = (): string => sent.map((s) => s.body).join('').replace(/ts=\d+/g, 'ts=T');

describe('playback reports', () => {
  function watch(shown: Promise<void> = Promise.resolve()) {
    const video = document.createElement('video');
    const reports = new PlaybackReports(video, new Outbox(() => target(master.replace('edge', 'other'))), shown);
    const see = (...events: string[]): void => {
      for (const e of events) video.dispatchEvent(new Event(e));
    };
    return { video, reports, see };
  }

  it('wait for the first frame and are then sent in one request to the edge in use', async () => {
    let show = (): void => undefined;
    const { see } = watch(new Promise((done) => (show = done)));
    see('play', 'waiting', 'playing');
    await Promise.resolve();
    expect(sent).toEqual([]);
    show();
    await eventually(() => expect(sent).toHaveLength(1));
    expect(sent[0]?.url).toBe('https://other.example/play/secret/cmcd');
    expect(told()).toBe('e=ps,sta=s,ts=T,v=2\ne=ps,sta=p,ts=T,v=2\n');
  });

  it('report each stall once, and none before playback started', async () => {
    const { see } = watch();
    await eventually(() => undefined);
    see('waiting', 'seeking', 'seeked', 'playing', 'waiting', 'seeking', 'waiting', 'playing', 'waiting', 'playing');
    expect(told().match(/sta=r/g)).toHaveLength(2);
    expect(told()).not.toMatch(/sta=k/);
  });

  it('stop with the player', async () => {
    const { see, reports } = watch();
    await eventually(() => undefined);
    see('playing');
    reports.failed('bufferStalledError');
    reports.stop();
    see('pause', 'ended');
    expect(told()).toBe('e=ps,sta=p,ts=T,v=2\ne=ps,sta=f,ts=T,v=2\ne=e,ec=("bufferStalledError"),sta=f,ts=T,v=2\n');
  });
});

describe('the CMCD data of a request', () => {
  const hls = { levels: [{ bitrate: 1_234_567 }], mainForwardBufferInfo: { len: 1.26 }, audioForwardBufferInfo: null } as unknown as Parameters<typeof cmcdOf>[0];
  const frag = (f: object): Fragment => ({ sn: 3, type: 'main', level: 0, ...f }) as Fragment;

  it('holds the rendition and the buffer length', () => {
    expect(cmcdOf(hls, frag({}))).toBe('bl=(1300),br=(1235),ot=v,v=2');
    expect(cmcdOf(hls, frag({ type: 'audio' }))).toBe('ot=a,v=2');
    expect(cmcdOf(hls, frag({ sn: 'initSegment' }))).toBe('ot=i,v=2');
  });

  it('is added to the URL', () => {
    expect(withCmcd('https://e/0.m4s', 'bl=(0),v=2')).toBe('https://e/0.m4s?CMCD=bl%3D(0)%2Cv%3D2');
    expect(withCmcd('https://e/0.m4s?a=1', 'v=2')).toBe('https://e/0.m4s?a=1&CMCD=v%3D2');
  });
});

it('a cut-off is reported in whole milliseconds', () => {
  cutOff(master, 12.4);
  expect(told()).toBe('com.streamgate-cutoff=12,cen="cutoff",e=ce,ts=T,v=2\n');
});
