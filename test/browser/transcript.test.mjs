// The transcript of a gated lesson with uploaded captions.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, before, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command, operate } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import {
  awaitTranscript,
  openTranscript,
  pressMatch,
  searchTranscript,
  toggleTranscript,
  transcriptLines,
} from './transcript.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const watch = new WatchPage(await browser.context.newPage());
const { page } = watch;
const video = page.locator('video').first();
const wholeTracks = '**/all.vtt';
const requested = [];
page.on('request', (r) => requested.push(r.url()));

const english = Array.from({ length: 30 }, (_, i) => `Step ${i}: pass the working end around the standing part.`);
english[1] = '<i>Slowly</i> &amp; &lt;img src=x onerror=alert(1)&gt;';
english[12] = 'We met at the Café';
english[13] = 'Müller, by the harbour.';
english[24] = 'The cafe muller was closed.';

function vttOf(lines, secondsEach = 1) {
  const clock = (line) => new Date(1000 * secondsEach * line).toISOString().slice(11, 23);
  return `WEBVTT\n${lines.map((text, i) => `\n${clock(i)} --> ${clock(i + 1)}\n${text}\n`).join('')}`;
}

async function upload(title, seconds) {
  const film = await makeFilm(title, seconds, '320x180');
  const uploaded = JSON.parse(command(demo, ['video', 'upload', film, '--wait', '--json']));
  await rm(dirname(film), { recursive: true });
  return uploaded.video;
}

async function addCaptions(id, language, lines) {
  const request = { method: 'POST', headers: { 'Content-Type': 'text/vtt' }, body: vttOf(lines) };
  const url = `/v1/videos/${id}/captions?language=${language}`;
  assert.ok(await studio.page.evaluate(async (args) => (await fetch(...args)).ok, [url, request]));
}

const pauseAt = (seconds) =>
  video.evaluate((v, at) => {
    v.pause();
    v.currentTime = at;
  }, seconds);

/** Waits until the line that starts at a time is marked, and says whether the list shows all of it. */
async function isCurrentInView(start) {
  const row = page.locator(`#transcript [aria-current][data-start="${start}"]`);
  await row.waitFor();
  return row.evaluate((e) => {
    const list = e.closest('#transcript-lines').getBoundingClientRect();
    const { top, bottom } = e.getBoundingClientRect();
    return top >= list.top - 1 && bottom <= list.bottom + 1;
  });
}

async function assertEmpty() {
  await awaitTranscript(page, 'empty');
  assert.doesNotMatch(await page.content(), /standing part|harbour/);
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  assert.doesNotMatch(stored, /standing part|harbour/);
}

before(async () => {
  await studio.signIn();
  const { gate, series } = await studio.api('GET', `/v1/videos/${demo.video}`);
  const id = await upload('The bowline', english.length);
  const at = `/v1/videos/${id}`;
  await addCaptions(id, 'de', ['Der Palstek hält.']);
  await addCaptions(id, 'en', english);
  await studio.api('PUT', `${at}/gate`, gate);
  await studio.api('PATCH', at, { series, description: 'A loop that never slips.' });
  while ((await studio.api('GET', `${at}/captions`)).pending) await page.waitForTimeout(100); // it has no event
  await studio.api('POST', `${at}:publish`, {});

  await watch.open((await studio.api('GET', at)).watch_url);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await loop(page);
});

after(() => browser.close());

test('a video without captions offers no transcript', async () => {
  const at = `/v1/videos/${await upload('Silence', 2)}`;
  await studio.api('PUT', `${at}/gate`, { public: true });
  await studio.api('POST', `${at}:publish`, {});

  const other = await browser.context.newPage();
  await other.goto((await studio.api('GET', at)).watch_url);
  await other.locator('body[data-state="active"] #facts dd', { hasText: 'active' }).waitFor({ state: 'attached' });
  assert.equal(await other.locator('#transcript').count(), 0);
  await other.close();
});

test('code and text load when the panel opens, and a failure can be retried', async () => {
  const lazy = () => requested.filter((url) => /\/all\.vtt|\/assets\/panel-/.test(url));
  await page.locator('#transcript').waitFor();
  await watch.awaitFrames(5);
  assert.deepEqual(lazy(), []);

  await page.route(wholeTracks, (route) => route.fulfill({ status: 503 }), { times: 1 });
  await toggleTranscript(page);
  await page.getByText('The transcript could not be loaded.').waitFor();
  await watch.press('transcript-retry');
  await awaitTranscript(page, 'shown');
  assert.equal(lazy().length, 4); // script, styles and two attempts
});

test('it starts in the viewer’s language, and markup stays text', async () => {
  const lines = await transcriptLines(page);
  assert.equal(lines.length, english.length);
  assert.equal(lines[1], 'Slowly & <img src=x onerror=alert(1)>');
  assert.equal(await page.locator('#transcript img').count(), 0);
});

test('it starts with the captions that are shown, and offers the others', async () => {
  await toggleTranscript(page);
  await page.locator('[data-action="settings"]').dispatchEvent('click');
  await page.locator('[data-choice="captions"]').selectOption({ index: 1 });
  await page.keyboard.press('Escape');
  await openTranscript(page);
  assert.deepEqual(await transcriptLines(page), ['Der Palstek hält.']);

  await page.locator('#transcript-track').selectOption({ index: 1 });
  await awaitTranscript(page, 'shown');
  assert.equal((await transcriptLines(page)).length, english.length);
});

