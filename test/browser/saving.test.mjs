// What a creator types survives a lost connection, an ended session, a slow origin and a new file.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [film, shorter] = await Promise.all([makeFilm('Oars', 12), makeFilm('Oars, cut', 4)]);
const video = command(demo, ['video', 'upload', film, '--wait']).trim();
command(demo, ['gate', 'set', video, '-'], '{"public":true}');
const browser = await openBrowser({ ...demo, context: { timezoneId: 'Asia/Tokyo' } });
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
await studio.signIn();
await page.goto(`${demo.origin}/#/video/${video}`);
after(async () => {
  await browser.close();
  command(demo, ['video', 'delete', video]);
  await Promise.all([film, shorter].map((f) => rm(dirname(f), { recursive: true })));
});

const [title, description] = ['Title', 'Description'].map((name) => page.getByLabel(name, { exact: true }));
const see = (text) => page.getByText(text).waitFor();
const stored = () => studio.api('GET', `/v1/videos/${video}`);

test('a text that is typed offline stays, and is saved when the connection is back', async () => {
  await description.waitFor();
  await page.route('**/v1/**', (route) => route.abort('internetdisconnected'));
  await description.fill('One plank');
  await studio.declineToLeave();
  await see('Not saved. The studio does not answer.');
  await studio.review('offline', title);
  await page.unrouteAll();
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await see('All changes saved');
  assert.equal((await stored()).description, 'One plank');
});

test('a text that is typed as the session ends is saved after signing in again', async () => {
  await title.fill(''); // unsaved work, whichever request notices first
  await studio.api('POST', '/v1/logout');
  await title.evaluate((input) => {
    input.value = 'Three oars';
    input.dispatchEvent(new Event('input'));
  });
  await see('Your session has ended');
  assert.ok(await title.isHidden());
  await studio.review('ended');
  await studio.enterToken();
  await studio.heading('Three oars').waitFor();
  assert.equal((await stored()).title, 'Three oars');
});

test('a schedule names its time zone, and is not lost by leaving', async () => {
  await page.getByLabel('At a time').check();
  await see('Japan Standard Time');
  await studio.declineToLeave();
  await page.getByLabel('Now', { exact: true }).check();
});

test('publishing waits for the title, however slowly it is saved', async () => {
  await title.fill('');
  await studio.press('Publish now');
  await see('The video was not published');
  let release;
  const pressed = new Promise((resolve) => { release = resolve; });
  await page.route(`**/v1/videos/${video}`, (route) => pressed.then(() => route.continue()), { times: 1 });
  await title.fill('Oars of spruce');
  const published = page.waitForResponse(/:publish$/);
  await studio.press('Publish now');
  release();
  assert.equal((await (await published).json()).title, 'Oars of spruce');
});

test('the audience chart follows a shorter file, and a chapter that is being typed stays', async () => {
  const watch = new WatchPage(await browser.context.newPage());
  await watch.open((await stored()).watch_url);
  await watch.awaitMediaTime(9);
  await watch.page.goto('about:blank');
  await watch.page.close();
  const chart = page.locator('.retention');
  // Edges report once a minute, and the chart asks every 15 s.
  await chart.getByText('0:10').waitFor({ timeout: 120_000 });
  await studio.press('Add a chapter');
  await studio.upload(shorter, 'Replace the file');
  await chart.getByText('Plays of the earlier file are included').waitFor();
  assert.equal(await chart.getByText('0:10').count(), 0);
  const [area, panel] = await Promise.all([chart.locator('.area'), chart].map((e) => e.boundingBox()));
  assert.ok(area.x + area.width <= panel.x + panel.width, 'the chart runs out of its panel');
  await page.getByLabel('Title of chapter 1').fill('The plank');
  await see('the video was trimmed or replaced, so check your times'); // the chapter was begun for the earlier file
  await studio.press('Overwrite');
  await studio.goTo('Videos');
  await studio.heading('Videos').waitFor();
  assert.deepEqual((await stored()).chapters, [{ start: 0, title: 'The plank' }]);
  assert.deepEqual(studio.faults, []);
});
