// A series from the studio to its viewers: its order, its page, the next episode, and an announced episode.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { assertAccessible, assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const edge = new URL(demo.play).origin;
const bin = process.env.STREAMGATE_BIN ?? new URL('../../bin/streamgate', import.meta.url).pathname;
const env = { ...process.env, STREAMGATE_SERVER: demo.origin, STREAMGATE_CA: demo.ca, STREAMGATE_TOKEN: demo.admin_token };
const cli = (...args) => execFileSync(bin, args, { env, encoding: 'utf8', stdio: 'pipe' });

const titles = ['Lofting', 'Steaming the <b>ribs</b>', 'The launch'];
const ids = [];
let series;
let browser;
let studio;
let viewer;

before(async () => {
  const film = await makeFilm('episode', 2);
  const gate = `${film}.json`;
  writeFileSync(gate, '{"public":true}');
  series = JSON.parse(cli('series', 'create', 'Boats', '--json')).id;
  for (const title of titles) ids.push(JSON.parse(cli('video', 'upload', film, '--title', title, '--gate', gate, '--wait', '--json')).video);
  for (const i of [1, 2, 0]) cli('video', 'set', ids[i], '--series', series);
  for (const id of ids.slice(0, 2)) cli('video', 'publish', id);
  browser = await openBrowser({ ...demo, context: { viewport: { width: 1280, height: 900 }, locale: 'en-GB', timezoneId: 'Europe/Berlin' } });
  studio = new StudioPage(browser.page, demo);
  viewer = new WatchPage(await browser.context.newPage());
  await studio.signIn();
});

after(async () => {
  await browser?.close();
  cli('series', 'delete', series);
  for (const id of ids) cli('video', 'delete', id);
});

