// Shows whose tracks come, go, pause and change, as a viewer hears and sees them without a reload.
// Needs an idle machine: its viewers must hear and see things before the show has moved on.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { camera, startEncoder, startFFmpeg } from './encoder.mjs';
import { snapshot } from './screenshots.mjs';
import { StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const size = '320x180';
/** Without this, ffmpeg holds back one track for up to 10 s while the other is missing. A phone does not. */
const eager = ['-max_interleave_delta', '100000'];

const newShow = () => JSON.parse(command(demo, ['live', 'create', 'Tracks', '--gate', '-', '--json'], '{"public":true}'));

/** Runs in the page: notes the pitch that is audible, by media time. */
function listen(video) {
  video.muted = false; // a running show may have started before this script, which counts as a press
  const audio = new AudioContext();
  const analyser = new AnalyserNode(audio, { fftSize: 4096, smoothingTimeConstant: 0 });
  audio.createMediaElementSource(video).connect(analyser).connect(audio.destination);
  const levels = new Float32Array(analyser.frequencyBinCount);
  window.heard = [];
  window.stalled = 0;
  video.addEventListener('error', () => console.error(video.error.message));
  setInterval(() => {
    analyser.getFloatFrequencyData(levels);
    const loudest = Math.max(...levels);
    const hertz = (levels.indexOf(loudest) * audio.sampleRate) / analyser.fftSize;
    if (loudest > -60) window.heard.push({ at: video.currentTime, hertz });
    if (video.currentTime > 0 && video.readyState < 3) window.stalled += 0.05;
  }, 50);
}

/** Opens a show's page, and returns what a test asks of it. */
async function view(t, show) {
  const browser = await openBrowser(demo);
  t.after(() => browser.close());
  const watch = new WatchPage(browser.page);
  const { page } = watch;
  await watch.observe();
  await page.goto(`${demo.edges[0]}/watch/${show.id}`);
  const video = await page.locator('video').elementHandle();
  await video.evaluate(listen);
  const until = (condition, value) =>
    page.waitForFunction(condition, [video, value]).catch(async (cause) => {
      const buffered = await video.evaluate((v) =>
        Array.from({ length: v.buffered.length }, (_, i) => [v.buffered.start(i), v.buffered.end(i)]),
      );
      throw new Error(`waiting for ${value}: ${JSON.stringify([await watch.element(), buffered, watch.faults])}`, { cause });
    });
  return {
    watch,
    video,
    /** Waits until a tone is heard between two media times. */
    hears: (hertz, from = 0, to = 1e9) =>
      until(([, [h, a, b]]) => window.heard.some((s) => Math.abs(s.hertz - h) < 15 && s.at > a && s.at < b), [hertz, from, to]),
    sees: (width) => until(([v, w]) => v.videoWidth === w && v.readyState >= 2, width),
    async done() {
      t.diagnostic(`stalled for ${(await page.evaluate(() => window.stalled)).toFixed(1)} s`);
      assert.deepEqual(watch.faults, []);
    },
  };
}

const tone = (hertz, filters = '') => ['-af', `aeval=0.2*sin(2*PI*${hertz}*t):c=same${filters}`];

/** Returns a file with this content, which is deleted after the test. */
function fileWith(t, content) {
  const dir = mkdtempSync(join(tmpdir(), 'tracks-'));
  t.after(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, 'film.flv'), content);
  return join(dir, 'film.flv');
}

const flv = (pixels, ...options) =>
  execFileSync('ffmpeg', [...camera(pixels), ...options, '-f', 'flv', '-'], { maxBuffer: 1 << 28 });

/** Sends tracks that are encoded already. While it encodes, ffmpeg sends nothing until both have begun. */
function sendFilms(t, show, ...films) {
  const inputs = films.flatMap((film) => ['-re', '-i', fileWith(t, film)]);
  startFFmpeg(t, show.rtmp, ['-v', 'error', '-copyts', ...inputs, '-c', 'copy', ...eager]);
}

test('a microphone that starts late is heard', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  sendFilms(t, show, flv(size, '-t', '40', ...tone(600, ",aselect='gte(t,14)'")));
  assert.ok((await viewer.watch.awaitFrames(10)).mediaTime < 14, 'the picture plays before the sound begins');
  await viewer.hears(600);
  await viewer.done();
});

test('viewers follow encoders with other tracks', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  let stop = startEncoder(t, show.rtmp, size, '-an');
  await viewer.sees(320);
  for (const [hertz, width, ...options] of [
    [500, 320],
    [600, 320, '-ar', '44100', '-ac', '2'],
    [700, 160, '-vn'],
    [800, 320, '-ac', '6'],
  ]) {
    await stop();
    stop = startEncoder(t, show.rtmp, size, ...tone(hertz), ...options);
    await viewer.hears(hertz);
    await viewer.sees(width);
  }
  await viewer.done();
});

