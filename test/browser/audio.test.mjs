// A video with several audio tracks. Each is a tone of its own, so the tests hear which one plays.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command, publish } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const tones = { eng: 400, ger: 1000, und: 1600 }; // Hz
const picture = await makeFilm('picture', 16);
const film = join(dirname(picture), 'Three voices.mkv');
execFileSync('ffmpeg', [
  ...['-v', 'error', '-i', picture],
  ...Object.values(tones).flatMap((hz) => ['-f', 'lavfi', '-i', `sine=${hz}:d=16`]),
  ...['-map', '0:v', '-c:v', 'copy', '-c:a', 'aac'],
  ...Object.keys(tones).flatMap((code, i) => ['-map', `${i + 1}`, `-metadata:s:a:${i}`, `language=${code}`]),
  film,
]);
const only = (name) => JSON.stringify({ allow: [demo.wallets.find((w) => w.name === name).address] });
const video = publish(demo, film, only('alice'));
after(async () => {
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});

async function watchIn(t, locale, id = video) {
  const browser = await openBrowser({ ...demo, context: { locale } });
  t.after(() => browser.close());
  const watch = new WatchPage(browser.page);
  await watch.open(`${demo.edges[0]}/watch/${id}`);
  await watch.signInAs('alice');
  return watch;
}

/** Waits until the loudest frequency of the video element is this one. */
async function hears(watch, hz) {
  const { page } = watch;
  await loop(page);
  await watch.awaitFrames(2);
  await page.locator('#video').evaluate((element) => {
    if (window.analyser) return;
    const context = new AudioContext();
    window.analyser = context.createMediaElementSource(element).connect(context.createAnalyser());
    window.analyser.smoothingTimeConstant = 0;
    window.analyser.connect(context.destination);
  });
  await page.waitForFunction((want) => {
    const { analyser } = window;
    const levels = new Float32Array(analyser.frequencyBinCount);
    analyser.getFloatFrequencyData(levels);
    return Math.abs((levels.indexOf(Math.max(...levels)) * analyser.context.sampleRate) / analyser.fftSize - want) < 50;
  }, hz);
}

async function choose(watch, label) {
  await watch.press('settings');
  await watch.page.locator('#audio').selectOption({ label });
  await watch.press('settings');
}

test("the video starts in the viewer's language, and a chosen language stays for the next visit", async (t) => {
  const watch = await watchIn(t, 'de-AT');
  await hears(watch, tones.ger);
  await watch.page.reload();
  await hears(watch, tones.ger);
  const loaded = new Set((await watch.media()).map((r) => dirname(r.path)).filter((f) => f.startsWith('audio')));
  assert.equal(loaded.size, 1, `loaded ${[...loaded]}`);

  await watch.press('settings');
  const list = watch.page.getByLabel('Tonspur');
  assert.deepEqual(await list.locator('option').allInnerTexts(), ['English', 'Deutsch', 'Spur 3']);
  assert.equal(await list.inputValue(), '1');
  await snapshot(watch.page, 'audio-tracks.png');
  await assertNoAxeFindings(watch.page, 'the settings');
  await list.selectOption({ label: 'English' });
  await hears(watch, tones.eng);
  await watch.page.reload();
  await hears(watch, tones.eng);
  assert.deepEqual(watch.faults, []);
});

test('other viewers get the first track, and a chosen track outlasts a cut-off', async (t) => {
  const watch = await watchIn(t, 'it-IT');
  await hears(watch, tones.eng);
  await choose(watch, 'Track 3');
  await hears(watch, tones.und);
  command(demo, ['gate', 'set', video, '-'], only('bob'));
  await watch.awaitState('revoked');
  command(demo, ['gate', 'set', video, '-'], only('alice'));
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  await hears(watch, tones.und);
  assert.deepEqual(watch.faults, []);
});

test("the file's default track plays, the studio says so, and a new upload can choose otherwise", async (t) => {
  const extras = join(dirname(film), 'Extras.mkv');
  const tracks = [['Director', 'ger', 'comment'], ['Film', 'eng', 'default'], ['', 'ger', 'visual_impaired']];
  const marks = tracks.map(([title, code, flag], i) => `-metadata:s:a:${i} title=${title} -metadata:s:a:${i} language=${code} -disposition:a:${i} ${flag}`);
  execFileSync('ffmpeg', ['-v', 'error', '-i', film, ...`-map 0 -c copy ${marks.join(' ')}`.split(' '), extras]);
  const id = publish(demo, extras, only('alice'));
  t.after(() => command(demo, ['video', 'delete', id]));
  const watch = await watchIn(t, 'de-DE', id);
  await hears(watch, 1000);
  await watch.press('settings');
  const names = await watch.page.locator('#audio option').allInnerTexts();
  assert.deepEqual(names, ['Film (Englisch)', 'Director (Deutsch)', 'Audio description (Deutsch)']);

  const studio = new StudioPage(watch.page, demo);
  const { page } = studio;
  await studio.signIn();
  await page.goto(`${demo.origin}/#/video/${id}`);
  await page.getByText('The default is track 2 (Film)').waitFor();
  await page.getByText('Upload options', { exact: true }).click();
  await page.getByLabel('Sound tracks').selectOption('Only track 3');
  await studio.review('sound', studio.heading('The file'));
  await studio.upload(extras, 'Replace the file');
  await page.getByText('Sound tracks 1 (Director) and 2 (Film) are left out').waitFor();
  await hears(await watchIn(t, 'de-DE', id), 1600);
});
