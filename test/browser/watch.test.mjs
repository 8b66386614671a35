// The watch page around the picture: links to a moment, chapters, the description, captions to save, phones, and its console.
import assert from 'node:assert/strict';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command, publish } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = await makeFilm('Three oars', 24);
const video = publish(demo, film, JSON.stringify({ allow: [demo.wallets.find((w) => w.name === 'alice').address] }));
const link = `${demo.edges[0]}/watch/${video}`;
const captions = 'WEBVTT\n\n00:00:01.000 --> 00:00:10.000\nOne plank\n\n00:00:22.000 --> 00:00:23.000\nThree oars\n';
const browser = await openBrowser({ ...demo, context: { permissions: ['clipboard-read', 'clipboard-write'] } });
after(async () => {
  await browser.close();
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});
const { page } = browser;
const watch = new WatchPage(page);
const logged = [];
page.on('console', (m) => ['error', 'warning'].includes(m.type()) && logged.push(`${m.text()} ${m.location().url}`));

const firstFrame = async () => (await (await page.waitForFunction(() => window.observed.frames[0])).jsonValue()).mediaTime;
async function pauseAt(seconds) {
  await page.locator('#bar').waitFor();
  await page.locator('#video').evaluate((v, to) => {
    v.pause();
    v.currentTime = to;
    return new Promise((done) => v.addEventListener('seeked', done, { once: true }));
  }, seconds);
}

test('a link to a moment outlasts the sign-in', async () => {
  const [chapters, vtt] = ['chapters.txt', 'oars.vtt'].map((name) => join(dirname(film), name));
  await Promise.all([writeFile(chapters, '0:00 The plank\n0:06 The blade\n0:18 <b>Oil</b>\n'), writeFile(vtt, captions)]);
  command(demo, ['captions', 'add', video, vtt, '--language', 'en']);
  command(demo, ['video', 'set', video, '--chapters', chapters, '--description', 'Plans (https://boats.example/oar_(wood)). <img src=x>\nThe blade is at 0:07.']);
  await watch.open(`${link}#t=0m17s`);
  await watch.signInAs('alice');
  assert.equal(Math.round(await firstFrame()), 17);
});

test('a link wins over resuming, and nothing before it is loaded', async () => {
  await pauseAt(5);
  await page.goto(`${link}?t=0:15`);
  assert.equal(Math.round(await firstFrame()), 15);
  assert.deepEqual((await watch.media()).filter((r) => /^key\/[01]$|\/[0-3]\.m4s$/.test(r.path)), []);
  await page.goto(`${link}?t=1m30s`);
  assert.ok((await firstFrame()) < 12, 'a time past the end does not start at the beginning');
});

test('chapters, links and times can be pressed, and the moment can be copied', async () => {
  await pauseAt(19.5);
  assert.deepEqual(await page.locator('.chapter-mark').evaluateAll((all) => all.map((m) => Math.round(Number.parseFloat(m.style.left)))), [25, 75]);
  assert.equal(await watch.text('#bar .chapter'), '<b>Oil</b>');
  assert.equal(await watch.text('#bar .time'), '0:19 / 0:24');
  const plans = page.getByRole('link', { name: 'https://boats.example/oar_(wood)', exact: true });
  assert.equal(await plans.getAttribute('rel'), 'noopener nofollow ugc');
  assert.equal(await page.locator('#about img').count(), 0);
  await page.locator('#about').getByRole('button', { name: 'Copy link at current time' }).click();
  await page.getByText('Link copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), `${link}?t=19`);
  await page.locator('#seek').hover();
  await page.locator('#preview', { hasText: 'The blade' }).waitFor();
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    await snapshot(page, `watch-${colorScheme}.png`, { fullPage: true });
    await assertNoAxeFindings(page, colorScheme);
  }
  await watch.press('big-play');
  await page.locator('#big-play').waitFor({ state: 'hidden' });
  await page.getByRole('link', { name: '0:07' }).click();
  await page.locator('#about [aria-current="true"]', { hasText: 'The blade' }).waitFor();
});

test('a viewer saves all captions at once', async () => {
  await pauseAt(7);
  await watch.press('settings');
  const [download] = await Promise.all([page.waitForEvent('download'), watch.press('download-captions')]);
  assert.equal(download.suggestedFilename(), 'Three oars.en.vtt');
  const saved = join(dirname(film), 'saved.vtt');
  await download.saveAs(saved);
  assert.equal(await readFile(saved, 'utf8'), captions);
  await snapshot(page, 'watch-settings.png');
  await page.keyboard.press('Escape');
});

test('on a phone, the player and its settings are in sight', async () => {
  for (const [name, viewport] of Object.entries({ upright: { width: 375, height: 667 }, sideways: { width: 740, height: 360 } })) {
    await page.setViewportSize(viewport);
    await page.evaluate(() => scrollTo(0, 0));
    const inSight = (selector) => page.locator(selector).evaluate((e) => {
      const box = e.getBoundingClientRect();
      return box.top >= 0 && box.bottom <= innerHeight + 1 && box.right <= innerWidth + 1 && e.scrollHeight <= e.clientHeight + 1;
    });
    for (const part of ['#frame', '[data-action="full-screen"]']) assert.ok(await inSight(part), `${part}, ${name}`);
    await snapshot(page, `watch-${name}.png`);
    await assertNoSidewaysScrolling(page, name);
    await watch.press('settings');
    await snapshot(page, `watch-${name}-settings.png`);
    assert.ok(await inSight('#menu'), `the settings, ${name}`);
    await assertNoAxeFindings(page, name);
    await watch.press('close-settings');
  }
});

test('the console has stayed quiet', () => assert.deepEqual([...logged, ...watch.faults], []));
