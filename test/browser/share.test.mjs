// By the pages alone: a creator uploads a film, names a pass, previews it, and shows it on another site to a holder.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const alice = demo.wallets.find((w) => w.name === 'alice');
const [film, site, browser] = await Promise.all([makeFilm('Caulking the hull', 16), startSite(demo), openBrowser(demo)]);
// The studio is another site than the edges, as in many clusters, and the browser blocks third-party cookies.
const studio = new StudioPage(browser.page, { ...demo, origin: `https://${new URL(site.url).hostname}:${new URL(demo.origin).port}` });
const { page } = studio;
const share = page.locator('section', { has: studio.heading('Share') });
const preview = page.frameLocator('.try iframe');
const visitors = [];
after(async () => {
  site.stop();
  await Promise.all([browser, ...visitors].map((b) => b.close()));
  await rm(dirname(film), { recursive: true });
});

/** The time of the next frame that a player shows. */
const nextFrame = (where) => where.locator('#video').evaluate((v) => new Promise((done) => v.requestVideoFrameCallback((_, frame) => done(frame.mediaTime))));
const embedCode = () => share.locator('.copy code').last().innerText();

test('a creator uploads a film, names a pass and allows a site', async () => {
  await studio.signIn();
  await studio.upload(film);
  await page.getByLabel('Title').fill('How to caulk');
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Caulkers Pass');
  await page.getByLabel('What is it called?').press('Enter');
  await page.getByLabel('Their wallets').fill(alice.address);
  await page.getByRole('button', { name: /^Give/ }).click();
  await page.getByText('1 wallet can open it').waitFor();
  await page.getByRole('link', { name: 'Embed on your site' }).click();
  await page.locator('#site:focus').waitFor();

  await studio.heading('How to caulk').waitFor();
  await share.getByText('No site is allowed yet').waitFor();
  const { host } = new URL(site.url);
  await share.getByLabel('Your site’s address').fill('my blog');
  await studio.press('Allow');
  await share.getByRole('alert').getByText('such as example.org').waitFor();
  await share.getByLabel('Your site’s address').fill(`WWW.${host.toUpperCase()}/posts/caulk?draft=1`);
  await share.getByLabel('For all my videos').uncheck();
  await studio.press('Allow');
  await share.getByText(`http://www.${host} and ${site.url} may show this video.`).waitFor();
  await studio.press(`Remove http://www.${host}`);
  await studio.press('Remove');
  await share.getByText('was removed').waitFor();
  assert.deepEqual(await share.getByRole('list', { name: 'Allowed sites' }).locator('li > span').allInnerTexts(), [site.url]);
});

test('previews play in the studio with one press, and log no error', async () => {
  await page.getByLabel('Description').fill('Tools: www.boats.example/irons. The seam is at 0:09');
  await page.getByLabel('Description').blur();
  await page.getByText('All changes saved').waitFor();
  const errors = [];
  const note = (m) => m.type() === 'error' && errors.push(`${m.text()} ${m.location().url}`);
  page.on('console', note);
  await studio.press('Play the preview');
  await preview.locator('#bar').waitFor({ state: 'attached' });
  assert.equal(await preview.locator('#preview-mark').innerText(), 'Preview');
  assert.equal(await page.getByRole('link', { name: 'www.boats.example/irons' }).getAttribute('href'), 'https://www.boats.example/irons');
  await preview.locator('#video').evaluate((v) => v.pause());
  await studio.press('0:09');
  await preview.locator('.time', { hasText: /^0:(09|1\d)/ }).waitFor({ state: 'attached' });
  await preview.locator('#video').evaluate((v) => v.pause());
  await share.getByLabel('Start at').check();
  assert.match(await share.getByLabel('Start time').inputValue(), /^0:(09|1\d)$/, 'the studio does not know the position');
  assert.equal(await preview.locator('#video').evaluate((v) => v.controls), false, 'the controls of the browser show behind ours');
  await studio.review('share');

  await page.getByText('as a stranger').click();
  await preview.locator('#frame[data-state="denied"]').waitFor();
  await snapshot(page, 'preview-stranger.png');
  await studio.press('Preview the embed');
  const embed = page.frameLocator('dialog iframe');
  await embed.locator('#cover').waitFor();
  await studio.review('share-embed', page.locator('dialog'));
  await embed.locator('[data-action="play"]').click();
  await embed.locator('#bar').waitFor({ state: 'attached' });
  await studio.press('Close');
  page.off('console', note);
  assert.deepEqual([...errors, ...studio.faults], []);
});

