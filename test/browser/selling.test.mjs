// A creator sells, gives and takes back passes by the studio's pages alone, and viewers buy and claim them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import { openCreator } from './customers.mjs';
import { program, runningDemo } from './demo.mjs';
import { story } from './story.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { parseAbi, parseEther } = load('viem');
const run = promisify(execFile);
const demo = runningDemo();
const step = story();
const [alice, bob] = demo.wallets;
const film = await makeFilm('Steam bending', 4);
const inFolder = (name) => join(dirname(film), name);

const [creator, viewer] = [await openCreator(demo, alice), await openCreator(demo, bob)];
const { page, pages: studio } = creator;
const watch = new WatchPage(viewer.page);
after(async () => {
  await Promise.all([creator, viewer].map((p) => p.browser.close()));
  await rm(dirname(film), { recursive: true });
});

const follow = (name) => page.getByRole('link', { name, exact: true }).click();
const line = (list, text) => page.getByRole('list', { name: list }).getByRole('listitem').filter({ hasText: text });
const see = (text) => page.getByText(text).first().waitFor();
const pressIn = (row, name) => row.getByRole('button', { name }).click();
let link;
let pass;

async function startSale(price, more = async () => undefined) {
  await studio.press('Sell passes');
  await page.getByLabel('Price in ETH').fill(price);
  await page.getByLabel('Number of passes').fill('5');
  if (price !== '0') await studio.press('Use Purse');
  await more();
  await studio.press('Start the sale');
  await studio.press('Confirm and start');
}

async function linkFor(order, name) {
  await follow('Claim links');
  await page.getByLabel('Email address or order number').fill(order);
  await page.getByLabel('Name (optional)').fill(name);
  await studio.press('Create link');
  await see(`Send this link to ${order}`);
  return page.getByRole('region', { name: 'New claim link' }).locator('.copy code').innerText();
}

step('a creator sells, a viewer buys and watches, and the creator collects', async () => {
  await studio.signIn();
  await studio.upload(film);
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Workshop Month');
  await page.getByLabel('How long is each pass valid?').selectOption('30 days');
  await studio.press('Create pass and publish');
  link = await page.getByRole('link', { name: 'See it as a stranger does' }).getAttribute('href');
  await follow('Sell passes');
  [pass] = /0x\w{40}/.exec(page.url());
  await run('ffmpeg', ['-v', 'error', '-i', film, '-frames:v', '1', inFolder('pass.png')]);
  await studio.upload(inFolder('pass.png'), 'Choose a picture');
  await page.locator('.pass-picture img').waitFor();
  await startSale('0,25', () => studio.review('sell'));
  await see('offered with 1 video');
  assert.equal(creator.sent(), 0, 'the operator pays');

  await watch.open(link);
  await watch.press('wallet:Purse');
  await viewer.pages.press('Buy Workshop Month for 0.25 ETH (valid for 30 days)');
  await watch.awaitState('active');
  await loop(viewer.page);
  await watch.awaitFrames(5);

  await see('1 of 5 sold');
  await studio.review('sales');
  const before = await creator.client.getBalance(alice);
  await studio.press('Collect 0.25 ETH');
  await page.getByRole('button', { name: 'Collect' }).waitFor({ state: 'detached' });
  const gained = (await creator.client.getBalance(alice)) - before;
  assert.ok(gained > parseEther('0.249') && gained < parseEther('0.25'), `${gained} wei`);
});

step('holders have names, and their passes are renewed and taken back', async () => {
  await follow('Holders');
  await page.getByLabel('Their wallets').fill(`Name;Wallet\n<b>Jürgen</b>;${alice.address}`);
  await studio.press('Give each of them a pass');
  await line('Holders', '<b>Jürgen</b>').getByText('Valid until').waitFor();
  const bought = line('Holders', 'From a sale');
  await pressIn(bought, 'Add a name');
  await bought.getByRole('textbox').fill('The buyer');
  await studio.press('Save');
  const until = await bought.getByText('Valid until').innerText();
  await pressIn(bought, 'Renew: The buyer');
  await studio.press('Renew it');
  await bought.getByText('Valid until').filter({ hasNotText: until.trim() }).waitFor();
  await pressIn(bought, 'Take back');
  await studio.review('holders');
  assert.equal(await watch.state(), 'active');
  await studio.press('Take it back');
  await watch.awaitState('revoked');
  await studio.goTo('Activity');
  const cutOff = page.locator('.event', { hasText: 'Cut off The buyer' }).first();
  await cutOff.getByText(/Workshop Month no\. \d+ was taken back/).waitFor();
  assert.doesNotMatch(await cutOff.innerText(), /block|\bms\b|\dT\d/);
  await studio.review('activity', cutOff);
  await studio.goTo('Passes');
  await see('Valid for 30 days');
  await studio.review('passes');
  await follow('Workshop Month');
});

