// Who may watch, in the studio: lists of wallets, links to passes, and the warning before people are shut out.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [alice, bob] = demo.wallets;
const film = await makeFilm('Caulking the seams', 20);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
let video;
let series;

after(async () => {
  try {
    if (series) await studio.api('DELETE', `/v1/series/${series}`);
    if (video) await studio.api('DELETE', `/v1/videos/${video}`);
  } finally {
    await browser.close();
    await rm(dirname(film), { recursive: true });
  }
});

const see = (text) => page.getByText(text).first().waitFor();

async function lookUp(label, text) {
  await page.getByLabel(label).fill(text);
  await studio.press('Look it up');
}

test('each link that gives no pass says why, and that of one item asks what is meant', async () => {
  await studio.signIn();
  await studio.upload(film);
  await studio.heading('Who may watch?').waitFor();
  video = page.url().split('/').pop();
  for (const [text, reason] of [
    ['https://opensea.io/collection/crew', 'This link has no address of a contract in it'],
    ['0x123', 'and this has 3'],
    [`https://zora.co/collect/arb:${demo.contract}/7`, 'This is on Arbitrum (chain 42161)'],
    [alice.address, 'This is a wallet, not a pass'],
  ]) {
    await lookUp('Your pass', text);
    await see(reason);
  }
  const config = JSON.stringify({ locks: { [demo.contract]: { network: demo.chain_id } } });
  await lookUp('Your pass', `https://app.unlock-protocol.com/checkout?paywallConfig=${encodeURIComponent(config)}`);
  await page.getByRole('button', { name: 'Publish', exact: true }).waitFor();
  await lookUp('Your pass', `https://opensea.io/assets/${demo.contract}/1`);
  await see('This link is about no. 1');
  assert.equal(await page.getByRole('button', { name: 'Publish', exact: true }).count(), 0);
  await page.getByLabel('All holders of').check();
  await studio.review('item');
});

test('a list is reported before it is saved, and a draft is not published', async () => {
  await page.getByText('Only wallets on my list').click();
  await page.getByLabel('Their wallets').fill(`cal@example.org\ndee.eth\neth:${alice.address}`);
  for (const kind of ['Everybody with the link', 'Only wallets on my list']) await page.getByText(kind).click();
  for (const text of ['1 wallet. 2 entries cannot be used.', 'Line 1: A mail address', 'Line 2: A name']) await see(text);
  const form = `Crew;;\r\nName;Geldb\xf6rse;Invited by\r\nAlice;${alice.address};0x${'12'.repeat(20)}\r\n#2;${bob.address};\r\nJ\xfcrgen;1,2E+47;\r\n`;
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), studio.press('Import a CSV file')]);
  await chooser.setFiles({ name: 'crew.csv', mimeType: 'text/csv', buffer: Buffer.from(form, 'latin1') });
  await see('Which column has their wallets?');
  assert.ok(await page.getByRole('button', { name: 'Publish', exact: true }).isDisabled());
  await page.getByLabel('Geldbörse').check();
  for (const text of ['2 wallets. 1 entry cannot be used.', 'Line 5: A spreadsheet turned this address into a number']) await see(text);
  await studio.review('list');
  await studio.press('Save as draft');
  await see('2 wallets on your list');
  const saved = await studio.api('GET', `/v1/videos/${video}`);
  assert.equal(saved.publish, false);
  assert.deepEqual(saved.gate.allow.map((w) => w.toLowerCase()), [alice, bob].map((w) => w.address.toLowerCase()));
});

test('a rule that only lets more people in is saved without a question', async () => {
  await studio.api('POST', `/v1/videos/${video}:publish`, {});
  await page.goto(`${demo.origin}/#/new/${video}`);
  await page.getByRole('link', { name: 'See it as a stranger does' }).waitFor(); // it is published
  await page.goto(`${demo.origin}/#/video/${video}/gate`);
  await lookUp('Add a pass', demo.contract);
  await studio.press('“or”', false);
  assert.equal(await page.locator('.found').count(), 0, 'the search is cleared');
  await studio.press('Edit the wallets');
  assert.ok(await page.getByRole('button', { name: 'Save', exact: true }).isDisabled(), 'saving would discard the list');
  await studio.press('Cancel');
  await studio.press('Save');
  await see('Open 1 video to more people?');
  await studio.press('Save anyway');
  await page.getByRole('button', { name: 'Saved' }).waitFor();
});

