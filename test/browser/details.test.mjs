// Chapters and the thumbnail on a video's page in the studio, and Chromium's own HLS player.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const run = promisify(execFile);
const binary = process.env.STREAMGATE_BIN ?? fileURLToPath(new URL('../../bin/streamgate', import.meta.url));
const demo = runningDemo();
const film = await makeFilm('Caulking the seams', 12);
const cli = async (...args) => (await run(binary, [...args, '--server', demo.origin, '--ca', demo.ca], { env: { ...process.env, STREAMGATE_TOKEN: demo.admin_token } })).stdout;
const video = (await cli('video', 'upload', film, '--wait')).trim();
const browser = await openBrowser(demo);
const { page } = browser;
const studio = new StudioPage(page, demo);
await studio.signIn();
await page.goto(`${demo.origin}/#/video/${video}`);
after(async () => {
  await browser.close();
  await cli('video', 'delete', video);
  await rm(dirname(film), { recursive: true });
});

/** Does something, and waits until the origin has accepted the request that it causes. */
async function saving(method, action) {
  const [answer] = await Promise.all([page.waitForResponse((r) => r.request().method() === method && r.url().includes(video)), action()]);
  assert.ok(answer.ok(), `${method}: ${answer.status()}`);
}

test('a list of chapters is shown with its notes before it is saved, and edits save themselves', async () => {
  const section = page.getByRole('region', { name: 'Chapters' });
  await studio.press('Paste or import a list');
  await studio.upload({ name: 'markers.csv', mimeType: 'text/csv', buffer: Buffer.from('Titel;Beginn\r\nGröße;0:00\r\n', 'latin1') }, 'Choose a chapter file');
  await section.getByText('1 chapter found').waitFor();
  assert.deepEqual(await section.locator('ol li').allInnerTexts(), ['0:00 Größe']);

  await page.getByLabel('Chapter list').fill('How I caulk\n1. 0:00 Cotton\n2. 0:04 - 0:12 <b>Pitch</b>\nLaunch 0:45');
  await section.getByText('2 chapters found').waitFor();
  assert.deepEqual(await section.locator('.read-notes li').allInnerTexts(), ['Line 1: It has no start time. How I caulk', 'Line 4: The video ends at 0:12. Launch 0:45']);
  assert.equal(await cli('video', 'chapters', video), '');
  await saving('PATCH', () => studio.press('Save chapters'));
  assert.equal(await cli('video', 'chapters', video), '0:00 Cotton\n0:04 <b>Pitch</b>\n');

  await studio.press('Add a chapter');
  await page.keyboard.type('1:30');
  await page.getByLabel('Title of chapter 3').fill('Paint');
  await section.getByText('The video ends at 0:12.').waitFor();
  await studio.declineToLeave();

  await studio.press('Paste or import a list');
  await page.getByLabel('Chapter list').fill('Chapters:\n0.00 Cotton\n0.08 Pitch');
  await section.getByText('Saving replaces the 3 chapters above.').waitFor();
  await studio.review('chapters', section);
  await section.getByRole('button', { name: 'Cancel' }).click();
  await saving('PATCH', () => page.getByLabel('Start of chapter 3').fill('0:02'));
  assert.equal(await cli('video', 'chapters', video), '0:00 Cotton\n0:02 Paint\n0:04 <b>Pitch</b>\n');
  assert.deepEqual(studio.faults, []);
});

test('the thumbnail is a frame that was seen first, or an upload', async () => {
  const section = page.getByRole('region', { name: 'Thumbnail' });
  await section.getByText('The automatic thumbnail is blurred').scrollIntoViewIfNeeded();
  await page.waitForFunction(() => [...document.querySelectorAll('.still img')].filter((i) => i.naturalWidth === 640).length === 3);
  await page.getByLabel('Frame at', { exact: true }).fill('1:30');
  await section.getByText('The video ends at 0:12.').waitFor();
  await studio.review('thumbnail', section);

  await page.getByLabel('Frame at', { exact: true }).fill('0:05');
  await studio.press('Show this frame');
  const frame = section.getByRole('button', { name: 'Use the frame at 0:05' });
  await saving('PUT', () => frame.click());
  await section.getByText('Your choice').waitFor();
  const bytesOf = (path) => page.evaluate(async (url) => new Uint8Array(await (await fetch(url)).arrayBuffer()).join(), path);
  assert.equal(await bytesOf(`/v1/videos/${video}/poster`), await bytesOf(await frame.locator('img').getAttribute('src')));

  await studio.upload({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from('<svg/>') }, 'Upload a picture');
  assert.ok((await page.getByText('This is an SVG drawing').boundingBox()).y > 0, 'the error is out of sight');
  await snapshot(page, 'studio-toast.png');
  await studio.press('Dismiss');
  const logo = join(dirname(film), 'logo.png');
  await run('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', 'color=black:s=40x40,format=rgba,pad=160:90:60:25:black@0', '-frames:v', '1', logo]);
  await saving('PUT', () => studio.upload(logo, 'Upload a picture'));
  const [corner, middle] = await page.evaluate(async (url) => {
    const canvas = new OffscreenCanvas(160, 90).getContext('2d');
    canvas.drawImage(await createImageBitmap(await (await fetch(url)).blob()), 0, 0);
    return [canvas.getImageData(2, 2, 1, 1).data[0], canvas.getImageData(80, 45, 1, 1).data[0]];
  }, `/v1/videos/${video}/poster`);
  assert.ok(corner > 240 && middle < 16, `background ${corner}, logo ${middle}`);

  await studio.press('Use the automatic thumbnail');
  await saving('DELETE', () => studio.press('Remove'));
  await section.getByText('The automatic thumbnail is blurred').waitFor();
  assert.deepEqual(studio.faults, []);
});

test('a video element plays the address of a session by itself', async (t) => {
  await page.goto(`${demo.edges[0]}/healthz`);
  if (!(await page.evaluate(() => document.createElement('video').canPlayType('application/vnd.apple.mpegurl')))) return t.skip('this Chromium has no HLS player');
  const gate = join(dirname(film), 'gate.json');
  await writeFile(gate, '{"public":true}');
  await cli('gate', 'set', video, gate);
  await cli('video', 'publish', video);
  const played = await page.evaluate(async (id) => {
    const { hls } = await (await fetch(`/v1/videos/${id}/sessions`, { method: 'POST' })).json();
    const element = document.body.appendChild(Object.assign(document.createElement('video'), { src: hls, muted: true, autoplay: true }));
    element.addEventListener('playing', () => { element.currentTime = 10; }, { once: true });
    await new Promise((resolve) => { element.onended = element.onerror = resolve; });
    return { error: element.error?.message, width: element.videoWidth > 0, sound: element.webkitAudioDecodedByteCount > 0, end: Math.round(element.currentTime) };
  }, video);
  assert.deepEqual(played, { error: undefined, width: true, sound: true, end: 12 });
});
