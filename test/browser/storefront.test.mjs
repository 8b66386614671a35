// A teacher brands her site and sells a course, as docs/storefront.md says. A stranger buys it from the series' page.
// The tests are steps of one story, and run in order.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { closeAll, openBuyer } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command, reconfigure } from './edges.mjs';
import { Guide } from './guide.mjs';
import { snapshot } from './screenshots.mjs';
import { eventually } from './shop.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const desk = { viewport: { width: 1280, height: 800 }, colorScheme: 'light' };
const open = () => openBuyer(demo, {}, undefined, desk);
const folder = await mkdtemp(join(tmpdir(), 'streamgate-storefront-'));
const creator = await open();
const stranger = await open();
const { page } = creator;
const studio = new StudioPage(page, demo);
const guide = new Guide('storefront.md');
const inFolder = (name) => join(folder, name);
const ffmpeg = (...args) => promisify(execFile)('ffmpeg', ['-v', 'error', ...args]);
const film = inFolder('film.mp4');
command(demo, ['video', 'download', demo.video, '--out', inFolder('demo.mp4')]);
await ffmpeg('-i', inFolder('demo.mp4'), '-t', '3', '-vf', 'scale=640:-2', '-preset', 'ultrafast', film);
after(async () => {
  await Promise.all([creator.browser.close(), rm(folder, { recursive: true })]);
  await closeAll([stranger]);
  assert.deepEqual(studio.faults, []);
});

const name = 'Ahrens & <Daughters>';
const about = 'Wooden boats, built by hand and "taught" plank by plank.';
const transcoding = 180_000; // ms; only detects a hang
const follow = (text) => page.getByRole('link', { name: text, exact: true }).first().click();
const reads = (words, timeout) => page.getByText(words).first().waitFor({ timeout });
const fetched = async (url) => (await page.request.get(url, { ignoreHTTPSErrors: true })).text();
const mainButtons = () => stranger.page.locator('.main:visible').allInnerTexts();
const stored = () => page.waitForResponse((r) => r.request().method() === 'PATCH' && r.ok());
let home;
let seriesLink;
let seriesPage;
let passPage;

/** Types into a field that saves itself, and waits until it has. */
async function enter(label, text) {
  const field = page.getByLabel(guide.says(label), { exact: true });
  await field.fill(text);
  await Promise.all([stored(), field.blur()]);
}

/** Checks a stranger's page in the dark, on a phone and in the light, and saves pictures. */
async function review(what) {
  const { page: shown } = stranger;
  for (const [look, colorScheme, width] of [['dark', 'dark', 1280], ['phone', 'light', 375], ['light', 'light', 1280]]) {
    await shown.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await shown.setViewportSize({ width, height: 800 });
    await snapshot(shown, `storefront-${what}-${look}.png`, { fullPage: true });
    await assertNoAxeFindings(shown, `${what}, ${look}`);
    await assertNoSidewaysScrolling(shown, `${what}, ${look}`);
  }
  assert.equal(await shown.locator('.bar .name').innerText(), name);
  assert.ok(await shown.locator('.bar .logo').evaluate((i) => i.naturalWidth > 0), `${what}: the logo is shown`);
  assert.equal(await shown.getByRole('link', { name: 'Contact' }).getAttribute('href'), 'mailto:hello@yard.example');
  assert.equal(await shown.getByRole('link', { name: 'Terms' }).getAttribute('href'), 'https://yard.example/terms');
}

async function addEpisodes(...titles) {
  const files = titles.map((title) => inFolder(`${title}.mp4`));
  await Promise.all(files.map((file) => copyFile(film, file)));
  await page.goto(seriesPage);
  await studio.upload(files);
  await page.getByRole('link', { name: titles.at(-1) }).first().waitFor();
  await studio.press('Select all');
  await studio.press('Publish');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Publish' }).click();
  const episodes = async () => JSON.parse(await fetched(seriesLink.replace('/series/', '/v1/series/'))).videos;
  await eventually('the episodes are published', async () => {
    const published = (await episodes()).map((v) => v.title);
    return titles.every((title) => published.includes(title));
  });
  return episodes();
}

step('the settings of an edge reach the claim page', async () => {
  await reconfigure(demo, 'edge-1', (yaml) => yaml.replace(/^(site:\n[\s\S]*? name:).*/m, '$1 From the settings'));
  await eventually('the claim page has the name', async () => (await fetched(`${demo.origin}/claim`)).includes('>From the settings<'));
});

