// A traced video, from its upload to taking the leaker's pass back.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { closeAll, openBuyer, openCreator } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { eventually, inspect, Shop } from './shop.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop } from './watchpage.mjs';

const ffmpeg = (...args) => promisify(execFile)('ffmpeg', ['-v', 'error', '-y', ...args]);
const demo = runningDemo();
const shop = new Shop(demo);
const other = await makeFilm('Another film', 4);
const inFolder = (name) => join(dirname(other), name);
const [film, leak] = [inFolder('Rigging.mp4'), inFolder('leak.mp4')];
// One viewer needs 20 bits, which are 80 s.
const picture = 'mandelbrot=size=480x270:rate=5:maxiter=60:end_scale=1:end_pts=300,rotate=t/9:c=gray';
await ffmpeg('-f', 'lavfi', '-i', picture, '-t', '96', '-pix_fmt', 'yuv420p', film);
const creator = await openCreator(demo, demo.wallets[0]);
const { page, pages: studio } = creator;
let viewer;

after(async () => {
  await creator.browser.close();
  if (viewer) await closeAll([viewer]);
  await rm(dirname(other), { recursive: true });
});

const see = (text) => page.getByText(text).first().waitFor({ timeout: 120_000 });

async function handIn(file) {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), studio.press('Trace a copy')]);
  await chooser.setFiles(file);
}

test('a creator uploads with tracing, reads who has leaked it, and takes the pass back', { timeout: 600_000 }, async () => {
  await studio.signIn();
  await page.getByText('Upload options').click();
  await page.getByLabel('Watermark each viewer’s copy').check();
  await studio.review('tracing-upload');
  await studio.upload(film);
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Riggers');
  await studio.press('Create pass and publish');
  const link = await page.getByRole('link', { name: 'See it as a stranger does' }).getAttribute('href', { timeout: 120_000 });
  const id = link.split('/').at(-1);
  await page.getByRole('link', { name: 'Sell passes', exact: true }).click();
  const [pass] = /0x\w{40}/.exec(page.url());

  viewer = await openBuyer(demo);
  const { address } = viewer.client.account;
  const order = await shop.api('POST', `/v1/passes/${pass}/claim_links`, { order_id: '1042', name: 'Mallory <b>' });
  await shop.api('POST', '/v1/claims', { secret: order.url.split('#').at(-1), wallet: address });
  await page.goto(`${demo.origin}/#/video/${id}`);
  await page.getByLabel('Show the viewer’s address over the picture').click();
  await eventually('the edge has the whole video and the overlay', async () => {
    const facts = await shop.call('GET', link.replace('/watch/', '/v1/videos/'));
    const { claim_links: links } = await shop.api('GET', `/v1/passes/${pass}/claim_links`);
    return facts.viewer_overlay && !facts.ready_seconds && links[0].state === 'claimed';
  });

  const playlist = viewer.page.waitForRequest(/\/play\/[^/]+\//, { timeout: 0 });
  await viewer.watch.open(link);
  await viewer.watch.press('wallet:Purse');
  await viewer.watch.awaitState('active');
  await loop(viewer.page);
  await viewer.watch.awaitFrames(3);
  await viewer.page.getByText('has an invisible mark that identifies you').waitFor();
  const shown = await viewer.page.locator('#viewer').getAttribute('data-text');
  assert.equal(shown.toLowerCase(), `${address.slice(0, 6)}…${address.slice(-4)}`.toLowerCase());
  await inspect(viewer.page, 'tracing-watch');

  // The viewer saves the video with the address of its playlist.
  const [folder] = /^.*\/play\/[^/]+\//.exec((await playlist).url());
  await ffmpeg('-i', `${folder}master.m3u8`, '-map', '0:v:0', '-vf', 'scale=400:-2', '-preset', 'veryfast', leak);

  await writeFile(inFolder('notes.mp4'), 'not a film');
  await handIn(inFolder('notes.mp4'));
  await see('The copy could not be read');
  await handIn(other);
  await see('The copy names nobody');
  await studio.review('tracing-nobody');
  await handIn(leak);
  await see('Reading the watermark');
  await studio.press('Cancel');
  await handIn(leak);
  await see('Reading the watermark');
  await page.reload();
  await see('The copy came from Mallory <b>');
  await see('Order 1042');

  // While the link is replaced, the wallet may be a thief's.
  const replaced = await shop.api('POST', `/v1/passes/${pass}/claim_links:replace`, { order_id: '1042' });
  await page.reload();
  await see('whose owner is not known');
  await studio.review('tracing-doubt');
  assert.equal(await page.getByText(/Mallory|Cancel order/).count(), 0);
  await shop.api('POST', '/v1/claims', { secret: replaced.url.split('#').at(-1), wallet: address });
  await page.reload();
  await see('The copy came from Mallory <b>');

  await page.getByRole('button', { name: 'Cancel order' }).waitFor();
  await studio.review('tracing-named');
  await page.getByRole('button', { name: 'Cancel order' }).click();
  await page.getByRole('alertdialog').getByRole('button').first().click();
  await viewer.watch.awaitState('revoked');
  assert.equal(await viewer.page.locator('#viewer').getAttribute('data-text'), '');
});

test('the creator is warned before the file changes, and keeps it for tracing', { timeout: 600_000 }, async () => {
  await page.reload();
  await studio.upload(other, 'Replace the file');
  const question = page.getByRole('alertdialog');
  const keep = question.getByLabel('Keep the old file for tracing');
  assert.ok(await keep.isChecked());
  await keep.uncheck();
  await see('After a day, copies of the old file cannot be traced.');
  await keep.check();
  await studio.review('tracing-replace', question);
  await question.getByRole('button', { name: 'Replace the file' }).click();

  const release = page.getByRole('button', { name: 'Stop keeping it' });
  await release.waitFor({ timeout: 120_000 });
  await studio.review('tracing-kept', release);
  await release.click();
  await question.getByRole('button', { name: 'Stop keeping it' }).click();
  await page.getByRole('button', { name: 'Keep it for tracing' }).waitFor();
});
