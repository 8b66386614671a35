// A creator trims the recording of a show and gives it a trailer, as docs/editing.md says. A stranger watches that, buys
// a pass, and continues. The tests are steps of one story, and run in order.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { closeAll, openBuyer, openPhone } from './customers.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { camera, startFFmpeg } from './encoder.mjs';
import { Guide } from './guide.mjs';
import { snapshot } from './screenshots.mjs';
import { eventually } from './shop.mjs';
import { story } from './story.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const desk = { viewport: { width: 1280, height: 800 }, colorScheme: 'light' };
const [film, site, creator] = await Promise.all([makeFilm('Teaser', 4, '320x180'), startSite(demo), openBuyer(demo, {}, undefined, desk)]);
const { page } = creator;
const studio = new StudioPage(page, demo);
const guide = new Guide('editing.md');
const viewers = [];
after(async () => {
  await Promise.all([site.stop(), creator.browser.close(), rm(dirname(film), { recursive: true })]);
  await closeAll(viewers);
  assert.deepEqual(studio.faults, []);
});

const reads = (words, timeout) => page.getByText(words).first().waitFor({ timeout });
const section = (name) => page.getByRole('region', { name, exact: true });
const transcoding = 180_000; // ms; only detects a hang
let id;
let link;

async function meet(opening) {
  const viewer = await opening;
  viewers.push(viewer);
  return viewer;
}

async function review(viewer, name) {
  await snapshot(viewer.page, `trailer-${name}.png`);
  await assertNoAxeFindings(viewer.page, name);
  await assertNoSidewaysScrolling(viewer.page, name);
}

/** Plays the trailer, and returns its video element once that shows a picture. */
async function playTrailer(where) {
  await where.getByRole('button', { name: guide.says('Watch the trailer') }).click();
  const video = where.getByRole('region', { name: 'Trailer' }).locator('video');
  await video.evaluate((v) => {
    v.loop = true; // however long the test takes
    return new Promise((done) => v.requestVideoFrameCallback(done));
  });
  return video;
}

/** Stops the studio's preview at a time, as dragging its seek bar does. */
async function pausePreviewAt(seconds) {
  const preview = page.frameLocator('iframe').locator('video');
  await eventually('the preview has a picture', () => preview.evaluate((v) => v.readyState > 1));
  await preview.evaluate((v, at) => {
    v.pause();
    v.currentTime = at;
  }, seconds);
}

step('the recording of a show is trimmed in the playing video', async (t) => {
  await studio.signIn();
  await page.getByRole('link', { name: 'Go live' }).click();
  await page.getByLabel('Title').fill('Harbour night');
  await studio.press('Create the show');
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Harbour ticket');
  await studio.press('Create pass', false);
  await studio.press('Show the key');
  const [server, key] = await page.locator('.show .copy code').allInnerTexts();
  id = new URL(page.url()).hash.split('/')[2];
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await page.getByText('The show starts as soon as your encoder sends.', { exact: true }).waitFor();
  await startFFmpeg(t, `${server}/${key}`, ['-re', ...camera('640x360'), '-t', '20']).ended;
  await studio.press('End the show');
  await studio.press('End');
  link = await page.locator('.side .copy code', { hasText: '/watch/' }).first().innerText();

  await guide.see(page, 'Trim');
  await page.getByRole('button', { name: guide.says('Choose the part to keep') }).click({ timeout: transcoding });
  await guide.press(page, 'Pick the start in the video');
  await pausePreviewAt(3.5);
  await page.getByRole('button', { name: `${guide.says('Start here')} (0:03)` }).click();
  await pausePreviewAt(17.5);
  await page.getByRole('button', { name: `${guide.says('End here')} (0:17)` }).click();
  const [start, end] = ['Start', 'End'].map((name) => section('Trim').getByLabel(name, { exact: true }));
  assert.deepEqual([await start.inputValue(), await end.inputValue()], ['0:03.48', '0:17.52']);
  await studio.press('Start one frame later');
  assert.equal(await start.inputValue(), '0:03.52');

  await end.fill('1:00');
  await reads('The video ends at 0:');
  assert.ok(await page.getByRole('button', { name: 'Trim the video' }).isDisabled());
  await end.fill('0:17.52');
  await reads('You keep 0:14 of');
  await eventually('both frames are shown', () => section('Trim').locator('img').evaluateAll((all) => all.every((i) => i.naturalWidth > 0)));
  await studio.review('trim', section('Trim'));
  await section('Trim').screenshot({ path: await guide.pathOf('trim') });

  await guide.press(page, 'Trim the video');
  await guide.press(page, 'Trim');
  await reads('The video is now 0:14 long.', transcoding);
});

