// A new creator follows the guides of the manual word for word. `make docs-screenshots` keeps the pictures.
// The tests are steps of one story, and run in order.
import assert from 'node:assert/strict';
import { copyFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { openBuyer, openPhone } from './customers.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { startEncoder } from './encoder.mjs';
import { Guide } from './guide.mjs';
import { compose, picture } from './screenshots.mjs';
import { eventually } from './shop.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { loop } from './watchpage.mjs';

const demo = runningDemo();
const desk = { viewport: { width: 1280, height: 800 }, colorScheme: 'light' };
const film = await makeFilm('Steam bending');
const inFolder = (name) => join(dirname(film), name);
const site = await startSite(demo);

// The studio has the creator's wallet try a transaction before it is sent.
const read = (method) => async (params) => ({ result: await creator.client.request({ method, params }) });
const dryRuns = ['eth_call', 'eth_estimateGas', 'eth_gasPrice', 'eth_getBalance', 'eth_getCode'];
const creator = await openBuyer(demo, Object.fromEntries(dryRuns.map((method) => [method, read(method)])), undefined, desk);
const { page } = creator;
const studio = new StudioPage(page, demo);
const people = [creator];
after(async () => {
  await Promise.all([site.stop(), ...people.map((p) => p.browser.close())]);
  await rm(dirname(film), { recursive: true });
});

async function meet(opening) {
  const person = await opening;
  people.push(person);
  return person;
}

const reads = (words) => page.getByText(words).first().waitFor();
const shareLink = () => page.locator('.side .copy code', { hasText: '/watch/' }).first().innerText();

async function downloadLinks(guide) {
  const [download] = await Promise.all([page.waitForEvent('download'), guide.press(page, 'Download their links')]);
  const csv = await text(await download.createReadStream());
  return [...csv.matchAll(/,(https:[^,]+)/g)].map((m) => m[1]);
}

/** Returns the address to which OBS would send. */
async function encoderAddress(guide) {
  await guide.see(page, 'Server');
  await guide.see(page, 'Stream key');
  await studio.press('Show the key');
  const [server, key] = await page.locator('.show .copy code').allInnerTexts();
  return `${server}/${key}`;
}

test('studio.md: the page of a video has its preview and its link', async () => {
  await studio.signIn();
  await page.locator(`a[href*="${demo.video}"]`).first().click();
  assert.ok((await shareLink()).endsWith(demo.video));

  await page.locator('.try img').evaluate((poster) => poster.decode());
  await page.screenshot({ path: await picture('studio.jpg'), animations: 'disabled' });
});

test('selling.md: a pass is sold, its money collected, and the pass taken back', async () => {
  const guide = new Guide('selling.md');
  await studio.goTo('Videos');
  await studio.upload(film, guide.says('Choose a file'));
  await guide.press(page, 'Holders of a new pass');
  await guide.field(page, 'What is it called?').fill('Workshop Month');
  await guide.field(page, 'How long is each pass valid?').selectOption('30 days');
  await guide.photograph(page, 'new-pass', 1000);
  await guide.press(page, 'Create pass and publish');
  const link = await page.getByRole('link', { name: 'See it as a stranger does' }).getAttribute('href');

  await guide.press(page, 'Sell passes');
  await studio.press('Sell passes');
  await guide.field(page, 'Price in ETH').fill('0.02');
  await guide.field(page, 'Number of passes').fill('50');
  await guide.field(page, 'Your wallet, which gets the money').fill(creator.client.account.address);
  await guide.photograph(page, 'sale-terms', 940);
  await guide.press(page, 'Start the sale');
  await guide.press(page, 'Confirm and start');
  await reads('offered with 1 video');

  const buyer = await meet(openBuyer(demo, {}, undefined, desk));
  await buyer.watch.open(link);
  await buyer.signIn();
  const buy = buyer.page.getByRole('button', { name: 'Buy Workshop Month for 0.02 ETH' });
  await buy.waitFor();
  await guide.photograph(buyer.page, 'sale-offer', 660);
  await buy.click();
  await buyer.watch.awaitState('active');
  await loop(buyer.page);

  await guide.see(page, 'Sales');
  await guide.press(page, 'Collect');
  await page.getByRole('button', { name: 'Collect' }).waitFor({ state: 'detached' });
  await guide.press(page, 'Holders');
  await reads('From a sale');

  await guide.press(page, 'More');
  await guide.press(page.getByRole('navigation', { name: 'Studio' }), 'Passes');
  await page.getByRole('link', { name: 'Workshop Month', exact: true }).click();
  await guide.press(page, 'Take back');
  await guide.press(page, 'Take it back');
  await buyer.watch.awaitState('revoked');
  guide.assertFollowed();
});

test('claim-links.md: a link opens the video on a phone, a list gets links, and an order is cancelled', async () => {
  const guide = new Guide('claim-links.md');
  await guide.press(page, 'More');
  await guide.press(page.getByRole('navigation', { name: 'Studio' }), 'Passes');
  await page.getByRole('link', { name: 'Workshop Month', exact: true }).click();
  await guide.press(page, 'Claim links');
  await guide.field(page, 'Email address or order number').fill('ada@example.org');
  await guide.press(page, 'Create link');
  const link = await page.getByRole('region', { name: 'New claim link' }).locator('.copy code').innerText();
  await reads('Not used yet');
  await guide.photograph(page, 'claim-link');

  const ada = await meet(openPhone(demo));
  const shots = [
    { file: inFolder('before.png'), caption: 'The link' },
    { file: inFolder('after.png'), caption: 'After claiming' },
  ];
  const clip = { x: 0, y: 0, width: 390, height: 640 };
  await ada.page.goto(link);
  await ada.reads('Claim with a new passkey');
  await ada.page.screenshot({ path: shots[0].file, clip });
  await guide.press(ada.page, 'Claim with a new passkey');
  await ada.reads('The pass is on your passkey');
  await ada.page.screenshot({ path: shots[1].file, clip });
  await compose(creator.browser.context, shots, await guide.pathOf('claim-page'), clip.width);
  await guide.press(ada.page, 'Watch');
  await guide.press(ada.page, 'Sign in with a passkey');
  await ada.watch.awaitState('active');
  await loop(ada.page);

  await guide.press(page, 'Cancel order');
  await guide.press(page, 'Cancel the order');
  await ada.watch.awaitState('revoked');

  const orders = ['Order,Email,Status', '1041,ida@example.org,paid', '1042,uwe@example.org,refunded'];
  await writeFile(inFolder('orders.csv'), orders.join('\r\n'));
  await guide.press(page, 'Links for a whole list');
  await studio.upload(inFolder('orders.csv'), guide.says('Import a CSV file'));
  assert.equal((await downloadLinks(guide)).length, 1);
  guide.assertFollowed();
});

test('live.md: a show is rehearsed, goes live and ends', async (t) => {
  const guide = new Guide('live.md');
  await studio.goTo('Videos');
  await guide.press(page, 'Go live');
  await guide.field(page, 'Title').fill('Open workshop');
  await guide.field(page, 'Start time').waitFor();
  await guide.press(page, 'Create the show');
  await guide.press(page, 'Everybody with the link');
  await guide.press(page, 'Save');
  const address = await encoderAddress(guide);
  await studio.press('Hide the key');
  await reads('Until you go live, only your team sees');
  startEncoder(t, address, '640x360');
  const preview = page.frameLocator('iframe').locator('video');
  await eventually('the rehearsal plays', () => preview.evaluate((video) => video.currentTime > 0 && !video.paused));
  await guide.photograph(page, 'rehearsal', 1230);

  await guide.see(page, 'Share');
  const viewer = await meet(openPhone(demo));
  await viewer.page.goto(await shareLink());
  await viewer.reads('Stay on this page');
  await guide.press(page, 'Go live now');
  await guide.press(page, 'Yes, go live');
  await guide.see(page, 'Live');
  await viewer.watch.awaitFrames(5);
  await guide.press(page, 'End the show');
  await guide.press(page, 'End');
  await viewer.reads('The show has ended.');
  guide.assertFollowed();
});

// ticketed.test.mjs takes such a show to its end.
test('ticketed-show.md: a guest of an announced show waits for it', async () => {
  const guide = new Guide('ticketed-show.md');
  await studio.goTo('Videos');
  await guide.press(page, 'Go live');
  await guide.field(page, 'Title').fill('Harbour night');
  await guide.field(page, 'Start time').fill(`${new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 10)}T19:00`);
  await guide.press(page, 'Create the show');
  await guide.press(page, 'Holders of a new pass');
  await page.getByLabel('What is it called?').fill('Harbour ticket');
  await guide.press(page, 'Create pass');
  await encoderAddress(guide);
  await guide.see(page, 'Share');
  await guide.field(page, 'Your site’s address').fill(site.url);
  await guide.press(page, 'Allow');
  await page.getByRole('status').getByText('may show').waitFor(); // until then, leaving asks about unsaved changes
  const code = await page.locator('.side code', { hasText: '<script' }).innerText();
  await guide.press(page, 'Send claim links');
  await guide.press(page, 'Links for a whole list');
  await page.getByLabel('One person or order on each line').fill('ida@example.org\nivo@example.org');
  await guide.press(page, 'Check the list');
  const [link] = await downloadLinks(guide);

  const guest = await meet(openPhone(demo, { context: desk }));
  await guest.claims(link);
  await guest.press('Watch “Harbour night');
  await guest.watch.press('sign-in-early');
  await guest.press('Sign in with a passkey');
  await guest.reads('You are signed in, and may watch.');
  await guide.photograph(guest.page, 'waiting-room', 700);
  await guest.page.goto(pageOf(site, code));
  await guest.page.locator('[part~="countdown"]').waitFor();
  guide.assertFollowed();
});

test('analytics.md: the figures have these viewers, and are exported', async () => {
  const guide = new Guide('analytics.md');
  await studio.goTo(guide.says('Analytics'));
  await eventually('the edges have reported watch time', async () => {
    const { totals } = await studio.api('GET', '/v1/statistics');
    return totals.watch_seconds > 0;
  });
  await guide.field(page, 'Period').selectOption('Last 7 days');
  await guide.see(page, 'Top videos');
  await studio.settled();
  await guide.photograph(page, 'analytics', 1100);

  await page.getByRole('link', { name: 'Steam bending' }).click();
  await page.getByRole('link', { name: 'Video details' }).waitFor();
  await guide.see(page, 'Refused');
  await guide.see(page, 'Came back with a pass');
  // The buyer was refused before buying, and so were both viewers after their cut-offs.
  assert.deepEqual(await page.locator('[data-access] b').allInnerTexts(), ['3', '1', '2']);
  const [download] = await Promise.all([page.waitForEvent('download'), guide.press(page, 'Export CSV')]);
  assert.match(await text(await download.createReadStream()), /viewers,plays,watch_seconds\r\n/);
  await studio.goTo(guide.says('Activity'));
  await page.locator('.event').first().waitFor();
  guide.assertFollowed();
});

test('series.md: episodes are published under one rule', async () => {
  const guide = new Guide('series.md');
  await studio.goTo('Videos');
  await guide.press(page, 'New series');
  await guide.field(page, 'Title of the series').fill('Boat building');
  await guide.press(page, 'Create');
  await guide.press(page, 'One rule for all');
  await guide.field(page, 'Your pass').fill('Workshop Month');
  await guide.press(page, 'Look it up');
  await guide.press(page, 'Save');
  await reads('Who may watch all of them');

  const episodes = ['2 Planks', '1 Ribs'].map((title) => inFolder(`${title}.mp4`));
  await Promise.all(episodes.map((file) => copyFile(film, file)));
  await studio.upload(episodes, guide.says('Choose a file'));
  const rows = page.locator('.sheet .row');
  await rows.nth(1).getByRole('link', { name: '2 Planks' }).waitFor();
  await guide.press(page, 'Select all');
  await studio.press(guide.says('Publish'));
  await page.getByRole('alertdialog').getByRole('button', { name: 'Publish' }).click();
  await rows.filter({ hasText: 'Published' }).nth(1).waitFor({ timeout: 180_000 });
  await guide.see(page, 'Share');
  await guide.photograph(page, 'series', 900);
  guide.assertFollowed();
});

test('gates.md: a second pass opens a video', async () => {
  const guide = new Guide('gates.md');
  await studio.goTo('Videos');
  await page.getByRole('link', { name: 'Steam bending' }).click();
  await guide.see(page, 'Who may watch');
  await page.getByRole('link', { name: guide.says('Change'), exact: true }).click();
  await guide.field(page, 'Add a pass').fill(demo.contract);
  await guide.press(page, 'Look it up');
  await guide.press(page, '“or”');
  await guide.field(page, 'Try a wallet').fill(demo.wallets[0].address);
  await studio.press(guide.says('Try'));
  await reads('It would be let in');
  await guide.photograph(page, 'gate');
  await guide.press(page, 'Save');
  await studio.press('Save anyway');
  await page.getByRole('button', { name: 'Saved' }).waitFor();
  guide.assertFollowed();
});

test('no page had an error', () => {
  assert.deepEqual([studio, ...people.map((p) => p.watch)].flatMap((p) => p.faults), []);
});