test('a show that began without a picture gets one, also for a viewer who goes back', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  const stop = startEncoder(t, show.rtmp, size, '-vn', ...tone(500));
  await viewer.hears(500, 5);
  await stop();
  startEncoder(t, show.rtmp, size, ...tone(600));
  await viewer.sees(320);
  await viewer.hears(600, 22);
  await viewer.video.evaluate((v) => {
    window.heard = [];
    v.currentTime = 1;
  });
  await viewer.hears(500, 1, 5);
  await viewer.hears(600, 5, 18);
  await viewer.sees(320);
  await viewer.done();
});

test('a picture that starts late is seen in both sizes, also by a viewer who joins between rare key frames', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  const late = ['-vf', "select='gte(t,14)'", '-fps_mode', 'passthrough', '-g', '250'];
  sendFilms(t, show, flv('854x480', '-t', '90', ...late, ...tone(600)));
  await viewer.hears(600, 0, 14);
  const { page } = viewer.watch;
  await viewer.watch.awaitMediaTime(19); // key frames are at 14 s, and then every 10 s
  const latecomer = await view(t, show);
  await latecomer.hears(600);
  await latecomer.watch.awaitFrames(25);
  await page.waitForFunction((v) => v.currentTime % 10 > 7, viewer.video);
  await page.locator('video').hover();
  await viewer.watch.press('settings');
  await page.locator('#quality').selectOption({ label: '360p' });
  await viewer.sees(640);
  await viewer.done();
  await latecomer.done();
});

test('the sound goes on while the picture pauses, also for a viewer who joins then', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  const pause = ['-vf', "select='not(between(t,9,40))'", '-fps_mode', 'passthrough', '-preset', 'veryfast'];
  startEncoder(t, show.rtmp, size, ...eager, ...pause, ...tone(600));
  await viewer.hears(600, 14, 40);
  await snapshot(viewer.watch.page, 'tracks-pause.png');
  const latecomer = await view(t, show);
  await latecomer.hears(600, 14, 40);
  await latecomer.sees(320);
  for (const { watch, done } of [viewer, latecomer]) {
    await watch.awaitMediaTime(42);
    await watch.awaitFrames(50);
    await done();
  }
});

test('a hole in 5.1 sound is silence', async (t) => {
  const show = newShow();
  const viewer = await view(t, show);
  startEncoder(t, show.rtmp, size, ...eager, '-ac', '6', ...tone(600, ",aselect='not(between(t,9,13))'"));
  await viewer.hears(600, 14);
  await viewer.watch.awaitFrames(25);
  await viewer.done();
});

test('a slow picture plays, and so does sound that changes between key frames', async (t) => {
  const slowLater = ['-vf', "select='lt(t,20)+not(mod(n,25))'", '-fps_mode', 'vfr'];
  const picture = flv(size, '-an', '-t', '40', '-tune', 'film', '-preset', 'veryfast', '-g', '200', ...slowLater);
  const first = flv(size, '-vn', '-t', '11', ...tone(500));
  const second = flv(size, '-vn', '-t', '29', '-ar', '32000', '-ac', '2', '-output_ts_offset', '11.1', ...tone(700));
  const afterHeader = 13;
  const show = newShow();
  const viewer = await view(t, show);
  sendFilms(t, show, picture, Buffer.concat([first, second.subarray(afterHeader)]));
  await viewer.hears(700, 11, 15); // the next key frame is at 16 s
  await viewer.hears(700, 28);
  await viewer.done();
});

test('a creator transcodes a recording that was kept as it was sent', async (t) => {
  const show = newShow();
  const browser = await openBrowser(demo);
  t.after(() => browser.close());
  const studio = new StudioPage(browser.page, demo);
  const { page } = studio;
  await studio.signIn();
  await page.goto(`${demo.studio}#/video/${show.id}`);
  // Four minutes, sent at once, take long enough to transcode that it can be stopped.
  t.after(() => command(demo, ['video', 'delete', show.id]));
  await startFFmpeg(t, show.rtmp, [...camera('160x96'), '-t', '240', '-flags', '+ildct']).ended;
  await page.getByText('The picture is interlaced').waitFor();
  await snapshot(page, 'tracks-warning.png', { fullPage: true });
  for (const button of ['End the show', 'End', 'Keep it as it was sent', 'Stop']) await studio.press(button);
  await page.getByText('The recording plays as it was sent').waitFor();
  await snapshot(page, 'tracks-as-sent.png', { fullPage: true });
  await studio.press('Transcode the recording');
  await page.getByText('Until it is ready in all sizes').waitFor();
  assert.deepEqual(studio.faults, []);
});