test('it follows the picture until the viewer scrolls', async () => {
  await pauseAt(19.5);
  await video.evaluate((v) => v.play());
  assert.ok(await isCurrentInView(21));
  assert.equal(await page.evaluate(() => scrollY), 0);

  await page.locator('#transcript-lines').evaluate((list) => list.scrollTo(0, 0));
  await pauseAt(27.5);
  assert.equal(await isCurrentInView(27), false);
  await watch.press('transcript-follow');
  assert.ok(await isCurrentInView(27));
});

test('a search ignores accents and line ends, and a press lands within a second', async () => {
  assert.equal(await searchTranscript(page, 'zebra'), 'No matches');
  assert.equal(await searchTranscript(page, ''), '');
  await page.keyboard.type('CAFE muller');
  assert.equal(await watch.text('#transcript-count'), '1 of 2');
  assert.deepEqual(await page.locator('mark[data-selected]').allTextContents(), ['Café', 'Müller']);
  assert.equal(await page.evaluate(() => document.fullscreenElement), null, 'f is a shortcut of the player');

  await watch.press('next-match');
  assert.equal(await watch.text('#transcript-count'), '2 of 2');
  const { start, landed } = await pressMatch(page);
  assert.equal(start, 24);
  assert.ok(Math.abs(landed - start) < 1, `landed at ${landed} s`);
});

test('the list is one tab stop, and works with the keyboard', async () => {
  await pauseAt(24.5);
  await page.locator('[data-action="next-match"]').focus();
  for (const key of ['Tab', 'Home', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  assert.ok(await isCurrentInView(2));
  assert.equal(await page.locator('#transcript-lines [tabindex="0"]').count(), 1);
});

test('it is accessible and fits, in light and dark and on a phone', async () => {
  await pauseAt(13.5);
  for (const width of [390, 1280]) {
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 844 });
      await page.locator(`${width === 390 ? '.under' : '.side'} #transcript`).waitFor();
      await searchTranscript(page, 'cafe muller');
      await snapshot(page, `transcript-${width}-${colorScheme}.png`);
      assert.ok(await isCurrentInView(13));
      await assertNoAxeFindings(page, `${width} px, ${colorScheme}`);
      await assertNoSidewaysScrolling(page, `${width} px, ${colorScheme}`);
    }
  }
});

test('it empties at a sale, and returns with the pass', async () => {
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await assertEmpty();
  await snapshot(page, 'transcript-revoked.png');

  await watch.sendPassTo('alice');
  await awaitTranscript(page, 'shown');
  assert.equal((await transcriptLines(page)).length, english.length);
});

test('a response that arrives after a cut-off is dropped', async () => {
  await toggleTranscript(page);
  await awaitTranscript(page, 'empty');
  const late = await page.evaluateHandle(() => {
    const { fetch } = window;
    const { promise, resolve } = Promise.withResolvers();
    window.fetch = (url, options) => (String(url).endsWith('/all.vtt') ? promise : fetch(url, options));
    return (vtt) => {
      window.fetch = fetch;
      resolve({ ok: true, text: async () => vtt });
    };
  });
  await toggleTranscript(page);
  await awaitTranscript(page, 'loading');

  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await late.evaluate((answer, vtt) => answer(vtt), vttOf(english));
  await assertEmpty();

  await watch.sendPassTo('alice');
  await awaitTranscript(page, 'shown');
});

test('in three hours of captions, only the lines near the view exist', async () => {
  const lines = Array.from({ length: 5400 }, (_, i) => `Line ${i} of a very long lecture about knots`);
  await toggleTranscript(page);
  await awaitTranscript(page, 'empty');
  await page.route(wholeTracks, (route) => route.fulfill({ body: vttOf(lines, 2) }), { times: 1 });
  await openTranscript(page);

  assert.equal(await searchTranscript(page, 'lecture'), '1 of 5,400');
  await watch.press('previous-match');
  await page.locator('[data-start="10798"] mark[data-selected]').waitFor();
  assert.ok((await transcriptLines(page)).length <= 240);

  await page.locator('#transcript-lines').evaluate((list) => list.scrollTo(0, list.scrollHeight / 2));
  await page.locator('#transcript-lines span', { hasText: 'Line 2700 ' }).locator('mark').waitFor();
  await pauseAt(20.5);
  await watch.press('transcript-follow');
  assert.ok(await isCurrentInView(20));
  await page.keyboard.press('End');
  assert.match(await page.locator('#transcript :focus').textContent(), /^2:59:58 Line 5399/);
  await snapshot(page, 'transcript-long.png');
});

test('a request that hangs is repeated at the next edge', async () => {
  await toggleTranscript(page);
  await awaitTranscript(page, 'empty');
  await page.route(`${new URL(page.url()).origin}/${wholeTracks}`, () => undefined);
  await toggleTranscript(page);
  await awaitTranscript(page, 'loading');

  operate(demo, 'drain');
  await awaitTranscript(page, 'shown');
  assert.equal((await transcriptLines(page)).length, english.length);
});

test('signing out empties it before the edge has answered', async () => {
  await toggleTranscript(page);
  await awaitTranscript(page, 'empty');
  await openTranscript(page);
  await page.route('**/v1/auth/**', () => undefined);
  await watch.press('sign-out');
  await assertEmpty();
  assert.equal(await watch.state(), 'active');
  assert.deepEqual(watch.faults, []);
});
