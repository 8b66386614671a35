// A teacher without a wallet, by the pages alone: she joins, gives out links, and finds out who has used them.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after } from 'node:test';
import { authenticator, deviceBound } from './authenticator.mjs';
import { openBrowser } from './chromium.mjs';
import { closeAll, openBuyer, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { artifact } from './screenshots.mjs';
import { day, eventually, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const browsers = [];
const customers = [];
after(() => Promise.all([...browsers.map((b) => b.close()), closeAll(customers)]));

/** A browser that has no wallet, but an authenticator. */
async function newDevice(credentials = [], options = {}) {
  const browser = await openBrowser(demo);
  browsers.push(browser);
  const device = new StudioPage(browser.page, demo);
  device.keys = await authenticator(browser.page, credentials, options);
  device.see = (text) => browser.page.getByText(text).first().waitFor();
  device.follow = (name) => browser.page.getByRole('link', { name, exact: true }).click();
  device.confirm = (name) => browser.page.getByRole('alertdialog').getByRole('button', { name }).click();
  device.isIn = () => browser.page.getByRole('navigation', { name: 'Studio' }).waitFor();
  device.openMenu = () => browser.page.locator('.account summary').click();
  return device;
}

const tess = await newDevice([], deviceBound);
const { page } = tess;
const rows = page.getByRole('list', { name: 'Customers' }).getByRole('listitem');
const formula = '=HYPERLINK("https://evil.example")';
let course;

/** Waits until the list has exactly these customers. */
async function lists(...names) {
  const shown = async () => (await rows.getByRole('link').allInnerTexts()).sort().join();
  await eventually(`the customers are ${names}`, async () => (await shown()) === names.sort().join());
}

async function linkFor(email, name) {
  await page.getByLabel('Email address or order number').fill(email);
  await page.getByLabel('Name (optional)').fill(name);
  await tess.press('Create link');
  await page.getByText(`Send this link to ${email}`).waitFor();
  return page.getByRole('region', { name: 'New claim link' }).locator('.copy code').innerText();
}

async function phone() {
  customers.push(await openPhone(demo));
  return customers.at(-1);
}

step('she accepts an invitation with a passkey, signs out, and signs in', async () => {
  await page.goto(command(demo, ['member', 'invite', 'Tess', '--role', 'owner']).trim());
  await tess.heading('You are invited to this studio').waitFor();
  await tess.review('invited');
  await tess.press('Create a passkey');
  await tess.isIn();
  await tess.openMenu();
  await tess.press('Sign out');
  await tess.heading('Sign in to your studio').waitFor();
  await tess.review('sign-in');
  await tess.press('Sign in with a passkey');
  await tess.isIn();
  assert.equal(await page.locator('.account summary').innerText(), 'Tess');
});

step('she gives out links, and finds who has watched and who has not claimed', async () => {
  await tess.goTo('Passes');
  await tess.press('New pass');
  await page.getByLabel('What is it called?').fill('Yoga Course');
  await tess.press('Create pass');
  await tess.follow('Claim links');
  course = /0x[\da-f]{40}/i.exec(page.url())[0];
  const links = [await linkFor('ida@yard.example', 'Ida Löwe'), await linkFor('uwe@yard.example', 'Uwe')];
  await linkFor('nina+yoga@yard.example', formula);
  await tess.see('Opens 0 videos');
  await shop.gate(course);

  const [ida, uwe] = [await phone(), await phone()];
  await ida.claims(links[0]);
  await ida.watches('First Light', 'Sign in with email');
  await uwe.claims(links[1]);

  await tess.goTo('Customers');
  await rows.filter({ hasText: 'Ida Löwe' }).getByText('First Light').waitFor();
  await page.getByLabel('Pass', { exact: true }).selectOption({ label: 'Yoga Course' });
  await lists('Ida Löwe', 'Uwe', formula);
  await tess.review('customers');
  await page.getByLabel('Viewing').selectOption('Have watched');
  await lists('Ida Löwe');
  await page.getByLabel('Viewing').selectOption('Have not watched');
  await lists('Uwe', formula);
  await tess.press('Not claimed', false);
  await lists(formula);

  const [file] = await Promise.all([page.waitForEvent('download'), tess.follow('Export CSV')]);
  const path = await artifact('customers.csv');
  await file.saveAs(path);
  const [, ...lines] = (await readFile(path, 'utf8')).trim().split('\r\n');
  assert.equal(lines.length, 1);
  assert.match(lines[0], /^"'=HYPERLINK\(""https:\/\/evil.example""\)","nina\+yoga@yard.example","Yoga Course",unclaimed,/);
});

step('a customer’s page has the link to send again, and what was watched', async () => {
  await tess.follow(formula);
  await tess.press('Manage', false);
  await tess.press('Show link', false);
  assert.match(await page.locator('.copy code').innerText(), /\/claim#/);
  await tess.review('customer-unclaimed');
  await tess.follow('All customers');
  await lists(formula); // her filters are still there
  await tess.press('All');
  await page.getByLabel('Viewing').selectOption('Watched or not');
  await page.getByRole('searchbox').fill('nina+yoga');
  await lists(formula);
  await page.getByRole('searchbox').fill('lowe');
  await lists('Ida Löwe');
  await tess.follow('Ida Löwe');
  await page.getByRole('list', { name: 'Last watched' }).getByRole('link', { name: 'First Light' }).waitFor();
  await tess.review('customer');
});

step('a second pass joins its customer, and ends and refunds show', async () => {
  const club = await shop.createPass('Yoga Club', 30 * day);
  const claim = async (order, wallet) => {
    const { url } = await shop.api('POST', `/v1/passes/${club}/claim_links`, order);
    await shop.api('POST', '/v1/claims', { secret: new URL(url).hash.slice(1), wallet });
  };
  await claim({ order_id: '1001', email: 'IDA@yard.example' }, `0x${'11'.repeat(20)}`);
  await claim({ order_id: '1002', name: 'Otto', lasts_seconds: 1 }, `0x${'22'.repeat(20)}`);
  const passes = page.getByRole('list', { name: 'Passes' }).getByRole('listitem');
  await passes.filter({ hasText: 'Yoga Club' }).getByText('Valid until').waitFor();
  await tess.press('Manage: Yoga Club');
  await tess.press('Cancel order', false);
  await tess.confirm('Cancel the order');
  await passes.filter({ hasText: 'Yoga Club' }).getByText('Cancelled').first().waitFor();

  await tess.follow('All customers');
  await page.getByLabel('Pass', { exact: true }).selectOption('All passes');
  await tess.press('Expired', false);
  await lists('Otto');
  await tess.press('Ended', false);
  await lists('Ida Löwe');
});

step('Passes shows holders and income, and the library shows plays', async () => {
  const sale = await shop.sell(course, { price_wei: String(2n * 10n ** 16n), number: 10 });
  await shop.offer(demo.video, sale);
  const buyer = await openBuyer(demo);
  customers.push(buyer);
  await buyer.page.goto(demo.play);
  await buyer.signIn();
  await buyer.page.locator('#overlay .main').click();
  await buyer.watch.awaitState('active');

  await tess.goTo('Passes');
  const row = page.locator('.pass-row', { hasText: 'Yoga Course' });
  await row.getByRole('link', { name: 'Yoga Course, Holders: 3' }).waitFor();
  await row.getByText('0.02 ETH').waitFor();
  await tess.review('passes-at-a-glance');
  await row.getByRole('link', { name: 'Yoga Course, Not claimed: 1' }).click();
  await lists(formula);

  await tess.goTo('Videos');
  assert.equal(await page.locator('.row', { hasText: 'First Light' }).locator('.plays').innerText(), '2');
  await tess.review('library-plays');
});

step('erasing a customer leaves a pass without a name or viewings', async () => {
  await tess.goTo('Customers');
  await tess.press('All');
  await tess.follow('Ida Löwe');
  await tess.press('Erase their data');
  await tess.confirm('Erase');
  await tess.see('Has not watched');
  assert.doesNotMatch(await page.locator('main').innerText(), /ida/i);
  await tess.see('Has the pass');
});

step('a viewer’s passkey opens no studio, and another address leads to the right one', async () => {
  const viewer = await newDevice(await customers[0].keys.credentials());
  await viewer.page.goto(demo.origin);
  await viewer.press('Sign in with a passkey');
  await viewer.see('This passkey does not open the studio');

  const { hash } = new URL(command(demo, ['member', 'invite', 'Uma']).trim());
  await viewer.page.goto(`${demo.origin.replace('localhost', '127.0.0.1')}/${hash}`);
  await viewer.see(`Passkeys work only at ${demo.origin}`);
  await viewer.review('other-address');
  await viewer.follow('Open the studio there');
  await viewer.press('Create a passkey');
  await viewer.isIn();
});

step('she adds a second passkey, and removes the first', async () => {
  await tess.openMenu();
  await tess.follow('Your passkeys');
  await tess.see('Your only passkey is not backed up');
  assert.equal(await page.getByRole('button', { name: 'Remove' }).count(), 0);
  await tess.press('Add a passkey');
  await tess.see('has one of your passkeys already');

  const key = await authenticator(page, [], { transport: 'usb' });
  await tess.keys.unplug();
  await page.getByLabel('Name of the new passkey').fill('Security key');
  await tess.press('Add a passkey');
  await tess.heading('Security key').waitFor();
  await tess.review('passkeys');
  await page.locator('.entry', { hasText: '(in use)' }).getByRole('button', { name: 'Remove' }).click();
  await tess.confirm('Remove');
  await tess.press('Sign in with a passkey');
  await tess.heading('Security key (in use)').waitFor();
  assert.equal(key.prompts, 1);
});

step('an editor who has lost her passkey gets back in, and whoever has it is signed out', async () => {
  const lost = await newDevice();
  await lost.page.goto(command(demo, ['member', 'invite', 'Edda']).trim());
  await lost.press('Create a passkey');
  await lost.isIn();

  await page.setViewportSize({ width: 375, height: 800 });
  await tess.goTo('People');
  const edda = page.locator('.entry', { hasText: 'Edda' });
  await edda.getByRole('button', { name: 'Create a recovery link' }).click();
  await tess.confirm('Create the link');
  const link = await edda.locator('.copy code').innerText();
  await tess.review('recovery-link');

  await lost.page.reload();
  await lost.press('Sign in with a passkey');
  await lost.see('This passkey does not open the studio');
  const found = await newDevice();
  await found.page.goto(link);
  await found.heading('Welcome back, Edda').waitFor();
  await found.review('recovery');
  await found.press('Create a passkey');
  await found.isIn();
  assert.deepEqual([tess, lost, found].flatMap((device) => device.faults), []);
});