step('a second trim is undone', async () => {
  await studio.press('Choose the part to keep');
  await section('Trim').getByLabel('End', { exact: true }).fill('0:02');
  await studio.press('Trim the video');
  await reads('Keep 0:02 of 0:14?');
  await guide.press(page, 'Trim');
  await reads('The video is now 0:02 long.', transcoding);

  await reads('Earlier file 3 (0:14)');
  await guide.press(page, 'Undo the last change');
  const question = page.getByRole('alertdialog');
  await studio.review('undo', question);
  await guide.press(question, 'Bring it back');
  await reads('The video is now 0:14 long.');
});

step('a fourth change says which file it would delete', async () => {
  await reads('The next trim or replacement deletes it.');
  await studio.press('Choose the part to keep');
  await section('Trim').getByLabel('End', { exact: true }).fill('0:02');
  await studio.press('Trim the video');
  await reads('To make room, this deletes earlier file 1 (');

  const question = page.getByRole('alertdialog');
  await studio.review('trim-room', question);
  await question.getByRole('button', { name: 'Cancel' }).click();
});

step('the owner downloads it', async () => {
  await guide.see(page, 'The file');
  const [download] = await Promise.all([page.waitForEvent('download'), guide.press(page, 'Download')]);
  assert.equal(download.suggestedFilename(), 'Harbour night.mp4');
  const file = `${dirname(film)}/download.mp4`;
  await download.saveAs(file);
  const query = ['-v', 'error', '-select_streams', 'v', '-show_entries', 'stream=nb_frames,duration', '-of', 'csv=p=0'];
  const { stdout } = await promisify(execFile)('ffprobe', [...query, file]);
  assert.equal(stdout.trim(), '14.000000,350');
});

step('its beginning becomes the trailer, and passes go on sale', async () => {
  await guide.see(page, 'Trailer');
  await guide.field(page, 'Length of the trailer').fill('0:06');
  await guide.press(page, 'Make a trailer from the beginning');
  await reads('Everybody will be able to watch “Harbour night” up to 0:06');
  await guide.press(page, 'Make the trailer');
  await reads('Everybody can watch it', transcoding);
  await studio.review('trailer', section('Trailer'));

  await studio.goTo('Passes');
  await page.getByRole('link', { name: 'Harbour ticket', exact: true }).click();
  await page.getByRole('link', { name: 'Sales' }).click();
  await studio.press('Sell passes');
  await page.getByLabel('Price in ETH').fill('0.02');
  await page.getByLabel('Number of passes').fill('50');
  await page.getByLabel('Your wallet, which gets the money').fill(creator.client.account.address);
  await studio.press('Start the sale');
  await studio.press('Confirm and start');
  await reads('offered with 1 video');
});

