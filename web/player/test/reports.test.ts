import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FirstFrame } from '../src/playback/reports/firstframe';
import { Outbox } from '../src/playback/reports/outbox';
import { PlayTime } from '../src/playback/reports/playtime';

const master = 'https://edge.test/play/t/master.m3u8';
let received: string[];
let online: boolean;
let video: HTMLVideoElement;

beforeEach(() => {
  received = [];
  online = true;
  video = document.createElement('video');
  vi.useFakeTimers();
  vi.stubGlobal('fetch', async (_: string, { body }: { body: string }) => {
    if (!online) throw new TypeError('no network');
    const lines = body.replace(/com\.streamgate-|,ts=.*/g, '');
    received.push(...lines.trim().split('\n'));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function after(ms: number, event: string): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
  video.dispatchEvent(new Event(event));
}

function resize(width: number, height: number): void {
  vi.spyOn(video, 'videoWidth', 'get').mockReturnValue(width);
  vi.spyOn(video, 'videoHeight', 'get').mockReturnValue(height);
}

test('the wait for the first frame includes the time before the session, and is reported once', async () => {
  const wait = new FirstFrame();
  vi.advanceTimersByTime(900);
  wait.admit(master);
  wait.watch(video);
  await after(800, 'playing');
  await after(5_000, 'playing');
  wait.exit();

  expect(received).toEqual(['cen="start",e=ce,msd=1700']);
});

test('leaving before it is an exit, unless the viewer was refused or the tab was in the background', () => {
  new FirstFrame().exit();
  new FirstFrame().admit(master);
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  new FirstFrame().admit(master);

  document.dispatchEvent(new Event('visibilitychange'));
  window.dispatchEvent(new Event('pagehide'));
  expect(received).toEqual(['cen="exit",e=ce']);
});

test('time is counted by quality, without the start and without pauses', async () => {
  const time = new PlayTime(video, new Outbox(() => master));
  resize(360, 640);
  await after(0, 'waiting');
  await after(3_000, 'playing');
  resize(720, 1280);
  await after(2_000, 'resize');
  await after(4_000, 'waiting');
  await after(1_500, 'playing');
  await after(1_000, 'pause');
  await after(60_000, 'waiting');
  time.end();

  expect(received).toEqual(['height=360,played=2000,e=t', 'height=720,played=5000,e=t', 'stalled=1500,e=t']);
});

test('a lost connection counts as a stall of up to a minute, and its reports arrive afterwards', async () => {
  const time = new PlayTime(video, new Outbox(() => master));
  resize(640, 360);
  await after(0, 'playing');
  online = false;
  await after(3_000, 'timeupdate');
  time.interrupt();
  await after(600_000, 'timeupdate');
  expect(received).toEqual([]);

  online = true;
  await after(1, 'playing');
  expect(received).toEqual(['height=360,played=3000,e=t', 'stalled=60000,e=t']);
});