/** Checks and photographs a page in light, dark and at the width of a phone. */
async function look(page, name) {
  await page.bringToFront();
  for (const [how, colorScheme, width] of [['phone', 'light', 375], ['dark', 'dark', 1280], ['light', 'light', 1280]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    await snapshot(page, `series-${name}-${how}.png`);
    const check = name.endsWith('frame') ? assertAccessible : assertNoAxeFindings; // a frame has no landmarks of its own
    await check(page, `${name}, ${how}`);
    await assertNoSidewaysScrolling(page, `${name}, ${how}`);
  }
}

const order = () => JSON.parse(cli('series', 'show', series, '--json')).videos;

test('a creator renames a series and orders it with the keyboard', async () => {
  const { page } = studio;
  await page.goto(`${demo.origin}/#/series/${series}`);
  await page.getByText(`/series/${series}`).waitFor();
  await page.locator('.row', { hasText: titles[0] }).waitFor();
  await look(page, 'studio');
  await page.getByRole('link', { name: 'Edit details, order and prices' }).click();
  await page.getByLabel('Course title').fill('Boat building');
  await page.getByLabel('Description').fill('From the first line on the floor to the launch.');
  await page.getByRole('button', { name: 'Move “Lofting” up' }).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await page.getByText('“Lofting” is now number 1 of 3.').waitFor();
  await page.getByText('All changes saved').waitFor();
  assert.deepEqual(order(), ids);
  await look(page, 'edit');

  await page.locator('.lessons li').nth(2).dragTo(page.locator('.lessons li').first(), { sourcePosition: { x: 5, y: 5 } });
  await page.getByText('“The launch” is now number 1 of 3.').waitFor();
  await page.getByLabel('Position of “The launch”').fill('3');
  await page.keyboard.press('Enter');
  await page.getByText('“The launch” is now number 3 of 3.').waitFor();
  await page.getByText('All changes saved').waitFor();
  assert.match(cli('series', 'order', series, ids[0]), /^Boat building\n[\s\S]*1 .*Lofting\n2 .*Steaming.*\n3 .*The launch\n$/);
});

test('a viewer watches an episode, is offered the next, and continues from the series’ page', async () => {
  const { page } = viewer;
  await page.bringToFront();
  await page.goto(`${edge}/series/${series}`);
  await page.getByRole('heading', { name: '2 episodes' }).waitFor();
  assert.deepEqual(await page.locator('.lessons h3').allInnerTexts(), titles.slice(0, 2));
  await page.addInitScript(() => {
    const { setInterval: every } = window; // holds the countdown, however long the checks take
    window.setInterval = (run, ms) => every(run, ms === 1000 ? 3_600_000 : ms);
  });
  await page.getByRole('link', { name: 'Start watching' }).click();
  await page.getByText('Episode 1 of 2').waitFor();
  await page.locator('#next', { hasText: titles[1] }).waitFor();
  await look(page, 'next');
  await viewer.press('cancel-next');
  await page.locator('#next').waitFor({ state: 'detached' });
  await page.getByRole('link', { name: 'Boat building' }).click();
  await page.getByText('1 watched').waitFor();
  assert.equal(await page.getByRole('link', { name: 'Continue' }).getAttribute('href'), `/watch/${ids[1]}?series=${series}`);
});

test('an announced episode counts down and turns into the video', async () => {
  const { page } = viewer;
  await page.goto(`${edge}/watch/${ids[2]}`);
  await page.getByRole('heading', { name: 'This video is not available' }).waitFor();
  await look(page, 'missing-video');

  await studio.page.bringToFront();
  await studio.page.goto(`${demo.origin}/#/video/${ids[2]}`);
  await studio.page.getByLabel('At a time').check();
  await studio.page.getByLabel('Day and time').fill('2099-12-28T18:00');
  await studio.page.getByText('Central European Standard Time').waitFor();
  await studio.press('Schedule');
  await studio.page.getByText('Scheduled for').first().waitFor();
  await look(studio.page, 'scheduled');

  const starts = 'Starts on 28 December 2099, 18:00';
  for (const [name, path] of [['page', `series/${series}`], ['announced-frame', `embed/${ids[2]}`], ['announced', `watch/${ids[2]}`]]) {
    await page.goto(`${edge}/${path}`);
    await page.getByText(starts).waitFor();
    await look(page, name);
  }
  assert.equal(await viewer.text('h1'), titles[2]);

  cli('video', 'set', ids[2], '--publish-at', new Date().toISOString());
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange'))); // asks now, not within a minute
  await viewer.awaitState('active');
  await page.waitForFunction(() => document.querySelector('streamgate-player').currentTime > 0);

  await studio.page.bringToFront();
  await studio.press('Unpublish'); // the page has noticed by itself
  await studio.page.getByRole('alertdialog', { name: /watching now/ }).getByRole('button', { name: 'Unpublish' }).click();
  await viewer.awaitState('closed');
});

test('one sign-in plays two gated episodes in a row', async () => {
  const watch = new WatchPage(await browser.context.newPage());
  const { page } = watch;
  await watch.open(`${demo.play}?series=${demo.series}`);
  await page.getByRole('button', { name: 'Sign in as alice' }).click();
  await watch.awaitFrames(5);
  await page.getByText('Episode 1 of 3').waitFor();
  await page.locator('video').first().evaluate((v) => {
    v.currentTime = v.duration - 0.5;
  });
  await page.waitForURL((url) => url.pathname === `/watch/${demo.videos[1]}`);
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  await page.close();
});

test('a long series shows a hundred episodes at a time, and keeps its page', async () => {
  const { page } = viewer;
  const videos = Array.from({ length: 950 }, (_, i) => ({ id: `v${i}`, title: `Day ${i + 1}`, duration_seconds: 60 }));
  await page.route(`**/v1/series/${series}`, (r) => r.fulfill({ json: { id: series, title: 'Logbook', videos } }));
  await page.goto(`${edge}/series/${series}`);
  await page.getByRole('heading', { name: '950 episodes' }).waitFor();
  assert.equal(await page.locator('.lessons li').count(), 100);
  await page.getByRole('button', { name: '901–950' }).click();
  await page.reload();
  await page.getByRole('heading', { name: '950 episodes' }).waitFor();
  assert.deepEqual(await page.locator('.lessons h3').allInnerTexts(), videos.slice(900).map((v) => v.title));
  await look(page, 'long');
});

test('an unknown path leads home', async () => {
  const { page } = viewer;
  assert.equal((await page.goto(`${edge}/no/such/page`)).status(), 404);
  await page.getByRole('link', { name: 'Go to the home page' }).waitFor();
  await look(page, 'missing-page');
  assert.deepEqual([...viewer.faults, ...studio.faults], []);
});