test('a rule that shuts a viewer out asks first, with numbers and names', async () => {
  const { watch_url: link } = await studio.api('GET', `/v1/videos/${video}`);
  const watch = new WatchPage(await browser.context.newPage());
  await watch.open(link);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await page.bringToFront();

  const name = await page.locator('.rule b').last().innerText();
  await page.getByLabel(`How many of ${name}`).fill('50');
  await page.getByRole('button', { name: 'Save', exact: true }).waitFor(); // while the field has the focus
  await studio.press('Remove your list of 2 wallets');
  await page.getByLabel('Try a wallet').fill(alice.address);
  await studio.press('Try');
  await see('It needs 50.');
  assert.match(await page.locator('.why').innerText(), new RegExp(`^Has \\d+ ${name}\\s+It needs 50\\.$`));

  await studio.declineToLeave();

  await studio.press('Save');
  assert.match(await page.getByRole('alertdialog').innerText(), /\d+ wallets will lose access\. 1 viewer is watching now and will be cut off\. Nobody will be able to watch\./);
  await studio.review('warning');
  await studio.press('Cancel');
  assert.ok((await studio.api('GET', `/v1/videos/${video}/gate`)).any, 'it was saved');
  await studio.press('Save');
  await studio.press('Save anyway');
  await page.getByRole('button', { name: 'Saved' }).waitFor();
  assert.equal((await studio.api('GET', `/v1/videos/${video}/gate`)).erc721.min, 50);
  await watch.page.bringToFront();
  await watch.awaitState('revoked');
  assert.match(await watch.page.locator('#overlay').innerText(), /changed/);
  await watch.page.close();
});

test('a second device takes over the seat of a paused page', async () => {
  const { watch_url: link } = await studio.api('GET', `/v1/videos/${video}`);
  const gate = { erc721: { chain: demo.chain_id, contract: demo.contract }, seats_per_token: 1 };
  await studio.api('PUT', `/v1/videos/${video}/gate`, gate);

  const first = new WatchPage(await browser.context.newPage());
  await first.open(link);
  await first.awaitState('active');
  await first.page.locator('video').first().evaluate((v) => v.pause());

  const second = new WatchPage(await browser.context.newPage());
  await second.open(link);
  await second.page.waitForSelector('body[data-state=active]', { timeout: 90_000 });
  await first.page.getByRole('button', { name: 'Watch here' }).waitFor();
  await Promise.all([first.page.close(), second.page.close()]);
  await page.bringToFront();
});

test('a pass from here has three seats, and counts after its expiry only if the creator says so', async () => {
  const { contract } = await studio.api('POST', '/v1/passes', { name: 'Crew', lasts_seconds: 86_400 });
  await studio.api('PUT', `/v1/videos/${video}/gate`, { erc5643: { chain: demo.chain_id, contract } });
  await page.goto(`${demo.origin}/#/video/${video}/gate`);
  await page.reload();
  const seats = page.getByLabel('Viewers for each pass at a time');
  assert.equal(await seats.inputValue(), '3');

  await page.getByLabel('Expired passes count').check();
  await seats.selectOption('No limit');
  await see('expired or not');
  await studio.review('terms');
  await studio.press('Save');
  await studio.press('Save anyway');
  await page.getByRole('button', { name: 'Saved' }).waitFor();
  const gate = await studio.api('GET', `/v1/videos/${video}/gate`);
  assert.deepEqual([gate.erc721.admit_expired, gate.seats_per_token], [true, 0]);
});

test('the first rule of a series warns about the rules that it replaces', async () => {
  await studio.api('PUT', `/v1/videos/${video}/gate`, { allow: [alice.address, bob.address] });
  series = (await studio.api('POST', '/v1/series', { title: 'Seams' })).id;
  await studio.api('PATCH', `/v1/videos/${video}`, { series });
  await page.goto(`${demo.origin}/#/series/${series}/gate`);
  await page.getByText('Only wallets on my list').click();
  await page.getByLabel('Their wallets').fill([alice.address, bob.address, `0x${'12'.repeat(20)}`].join('\n'));
  await see('3 wallets.');
  await studio.press('Save');
  await see('Open 1 video to more people?');
  await see('The rule of “Seams” replaces that of');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Cancel' }).click();
  await page.getByLabel('Their wallets').fill(alice.address);
  await see('1 wallet.');
  await studio.press('Save');
  await see('1 wallet will lose access. 1 wallet will be able to watch.');
  await studio.press('Save anyway');
  await see('1 wallet on your list');
  assert.deepEqual(studio.faults, []);
});
