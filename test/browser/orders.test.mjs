// A teacher imports what her shops export, renews members and deals with refunds, by the studio's pages alone.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { openBrowser } from './chromium.mjs';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { artifact } from './screenshots.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const [alice, bob] = demo.wallets;
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const phones = [];
after(() => Promise.all([browser.close(), closeAll(phones)]));

const follow = (name) => page.getByRole('link', { name, exact: true }).click();
const see = (text) => page.getByText(text).first().waitFor();
const order = (text) => page.getByRole('list', { name: 'Claim links' }).getByRole('listitem').filter({ hasText: text });
const exported = (name) => fileURLToPath(new URL(`../../internal/walletlist/testdata/exports/${name}`, import.meta.url));
const people = page.getByRole('table', { name: 'Who gets a link' });
const form = page.getByRole('region', { name: 'New claim link' });
const dayMs = 86_400_000;

/** Makes a pass, and opens its page. */
async function newPass(name, more = {}) {
  const { contract } = await studio.api('POST', '/v1/passes', { name, ...more });
  await page.goto(`${demo.origin}/#/pass/${demo.chain_id}-${contract}`);
  await studio.heading(name).waitFor();
  return contract;
}

/** The rows of the file with the links. */
async function download(button = 'Download their links') {
  const [file] = await Promise.all([page.waitForEvent('download'), studio.press(button)]);
  const path = await artifact('claim-links.csv');
  await file.saveAs(path);
  const lines = (await readFile(path, 'utf8')).trim().split('\r\n');
  assert.equal(lines[0], 'name,order_id,url,state,email,paid_until');
  return lines.slice(1).map((line) => line.replaceAll('"', '').split(','));
}

async function claim(url, wallet) {
  await studio.api('POST', '/v1/claims', { secret: new URL(url).hash.slice(1), wallet });
}

async function askFor(id) {
  await page.getByLabel('Email address or order number').fill(id);
  await studio.press('Create link');
}

test('Gumroad’s export gives each paying buyer one link, with an address to send it to', async () => {
  await studio.signIn();
  await newPass('Yoga Course');
  await follow('Claim links');
  await page.getByText('Links for a whole list').click();
  await studio.upload(exported('gumroad.csv'), 'Import a CSV file');
  await see('Choose the products whose buyers get this pass.');
  assert.equal(await page.getByRole('button', { name: 'Download their links' }).count(), 0);
  await page.getByRole('group', { name: 'Products' }).getByLabel('Yoga Course').check();
  await people.getByText('guest@a.example').waitFor();
  await see('Fully Refunded? is "1"');
  await see('The same buyer as line 4');
  await studio.review('import');
  const rows = await download();
  const emails = rows.map((row) => row[4].split('@')[0]);
  // Hal has cancelled, and gets a link only until his last day.
  assert.deepEqual(emails.filter((e) => e !== 'hal'), ['ada', 'guest', 'bo', 'di', 'flo', 'friend']);
  await order('518000102').getByText('guest@a.example').waitFor();
  await askFor('Guest@a.example');
  assert.equal(await form.locator('.copy code').innerText(), rows[1][2], 'the address gets a second link');
});

test('Shopify’s orders have names, and a status can be let in', async () => {
  await newPass('Shop Course');
  await follow('Claim links');
  await page.getByText('Links for a whole list').click();
  await studio.upload(exported('shopify.csv'), 'Import a CSV file');
  await page.getByRole('group', { name: 'Products' }).getByLabel('Yoga Course').check();
  await see('Financial Status is "refunded"');
  await see('A quantity of 2 gets one link');
  await page.getByRole('group', { name: 'Statuses that get a link' }).getByLabel('pending').check();
  await people.getByText('di@a.example').waitFor();
  assert.deepEqual((await download()).map(([name]) => name), ['Ada', 'Cy', 'Di', 'Flo']);
});

let membership;

