// A video in both codecs: which one the player takes, and when it falls back.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command, gateOf, upload } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { looks, makeFilm, StudioPage } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = await makeFilm('Two codecs', 24);
const video = upload(demo, film, gateOf(demo), '--av1');
after(async () => {
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});

async function open(t, context = {}) {
  const browser = await openBrowser({ ...demo, context });
  t.after(() => browser.close());
  return browser.page;
}

async function studioOf(t) {
  const studio = new StudioPage(await open(t), demo);
  await studio.signIn();
  await studio.page.getByRole('link', { name: 'Two codecs' }).first().click();
  return studio;
}

/** Runs in the page: notes the codec that the decoder gets, and damages AV1 once `window.damage` is set. */
function spy() {
  // Chromium stops calling a codec smooth once it has dropped its frames, as it does on a busy machine.
  navigator.mediaCapabilities.decodingInfo = async () => ({ supported: true, smooth: true, powerEfficient: false });
  const { addSourceBuffer } = MediaSource.prototype;
  MediaSource.prototype.addSourceBuffer = function (type) {
    const buffer = addSourceBuffer.call(this, type);
    window.codec = /av01|avc1/.exec(type)?.[0] ?? window.codec;
    const append = buffer.appendBuffer.bind(buffer);
    if (type.includes('av01')) buffer.appendBuffer = (bytes) => append(window.damage ? bytes.fill(255, 2_000) : bytes);
    return buffer;
  };
}

async function watching(t, prepare = () => {}, context = {}) {
  const watch = new WatchPage(await open(t, context));
  await watch.page.addInitScript(spy);
  await prepare(watch.page);
  await watch.open(`${demo.edges[0]}/watch/${video}`);
  await watch.signInAs('alice');
  return watch;
}

async function plays(watch, codec) {
  await watch.page.waitForFunction((want) => window.codec === want, codec);
  await loop(watch.page);
  return watch.awaitFrames(10);
}

const loaded = async (watch, pattern) => (await watch.media()).map((r) => r.path).filter((p) => pattern.test(p));

function withoutDecoder() {
  const { isTypeSupported } = MediaSource;
  MediaSource.isTypeSupported = (type) => !type.includes('av01') && isTypeSupported(type);
}

test('the studio shows the saving when AV1 is ready', async (t) => {
  const { page } = await studioOf(t);
  await page.getByText(/the picture takes \d+ % less data/).scrollIntoViewIfNeeded({ timeout: 300_000 });
  await assertNoAxeFindings(page, 'a video with AV1');
  await snapshot(page, 'av1-ready.png');
});

test('each device loads one codec, and a sale stops both', async (t) => {
  const [av1, h264] = [await watching(t), await watching(t, (page) => page.addInitScript(withoutDecoder))];
  for (const [watch, codec, other] of [
    [av1, 'av01', /^\d+p\/|^\w+\.m3u8/],
    [h264, 'avc1', /^av1/],
  ]) {
    await plays(watch, codec);
    await watch.page.reload(); // now the first files come with the session
    await plays(watch, codec);
    assert.deepEqual(await loaded(watch, other), []);
  }
  await av1.sendPassTo('bob');
  for (const watch of [av1, h264]) {
    await watch.awaitState('revoked');
    const { width, buffered } = await watch.element();
    assert.deepEqual([width, buffered, watch.faults], [0, 0, []]);
  }
  await av1.sendPassTo('alice');
  await plays(av1, 'av01');
});

test('a decoding error falls back at the same place, and is remembered', async (t) => {
  const watch = await watching(t);
  await plays(watch, 'av01');
  await watch.page.locator('#video').evaluate((element) => {
    window.damage = true;
    element.currentTime = 18;
  });
  await plays(watch, 'avc1');
  await watch.awaitMediaTime(19);
  assert.match((await loaded(watch, /^\d+p\/\d/))[0], /\/([89]|1\d)\.m4s/);
  await watch.page.reload();
  await plays(watch, 'avc1');
  assert.deepEqual(await loaded(watch, /^av1/), []);
});

test('a phone that would drain its battery plays H.264', async (t) => {
  await plays(await watching(t, undefined, looks.phone), 'avc1');
});

test('a device that would drop frames plays H.264', async (t) => {
  const tooSlow = () => {
    navigator.mediaCapabilities.decodingInfo = async () => ({ supported: true, smooth: false, powerEfficient: false });
  };
  await plays(await watching(t, (page) => page.addInitScript(tooSlow)), 'avc1');
});

test('an edge without the playlist costs AV1 only for this visit', async (t) => {
  const watch = await watching(t, (page) => page.route(/av1\.m3u8/, (r) => r.fulfill({ status: 404 }), { times: 1 }));
  await plays(watch, 'avc1');
  await watch.page.reload();
  await plays(watch, 'av01');
});

test('viewers go on when the creator deletes AV1, and asking again explains what is needed', async (t) => {
  const studio = await studioOf(t);
  const watch = await watching(t);
  await plays(watch, 'av01');
  await watch.page.locator('#video').evaluate((element) => element.pause());
  await studio.press('Delete the AV1 version');
  await studio.press('Delete');
  await studio.page.getByText('The same picture with less data').waitFor();
  await watch.page.locator('#video').evaluate((element) => element.play());
  await plays(watch, 'avc1');
  await studio.page.getByLabel('Also encode in AV1').click();
  await studio.page.getByText('Replace the file to get AV1').waitFor();
  await snapshot(studio.page, 'av1-late.png');
});