test('a thumbnail and a chapter are picked from the miniplayer', async () => {
  const path = `/v1/videos/${page.url().split('/').at(-2)}`;
  const chapters = page.getByRole('region', { name: 'Chapters' });
  await studio.press('Pick times from the video');
  await preview.locator('#bar').waitFor({ state: 'attached' });
  await preview.locator('#video').evaluate((v) => {
    v.pause();
    v.currentTime = 7.4;
  });
  await studio.press('Add at the current time (0:07)');
  await page.keyboard.type('Cotton');
  const box = await page.locator('.mini iframe').boundingBox();
  assert.ok(box.y >= 0 && box.y + box.height <= page.viewportSize().height, 'the preview is out of sight');
  assert.equal((await studio.api('GET', path)).poster, undefined);
  const [picked] = await Promise.all([page.waitForRequest(/\/poster$/), studio.press('Use the current frame (0:07)')]);
  assert.equal(picked.postDataJSON().at_seconds.toFixed(2), '7.40');
  await page.getByText('Your choice').waitFor();
  assert.deepEqual((await studio.api('GET', path)).chapters, [{ start: 7, title: 'Cotton' }]);
  await studio.review('miniplayer', chapters);
  await studio.press('Close the miniplayer');
  await chapters.getByRole('button', { name: 'Pick times from the video' }).waitFor();
  assert.deepEqual(studio.faults, []);
});

test('the preview can neither read nor navigate the studio', async () => {
  await studio.press('Play the preview');
  await preview.locator('#bar').waitFor({ state: 'attached' });
  const body = preview.locator('body');
  await assert.rejects(body.evaluate(() => top.document.title), /SecurityError/);
  await assert.rejects(body.evaluate(() => top.location.replace(location.origin)), /SecurityError/);
});

test('a preview that cannot be framed opens in a new tab', async () => {
  await page.route('**/embed/preview-*', (r) => r.abort());
  await page.reload();
  await studio.press('Play the preview');
  await page.getByText('The preview cannot play here').waitFor();
  await snapshot(page, 'preview-blocked.png');
  const [tab] = await Promise.all([browser.context.waitForEvent('page'), studio.press('Open in a new tab')]);
  await tab.locator('#preview-mark').waitFor();
  await tab.locator('#about', { hasText: 'The seam is at 0:09' }).waitFor();
  await tab.locator('#frame[data-state="active"]').waitFor();
  await tab.close();
});

for (const form of ['Script', 'Iframe']) {
  test(`the code works when it is pasted, from its start time: ${form}`, async () => {
    await share.getByLabel('Start at').check();
    await share.getByLabel('Start time').fill('0:06');
    await share.getByText(form, { exact: true }).click();
    const visitor = await openVisitor(demo, alice);
    visitors.push(visitor);
    await visitor.page.goto(pageOf(site, (await embedCode()).replace(/ style="[^"]*"/, ''))); // the site forbids inline styles
    const player = form === 'Script' ? visitor.page : visitor.page.frameLocator('iframe');
    await player.locator('[data-action="play"]').click();
    const first = nextFrame(player);
    let wallets = visitor.page;
    if (form === 'Iframe') [wallets] = await Promise.all([visitor.context.waitForEvent('page'), player.locator('[data-action="window"]').click()]);
    await wallets.locator('[data-action="wallet:wallet"]').click();
    assert.ok((await first) >= 5.9, `it starts at ${await first} s`);
    assert.deepEqual(visitor.faults, []);
  });
}