step('the studio brands every page', async () => {
  await studio.signIn();
  await studio.goTo(guide.says('Site'));
  await enter('Name', name);
  await enter('A few words', about);
  await page.getByLabel('Colour', { exact: true }).fill('teal');
  await reads('want a colour such as');
  await enter('Colour', '0B5C7A');
  await enter('Contact', 'hello@yard.example');
  await enter('Terms', 'yard.example/terms');

  await ffmpeg('-f', 'lavfi', '-i', 'testsrc2=size=2400x1600,noise=alls=60', '-frames:v', '1', inFolder('photo.png'));
  const sail = '<path d="M30 6v40H8zM35 16l19 30H35zM6 50h52l-8 9H14z" fill="#2b8fb3"/>';
  await writeFile(inFolder('logo.svg'), `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64">${sail}</svg>`);
  const logo = page.getByAltText('The logo on a light page');
  for (const [file, isShown] of [['photo.png', (w, h) => w > h], ['logo.svg', (w, h) => w > 0 && w === h]]) {
    await studio.upload(inFolder(file), guide.says('Choose a logo'));
    await eventually(`${file} is the logo`, async () => isShown(...(await logo.evaluate((i) => [i.naturalWidth, i.naturalHeight]))));
  }
  await studio.review('site');
  home = await page.getByRole('link', { name: 'Open the page' }).getAttribute('href');

  const source = await logo.getAttribute('src');
  for (const url of [...demo.edges.map((edge) => `${edge}/`), `${demo.origin}/claim`]) {
    await eventually(`${url} has the logo`, async () => (await fetched(url)).includes(source.split('/').pop()));
    const html = await fetched(url);
    assert.match(html, /og:title" content="Ahrens &amp; &lt;Daughters&gt;"/);
    assert.match(html, /og:image" content="https:[^"]+\.png"/);
    assert.match(html, /--fill:#0b5c7a/);
  }
});

step('a course gets a trailer, a shop and a sale', async () => {
  await studio.goTo('Passes');
  await studio.press('New pass');
  await page.getByLabel('What is it called?').fill('Skiff Course');
  await studio.press('Create pass');
  await eventually('the pass exists', async () => (await studio.api('GET', '/v1/passes')).passes[0]?.state === 'done');
  await studio.goTo('Videos');
  await studio.press('New series');
  await page.getByLabel('Title of the series').fill('Build a skiff');
  await studio.press('Create');
  seriesLink = await page.getByRole('link', { name: 'Open the page' }).getAttribute('href');
  seriesPage = page.url();
  await follow('One rule for all');
  await page.getByLabel('Your pass').fill('Skiff Course');
  await studio.press('Look it up');
  await studio.press('Save');
  await page.getByRole('link', { name: 'Open the page' }).waitFor();
  const [welcome] = await addEpisodes('1 Welcome', '2 Lofting', '3 Planking');

  await page.goto(`${demo.origin}/#/video/${welcome.id}`);
  await studio.press('Make it a free episode');
  await studio.press('Make it free');
  await reads('A free episode.');
  await Promise.all([stored(), page.getByText('Show on the home page').click()]);
  await page.goto(seriesPage);
  await enter('Link to your shop', 'shop.example/skiff');
  await enter('Button label', 'Pay by card');
  await studio.review('series-shop');
  await guide.press(page, 'Edit details, order and prices');
  await guide.press(page, 'How viewers find it');
  await guide.press(page, 'From its videos and the home page');
  await page.getByText('Cover and trailer').click();
  await page.getByLabel('Or use a public video').selectOption({ label: '1 Welcome' });
  await studio.press('Use as the trailer');
  await eventually('the series has its trailer', async () => (await fetched(seriesLink.replace('/series/', '/v1/series/'))).includes('"trailer"'));
});

step('without a sale, the shop is a stranger’s main button', async () => {
  const [, lesson] = JSON.parse(await fetched(seriesLink.replace('/series/', '/v1/series/'))).videos;
  await stranger.watch.open(`${home}watch/${lesson.id}`);
  await stranger.page.getByRole('link', { name: 'Pay by card (shop.example)' }).waitFor();
  await stranger.page.getByRole('navigation', { name: 'Episodes' }).getByRole('link', { name: '3 Planking' }).waitFor();
  assert.deepEqual(await mainButtons(), ['Pay by card (shop.example)']);
  await review('sign-in');
});

step('a sale reaches a later episode, and outlasts a new link', async () => {
  await studio.goTo('Passes');
  await page.getByRole('link', { name: 'Skiff Course', exact: true }).click();
  await follow('Sales');
  passPage = page.url();
  await studio.press('Sell passes');
  await page.getByLabel('Price in ETH').fill('0.02');
  await page.getByLabel('Number of passes').fill('50');
  await page.getByLabel('Your wallet, which gets the money').fill(creator.client.account.address);
  await studio.press('Start the sale');
  await studio.press('Confirm and start');
  await reads('offered with 2 videos', transcoding);

  const [, early, , later] = await addEpisodes('4 Launching');
  await page.goto(passPage);
  await reads('offered with 3 videos');
  for (const { id } of [early, later]) {
    command(demo, ['video', 'offer', id, '--url', 'https://shop.example/skiff', '--words', 'Pay by card']);
    assert.equal(JSON.parse(command(demo, ['video', 'offer', id, '--json'])).sales.length, 1);
  }
  assert.match(command(demo, ['video', 'offer', later.id, '--remove']), /inherited +url and sales/);
});

step('the home page sells the course, and its trailer ends with the offer', async () => {
  await stranger.page.goto(home);
  await stranger.page.getByRole('heading', { name, level: 1 }).waitFor();
  await stranger.page.getByText(about).waitFor();
  await stranger.page.getByText('3 videos · For holders of the Skiff Course').waitFor();
  await stranger.page.getByRole('button', { name: 'Watch the trailer' }).waitFor();
  assert.deepEqual(await mainButtons(), ['Buy for 0.02 ETH']);
  await review('home');

  await stranger.page.getByRole('link', { name: '1 Welcome' }).click();
  await stranger.page.getByRole('region', { name: 'Get a pass' }).getByRole('link', { name: 'Buy for 0.02 ETH' }).waitFor();
  await review('end');
});

step('a claim link and a waiting room have the brand', async () => {
  await follow('Claim links');
  await page.getByLabel('Email address or order number').fill('order-1');
  await studio.press('Create link');
  await stranger.page.goto(await page.getByRole('region', { name: 'New claim link' }).locator('.copy code').innerText());
  await stranger.page.getByText('This pass is waiting for you.', { exact: true }).waitFor();
  assert.equal(await stranger.page.title(), `Your pass · ${name}`);
  await review('claim');

  const start = new Date(Date.now() + 3 * 86_400_000).toISOString().replace(/:\d\d\.\d+Z/, ':00Z');
  const { id } = await studio.api('POST', '/v1/shows', { title: 'Questions, and answers', publish_at: start });
  await studio.api('PATCH', `/v1/videos/${id}`, { series: seriesLink.split('/').pop() });
  await stranger.page.goto(`${home}watch/${id}`);
  await stranger.page.locator('#notice > img').waitFor();
  await review('waiting');
  const add = stranger.page.getByRole('link', { name: 'Add to calendar' });
  const [download] = await Promise.all([stranger.page.waitForEvent('download'), add.click()]);
  await download.saveAs(inFolder('show.ics'));
  const lines = (await readFile(inFolder('show.ics'), 'utf8')).split('\r\n');
  assert.ok(lines.includes(`DTSTART:${start.replace(/[-:]/g, '')}`) && lines.includes('SUMMARY:Questions\\, and answers'), lines.join('\n'));
});

step('a stranger watches the trailer on the series’ page, and buys the course', async () => {
  await stranger.page.goto(seriesLink);
  await stranger.page.getByText('Skiff Course: 0.02 ETH, does not expire, 50 of 50 left').waitFor();
  const trailer = stranger.page.getByRole('button', { name: 'Watch the trailer' });
  await trailer.waitFor();
  assert.deepEqual(await mainButtons(), ['Buy for 0.02 ETH']);
  await review('series');
  await guide.photograph(stranger.page, 'storefront', 720);
  await trailer.click();
  await eventually('the trailer plays', () => stranger.page.locator('.picture video').evaluate((v) => v.currentTime > 0));

  await stranger.page.getByRole('link', { name: 'Buy for 0.02 ETH' }).click();
  await stranger.watch.press('wallet:Purse');
  await stranger.watch.awaitState('active');
  await stranger.page.locator('#video').evaluate((v) => {
    v.loop = true; // so that the next episode does not start
  });
  assert.deepEqual(stranger.sent().map((sent) => BigInt(sent.value)), [20_000_000_000_000_000n]);
  const episodes = stranger.page.getByRole('navigation', { name: 'Episodes' });
  await episodes.locator('[aria-current=page]', { hasText: '2 Lofting' }).waitFor();
  await review('watch');

  for (const [url, offers] of [[seriesLink, '**/v1/offers?series=*'], [home, '**/v1/offers?details=quick']]) {
    await Promise.all([stranger.page.waitForResponse(offers), stranger.page.goto(url)]);
    await stranger.page.locator(':is(#go-on, #go-on-here) .main').waitFor();
    assert.equal(await stranger.page.getByText('Buy for').count(), 0, `${url} sells nothing to its holder`);
  }
  guide.assertFollowed();
});

step('without the studio’s name, the settings apply again', async () => {
  command(demo, ['site', 'set', '--name', '', '--logo', '']);
  await eventually('edge-1 has its own name', async () => (await fetched(`${demo.edges[0]}/`)).includes('<title>From the settings<'));
  assert.match(command(demo, ['site', 'show']), /^accent +#0b5c7a$/m);
});
