// A teacher uploads a course, makes its trailer free and shows it on her site, by the studio's pages alone.
import assert from 'node:assert/strict';
import { copyFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { story } from './story.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const alice = demo.wallets.find((w) => w.name === 'alice');
const titles = ['1 Trailer', '2 Breathing', '3 Standing', '10 Resting'];
const [film, site, browser] = await Promise.all([
  makeFilm('film', 3, '320x180'),
  startSite(demo, { plain: true }),
  openBrowser(demo),
]);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const visitors = [];
after(async () => {
  site.stop();
  await Promise.all([browser, ...visitors].map((b) => b.close()));
  await rm(dirname(film), { recursive: true });
});

const follow = (name) => page.getByRole('link', { name, exact: true }).click();
const see = (text) => page.getByText(text).first().waitFor();
const question = page.getByRole('alertdialog');
const phone = { viewport: { width: 360, height: 740 }, isMobile: false };
let series;
let ids;

const gates = () => Promise.all(ids.map(async (id) => (await studio.api('GET', `/v1/videos/${id}/gate`)).public === true));
const showSeries = () => page.goto(`${demo.origin}/#/series/${series.id}`);

async function orderOfTitles() {
  ({ videos: ids = [] } = await studio.api('GET', `/v1/series/${series.id}`));
  return Promise.all(ids.map(async (id) => (await studio.api('GET', `/v1/videos/${id}?fields=title`)).title));
}

async function visit(body, options) {
  const visitor = await openVisitor(demo, alice, options);
  visitors.push(visitor);
  await visitor.page.goto(pageOf(site, body));
  return visitor;
}

const awaitFrame = (where) =>
  where.locator('#video').evaluate((v) => v.currentTime > 0 || new Promise((done) => v.requestVideoFrameCallback(done)));

/** What WordPress makes of a pasted link: it keeps a few attributes of oEmbed's frame, and adds a sandbox. */
async function inWordPress(link) {
  const discovery = await (await page.request.get(link, { ignoreHTTPSErrors: true })).text();
  const [, address] = /json\+oembed" href="([^"]+)"/.exec(discovery);
  const answer = await page.request.get(`${address.replaceAll('&amp;', '&')}&maxwidth=340`, { ignoreHTTPSErrors: true });
  const { html, width, height } = await answer.json();
  const [, src] = /src="([^"]+)"/.exec(html);
  const sandbox = 'class="wp-embedded-content" sandbox="allow-scripts" security="restricted"';
  return `<iframe ${sandbox} title="Yoga" src="${src}#?secret=aB3dE5gH7j" width="${width}" height="${height}"></iframe>`;
}

step('files become episodes in the order of their names, however slow the first request is', async () => {
  await studio.signIn();
  const gate = { erc721: { chain: demo.chain_id, contract: demo.contract } };
  series = await studio.api('POST', '/v1/series', { title: 'Yoga', gate });
  await showSeries();
  const files = titles.map((title) => join(dirname(film), `${title}.mp4`));
  await Promise.all(files.map((file) => copyFile(film, file)));
  const slowly = async (route) => {
    await new Promise((done) => setTimeout(done, 500)); // later requests would overtake it
    await route.continue();
  };
  await page.route('**/v1/uploads', slowly, { times: 1 });
  await studio.upload(files.toReversed());
  const rows = page.locator('.sheet .row');
  await rows.nth(titles.length - 1).waitFor();
  assert.deepEqual(await orderOfTitles(), titles);
  for (const [i, title] of titles.entries()) await rows.nth(i).getByRole('link', { name: title }).waitFor();

  await studio.press('Select all');
  await studio.press('Publish');
  await question.getByText('Publish 4 videos now?').waitFor();
  await question.getByRole('button', { name: 'Publish' }).click();
  await rows.filter({ hasText: 'Published' }).nth(titles.length - 1).waitFor({ timeout: 180_000 });
});

step('episodes are sorted by title', async () => {
  await studio.api('PATCH', `/v1/series/${series.id}`, { videos: ids.toReversed() });
  await follow('Edit details and order');
  await studio.press('Sort by title');
  await see('All changes saved');
  assert.deepEqual(await orderOfTitles(), titles);
  await studio.review('sort');
});

step('opening the trailer asks about the whole course, and offers only this video', async () => {
  await page.goto(`${demo.origin}/#/video/${ids[0]}`);
  await follow('Change');
  await see('This is the rule of the series “Yoga”, which has 4 videos');
  await studio.press('Open it to everybody');
  await studio.press('Save');
  await question.getByText('Open 4 videos to everybody?').waitFor();
  await studio.review('open-series');
  assert.deepEqual(await gates(), [false, false, false, false]);
  await studio.press('Only this video');
  await see('A free episode. The other videos of “Yoga” keep their rule.');
  assert.deepEqual(await gates(), [true, false, false, false]);
  await studio.review('free-episode');

  await studio.press('Use the rule of the series');
  await studio.press('Use the rule');
  await studio.press('Make it a free episode');
  assert.deepEqual(await gates(), [false, false, false, false]);
  await studio.press('Make it free');
  await see('A free episode.');
});

step('moving lessons into an open series asks, with their number', async () => {
  await studio.api('POST', '/v1/series', { title: 'Tasters', gate: { public: true } });
  await showSeries();
  await studio.press('Select all');
  await page.getByLabel('Add to series').selectOption('Tasters');
  await question.getByText('Everybody will be able to watch 3 videos').waitFor();
  await studio.press('Cancel');
  await page.goto(`${demo.origin}/#/video/${ids[1]}`);
  await page.getByLabel('Series', { exact: true }).selectOption('Tasters');
  await question.getByText('Everybody will be able to watch 1 video').waitFor();
  await studio.press('Cancel');
  assert.deepEqual(await gates(), [true, false, false, false]);
});

const codes = {};

step('a site is allowed once, on the page of the series', async () => {
  await showSeries();
  await page.getByText('For your own site').click();
  await page.getByLabel('Your site’s address').fill(site.url);
  await studio.press('Allow');
  await see('may show this series and all your videos');
  await see('Custom HTML block');
  for (const form of ['Script', 'Iframe']) {
    await page.getByText(form, { exact: true }).click();
    codes[form] = await page.locator('.share .copy code').last().innerText();
  }
  await studio.review('share-series');
  await page.goto(`${demo.origin}/#/video/${ids[3]}`);
  await page.getByRole('list', { name: 'Allowed sites' }).getByText(site.url).first().waitFor();
  await page.getByText('Iframe', { exact: true }).click();
  codes.video = await page.locator('.share .copy code').last().innerText();
  assert.deepEqual(studio.faults, []);
});

step('the frame of a video fits a phone on a page without styles', async () => {
  const { page: blog } = await visit(codes.video, phone);
  const player = blog.frameLocator('iframe');
  await player.locator('[data-action="play"]').click();
  const [frame, button] = await Promise.all([
    blog.locator('iframe').boundingBox(),
    player.locator('[data-action="window"]').boundingBox(),
  ]);
  await snapshot(blog, 'embed-narrow.png');
  assert.ok(button.x + button.width <= phone.viewport.width, JSON.stringify(button));
  assert.ok(button.y + button.height <= frame.y + frame.height, JSON.stringify([button, frame]));
  await assertNoSidewaysScrolling(blog, 'the frame');
});

for (const form of ['Script', 'Iframe']) {
  test(`a series plays on the site, and one sign-in opens all its lessons: ${form}`, async () => {
    const visitor = await visit(codes[form], phone);
    const player = form === 'Script' ? visitor.page : visitor.page.frameLocator('iframe');
    const episodes = player.getByRole('combobox', { name: 'Episodes' });
    await player.locator('[data-action="play"]').waitFor();
    await snapshot(visitor.page, `embed-series-${form}.png`);
    await assertNoSidewaysScrolling(visitor.page, form);
    if (form === 'Script') await assertNoAxeFindings(visitor.page, form);
    await player.locator('[data-action="play"]').click();

    // The free trailer ends, and the first lesson needs a pass.
    let wallets = visitor.page;
    if (form === 'Iframe') {
      [wallets] = await Promise.all([visitor.context.waitForEvent('page'), player.locator('[data-action="window"]').click()]);
    }
    await wallets.locator('[data-action="wallet:wallet"]').waitFor();
    assert.equal(await episodes.inputValue(), '2 Breathing');
    await wallets.locator('[data-action="wallet:wallet"]').click();
    await awaitFrame(player);
    await episodes.selectOption({ index: 3 });
    await player.locator(`streamgate-player[video="${ids[3]}"] #frame[data-state="active"]`).waitFor();
    await awaitFrame(player);
    assert.equal(visitor.signed.length, 1);
    assert.deepEqual(visitor.faults, []);
  });
}

step('in WordPress, a public video plays and a gated one shows its address', async () => {
  const [trailer, lesson] = ids.map((id) => `${demo.edges[0]}/watch/${id}`);
  const open = await visit(await inWordPress(trailer), phone);
  await open.page.frameLocator('iframe').locator('[data-action="play"]').click();
  await awaitFrame(open.page.frameLocator('iframe'));
  await open.page.frameLocator('iframe').locator('#bar').waitFor({ state: 'attached' });
  await snapshot(open.page, 'wordpress-public.png');

  const gated = await visit(await inWordPress(lesson), phone);
  const frame = gated.page.frameLocator('iframe');
  assert.equal(await frame.getByLabel('Open this address to watch:').innerText(), lesson);
  assert.match(await frame.locator('#video').getAttribute('poster'), /poster\.jpg/);
  assert.equal(await frame.locator('[data-action="play"]').count(), 0);
  await frame.getByRole('button', { name: 'Copy link' }).click();
  await frame.getByRole('button', { name: 'Link copied' }).waitFor();
  await snapshot(gated.page, 'wordpress-gated.png');
  await gated.context.grantPermissions(['clipboard-read']);
  assert.equal(await gated.page.evaluate(() => navigator.clipboard.readText()), lesson);

  const whole = await visit(await inWordPress(`${demo.edges[0]}/series/${series.id}`), phone);
  const course = whole.page.frameLocator('iframe');
  await course.locator('[data-action="play"]').click();
  assert.equal(await course.getByLabel('Open this address to watch:').innerText(), `${lesson}?series=${series.id}`);
  await snapshot(whole.page, 'wordpress-series.png');
  assert.deepEqual([...open.faults, ...gated.faults], []);
});