step('a link is claimed with one button, and cancelling its order ends the picture', async () => {
  const url = await linkFor('1042', 'Ole');
  await viewer.page.goto(url); // as a mail scanner does
  await viewer.pages.heading('Workshop Month').waitFor();
  await viewer.pages.review('claim');
  await viewer.page.reload();
  await viewer.page.getByText('Other ways to claim it').click();
  await viewer.pages.press('Claim with Purse');
  await viewer.page.getByRole('link', { name: 'Watch “Steam bending”' }).waitFor();
  await viewer.pages.review('claimed');
  await viewer.page.getByRole('link', { name: 'Watch “Steam bending”' }).click();
  await watch.awaitState('active');
  await loop(viewer.page);
  await watch.awaitFrames(5);
  await pressIn(line('Claim links', 'Claimed by'), 'Cancel order');
  await studio.press('Cancel the order');
  await watch.awaitState('revoked');
  await viewer.page.goto(url);
  await viewer.pages.heading('This link no longer works').waitFor();
});

step('a list gets its links as a file, and the creator learns of a pass that was passed on', async () => {
  await page.getByText('Links for a whole list').click();
  await page.getByLabel('One person or order on each line').fill('Name\tE-Mail\nIda\tida@yard.example\nUwe\t');
  await studio.press('Check the list');
  await see('1 person: ida@yard.example');
  const [download] = await Promise.all([page.waitForEvent('download'), studio.press('Download their links')]);
  await download.saveAs(inFolder('links.csv'));
  const [, url] = /"Ida","ida@yard.example",(.+),open/.exec(await readFile(inFolder('links.csv'), 'utf8'));
  await viewer.page.goto(url);
  await viewer.page.getByText('Other ways to claim it').click();
  for (const [address, says] of [['0x12', 'This is not a wallet’s address'], [bob.address, 'The pass went to']]) {
    await viewer.page.getByLabel('Your wallet’s address').fill(address);
    await viewer.pages.press('Claim the pass');
    await viewer.page.getByText(says).waitFor();
  }
  const [{ token_id }] = (await studio.api('GET', `/v1/passes/${pass}/claim_links?q=ida`)).claim_links;
  const abi = parseAbi(['function transferFrom(address,address,uint256)']);
  const hash = await viewer.client.writeContract({ address: pass, abi, args: [bob.address, alice.address, BigInt(token_id)], chain: null });
  await viewer.client.waitForTransactionReceipt({ hash, pollingInterval: 100 });
  await pressIn(line('Claim links', 'Ida'), 'Cancel order');
  await studio.press('Cancel the order');
  await see('The pass of a cancelled order went to another wallet');
  await studio.review('links');
});

step('the creator’s wallet can pay for a sale, which can be ended', async () => {
  await follow('Sales');
  const before = creator.sent();
  await startSale('0', () => page.getByLabel('Pay the setup fee from my wallet').check());
  await line('Sales', 'Free').getByText('offered with 1 video').waitFor();
  assert.equal(creator.sent() - before, 1);
  await pressIn(line('Sales', 'Free'), 'End the sale');
  await studio.press('End it');
  await line('Sales', 'Free').getByText('Ended').waitFor();
});

step('only its admin sells a contract from outside the studio, and others pay nothing', async () => {
  const contract = async (who, ...args) => {
    await writeFile(inFolder('key'), who.key, { mode: 0o600 });
    const flags = ['--rpc', demo.rpc, '--json', '--key-file', inFolder('key')];
    return JSON.parse((await run(program, ['contract', ...args, ...flags])).stdout).contract;
  };
  const own = await contract(bob, 'deploy', 'access-pass', '--name', 'Own Pass', '--plain');
  await studio.api('PUT', `/v1/videos/${link.split('/').pop()}/gate`, { erc721: { chain: demo.chain_id, contract: own } });
  const before = await creator.client.getTransactionCount(alice);
  await assert.rejects(contract(alice, 'sell', pass, '--number', '5'), /nothing was sent.*passes sell/s);
  await studio.goTo('Passes');
  await follow('Own Pass');
  await follow('Sales');
  await startSale('0.1');
  await see('This account is not an admin of the pass');
  assert.equal(await creator.client.getTransactionCount(alice), before);
  await contract(bob, 'grant-role', own, 'admin', alice.address);
  await studio.press('Start the sale');
  await studio.press('Confirm and start');
  await line('Sales', '0.1 ETH').getByText('offered with 1 video').waitFor();
  assert.deepEqual([...studio.faults, ...viewer.pages.faults], []);
});