step('a stranger watches the trailer, buys a pass, and continues where it ended', async () => {
  const stranger = await meet(openBuyer(demo));
  const media = [];
  stranger.page.on('request', (r) => r.url().includes('/play/') && media.push(r.url()));
  await stranger.watch.open(link);
  await stranger.page.getByRole('button', { name: 'Watch the trailer' }).waitFor();
  await review(stranger, 'sign-in');
  await playTrailer(stranger.page);
  await review(stranger, 'playing');
  await stranger.page.getByRole('button', { name: 'Close the trailer' }).click();
  await stranger.reads('Sign in to buy one.');

  await stranger.signIn();
  const buy = stranger.page.getByRole('button', { name: 'Buy Harbour ticket for 0.02 ETH' });
  await buy.waitFor();
  await review(stranger, 'refusal');
  await (await playTrailer(stranger.page)).evaluate((v) => {
    v.loop = false;
  });
  await buy.waitFor();
  assert.ok(await buy.evaluate((b) => b.matches(':focus')), 'the offer follows the trailer');
  assert.ok(media.length > 0 && !media.some((url) => /\/\w+-3\//.test(url)), 'no file of the film was requested');

  await buy.click();
  await stranger.watch.awaitState('active');
  await stranger.watch.awaitFrames(1);
  const [{ mediaTime }] = await stranger.watch.frames();
  assert.ok(Math.abs(mediaTime - 6) < 0.5, `the film continues at ${mediaTime} s`);
});

step('it plays in an embed and in the countdown, and is not offered once it is gated', async () => {
  await studio.api('PUT', `/v1/videos/${id}/sites`, { sites: [site.url] });
  const { trailer } = await studio.api('GET', `/v1/videos/${id}`);
  await eventually('the trailer may be shown there too', async () => (await studio.api('GET', `/v1/videos/${trailer}`)).sites);
  const visitor = await meet(openPhone(demo, { context: desk }));
  const edge = new URL(link).origin;
  const code = `<script type="module" src="${edge}/embed.js"></script><streamgate-player video="${id}"></streamgate-player>`;
  await visitor.page.goto(pageOf(site, code));
  await visitor.page.getByRole('button', { name: 'Sign in to watch' }).click();
  await playTrailer(visitor.page);
  await visitor.page.keyboard.press('Escape');
  await visitor.page.getByRole('button', { name: 'Watch the trailer' }).waitFor();
  await visitor.page.goto(pageOf(site, `<iframe title="Film" src="${edge}/embed/${id}?autoplay" width="640" height="360"></iframe>`));
  await playTrailer(visitor.page.frameLocator('iframe'));
  await snapshot(visitor.page, 'trailer-frame.png');

  await studio.api('POST', `/v1/videos/${id}:unpublish`, {});
  await studio.api('PATCH', `/v1/videos/${id}`, { publish_at: new Date(Date.now() + 86_400_000), announce: true });
  await eventually('the countdown offers the trailer', async () => {
    const facts = await Promise.all([id, trailer].map((v) => visitor.page.request.get(`${edge}/v1/videos/${v}`, { ignoreHTTPSErrors: true })));
    return facts.every((f) => f.ok()) && (await facts[0].json()).upcoming;
  });
  await visitor.page.goto(link);
  await visitor.page.locator('#notice').getByRole('button', { name: 'Watch the trailer' }).waitFor();
  await review(visitor, 'countdown');
  await playTrailer(visitor.page);
  await visitor.page.getByRole('button', { name: 'Close the trailer' }).click();
  await visitor.page.getByRole('timer').waitFor();

  await studio.api('PUT', `/v1/videos/${trailer}/gate`, { allow: [creator.client.account.address] });
  await page.goto(`${demo.origin}/#/video/${id}`);
  await reads('It is not public any more.');
  await Promise.all([visitor.page.waitForResponse(`**/v1/videos/${trailer}`).then((r) => r.finished()), visitor.page.reload()]);
  await visitor.page.getByRole('timer').waitFor();
  assert.equal(await visitor.page.getByRole('button', { name: 'Watch the trailer' }).count(), 0);
});

step('a clip is a new draft', async () => {
  await studio.press('Choose the part to keep');
  await section('Trim').getByLabel('Start', { exact: true }).fill('0:10');
  await reads('If this removes anything that its trailer shows');
  await guide.press(page, 'Save as a new clip');
  await studio.heading('Harbour night (clip)').waitFor();
  await reads('0:04, 640 × 360', transcoding);
  guide.assertFollowed();
});

step('a video is fetched from a link, and becomes the trailer of a series', async (t) => {
  const files = createServer(async (req, res) => res.end(req.url === '/Teaser.mp4' ? await readFile(film) : '<html>Sign in'));
  await once(files.listen(0, '127.0.0.1'), 'listening');
  t.after(() => files.close());
  const at = `http://127.0.0.1:${files.address().port}`;
  await studio.goTo('Videos');
  await page.getByText('Upload from a link').click();
  await page.getByLabel('Link to the video file').fill(`${at}/share`);
  await studio.press('Fetch the file');
  await reads('The address leads to a web page');
  await studio.review('address');
  await page.getByLabel('Link to the video file').fill(`${at}/Teaser.mp4`);
  await studio.press('Fetch the file');
  await page.getByText('Everybody with the link').click();
  await studio.press('Publish');
  await page.getByRole('link', { name: 'See it as a stranger does' }).waitFor({ timeout: transcoding });
  await eventually('it is published', async () => (await studio.api('GET', '/v1/videos?q=Teaser')).videos[0].state === 'published');

  await page.goto(`${demo.origin}/#/series/${demo.series}`);
  await page.getByRole('link', { name: 'Edit details, order and prices' }).click();
  await page.getByText('Cover and trailer').click();
  await page.getByLabel('Or use a public video').selectOption({ label: 'Teaser' });
  await studio.press('Use as the trailer');
  await reads('Everybody can watch it');
  await studio.review('series-trailer', section('Trailer'));
  const stranger = await meet(openPhone(demo, { context: desk }));
  await stranger.page.goto(demo.play);
  await stranger.page.getByRole('button', { name: 'Watch the trailer' }).waitFor();
  await review(stranger, 'episode');
  await playTrailer(stranger.page);
});