test('email addresses in the form for wallets become claim links', async () => {
  membership = await newPass('Yoga Membership', { lasts_seconds: (30 * dayMs) / 1000 });
  await page.getByLabel('Their wallets').fill('ida@yard.example\nole@yard.example');
  await see('2 people have an email address instead of a wallet');
  await studio.review('emails-for-wallets');
  await studio.press('Make claim links from this list');
  await people.getByText('ole@yard.example').waitFor();
  const [ida, ole] = await download();
  await claim(ida[2], alice.address);
  await claim(ole[2], bob.address);
  await order('Claimed by').nth(1).waitFor();
});

/** Waits until the pass of an order is valid for so many more days. */
async function awaitDays(id, days) {
  const path = `/v1/passes/${membership}/holders?q=${id}`;
  await page.waitForFunction(
    ([url, ms]) => {
      const read = async () => (window.holder = (await (await fetch(url)).json()).holders[0]);
      void read();
      return window.holder?.state === 'held' && Math.abs(Date.parse(window.holder.expires_at) - Date.now() - ms) < 86_400_000;
    },
    [path, days * dayMs],
    { polling: 300 },
  );
  await page.evaluate(() => delete window.holder);
}

test('a member who pays again is renewed by her order, and by a list', async () => {
  await askFor('ida@yard.example');
  await studio.press('Renew by 30 days');
  await see('The pass is being renewed until');
  await awaitDays('ida', 60);

  const paidUntil = new Date(Date.now() + 100 * dayMs).toISOString();
  const list = `Email,Paid until\nida@yard.example,${paidUntil}\nole@yard.example,\nuwe@yard.example,`;
  await page.getByLabel('One person or order on each line').fill(list);
  await studio.press('Check the list');
  await page.getByLabel('Renew the passes of the 2 people who have one').check();
  await people.getByText('A renewal until').nth(1).waitFor();
  await studio.review('renew-list');
  assert.deepEqual((await download('Renew, and download their links')).map((row) => row[3]), ['claimed', 'claimed', 'open']);
  await see('2 passes are being renewed');
  await awaitDays('ida', 100);
  await awaitDays('ole', 60);
});

test('a refunded customer who buys again gets a new pass', async () => {
  await order('ole@yard.example').getByRole('button', { name: 'Cancel order' }).click();
  await studio.press('Cancel the order');
  await order('ole@yard.example').getByText('Cancelled').waitFor();
  await askFor('ole@yard.example');
  await form.getByText('The order of ole@yard.example was cancelled.').waitFor();
  await studio.review('refunded');
  await form.getByRole('button', { name: 'Give a new pass' }).click();
  await claim(await form.locator('.copy code').innerText(), bob.address);
  await order('ole@yard.example').getByText('Claimed by').waitFor();
  assert.equal(await order('ole@yard.example').getByRole('button', { name: 'Give a new pass' }).count(), 0);
});

test('“Forever” holds for a single link and a new pass, and a list says which link stays as it is', async () => {
  const validity = page.getByLabel('How long are these passes valid?');
  await validity.selectOption({ label: 'Forever' });
  await askFor('pia@yard.example');
  await see('Send this link to pia@yard.example');
  await claim(await form.locator('.copy code').innerText(), alice.address);
  await awaitDays('pia', 36_500);

  await page.getByLabel('One person or order on each line').fill('uwe@yard.example');
  await studio.press('Check the list');
  await see('keeps its validity');
  assert.doesNotMatch(await page.getByRole('region', { name: 'Your shop' }).innerText(), /Unsaved changes/);
  await studio.review('kept-validity');
  await download();
  await order('uwe@yard.example').getByRole('button', { name: 'Cancel order' }).click();
  await studio.press('Cancel the order');
  await order('uwe@yard.example').getByText('Cancelled').waitFor();
  await askFor('uwe@yard.example');
  await form.getByRole('button', { name: 'Give a new pass' }).click();
  await claim(await form.locator('.copy code').innerText(), bob.address);
  await awaitDays('uwe', 36_500);
  await validity.selectOption({ label: '30 days' });
});

test('“Forever” also holds for a new pass that is given from the list of links', async () => {
  await askFor('rui@yard.example');
  await order('rui@yard.example').getByRole('button', { name: 'Cancel order' }).click();
  await studio.press('Cancel the order');
  const validity = page.getByLabel('How long are these passes valid?');
  await validity.selectOption({ label: 'Forever' });
  await order('rui@yard.example').getByRole('button', { name: 'Give a new pass' }).click();
  await studio.press('Create a new link');
  await claim(await order('rui@yard.example').locator('.copy code').innerText(), bob.address);
  await awaitDays('rui', 36_500);
  await validity.selectOption({ label: '30 days' });
});

test('a sale is confirmed with its price and wallet, and refuses the account of a passkey', async () => {
  await askFor('teacher@yard.example');
  await see('Send this link to teacher@yard.example');
  const phone = await openPhone(demo);
  phones.push(phone);
  await phone.page.goto(await form.locator('.copy code').innerText());
  await phone.page.locator('button.main').click();
  await order('teacher@yard.example').getByText('Claimed by').waitFor();
  const [{ wallet: account }] = (await studio.api('GET', `/v1/passes/${membership}/claim_links?q=teacher`)).claim_links;

  await follow('Sales');
  await studio.press('Sell passes');
  await page.getByLabel('Price in ETH').fill('49');
  await page.getByLabel('Your wallet, which gets the money').fill(account);
  await studio.press('Start the sale');
  const question = page.getByRole('alertdialog', { name: 'Sell 100 passes for 49 ETH each?' });
  await question.getByText(account).waitFor();
  await studio.review('confirm-sale');
  await studio.press('Confirm and start');
  await page.getByRole('alert').getByText('account of a passkey').waitFor();
  await page.getByLabel('Price in ETH').fill('0');
  await studio.press('Start the sale');
  await page.getByRole('alertdialog', { name: 'Give away 100 passes?' }).waitFor();
  await studio.press('Go back');
  assert.deepEqual((await studio.api('GET', `/v1/passes/${membership}/sales`)).sales, []);
  assert.deepEqual(studio.faults, []);
});

test('a new pass is delivered to email accounts, and an owner signs a customer out', async () => {
  await page.goto(`${demo.origin}/#/passes`);
  await studio.press('New pass');
  await page.getByLabel('What is it called?').fill('Knots');
  await see('That is custodial');
  await studio.review('new-pass');
  await studio.press('Create pass');
  await studio.press('Turn email sign-in off');
  await follow('Claim links');
  await see('It is off');
  const deliver = form.getByLabel('Deliver to their email accounts');
  assert.equal(await deliver.count(), 0);
  await studio.press('Turn email sign-in on');
  await see(`${demo.origin}/account`);

  await page.getByLabel('Email address or order number').fill('nina@yard.example');
  await deliver.check();
  await form.getByRole('button', { name: 'Deliver', exact: true }).click();
  await see('nina@yard.example has the pass');
  await page.getByText('Links for a whole list').click();
  await page.getByLabel('One person or order on each line').fill('tom@yard.example\n1001');
  await studio.press('Check the list');
  await page.locator('.list-choices').getByLabel('Deliver to their email accounts').check();
  await see('1 pass will go to an email account.');
  await studio.review('deliver');
  await download('Deliver, and download their links');
  await order('tom@yard.example').getByText('Claimed by').waitFor();

  await follow('Customers');
  await follow('nina@yard.example');
  await page.getByRole('list', { name: 'Passes' }).getByText('Email account').waitFor();
  await studio.press('Sign out everywhere');
  await studio.press('Sign them out');
  await see('0 devices were signed out.');
  await studio.review('customer-account');
  assert.deepEqual(studio.faults, []);
});
