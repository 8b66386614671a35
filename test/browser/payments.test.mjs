// The paying account runs dry: the studio says so, a buyer waits, a refunded one can still watch, and a top-up ends it.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after } from 'node:test';
import { runningDemo } from './demo.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { privateKeyToAccount } = load('viem/accounts');
const { createWalletClient, http, parseEther, publicActions } = load('viem');
const demo = runningDemo();
const step = story();
const [alice, bob] = demo.wallets;
const hex = (await readFile(join(demo.data, 'secrets/claims.key'), 'utf8')).trim().replace(/^0x/, '');
const payer = privateKeyToAccount(`0x${hex}`);
const clientOf = (account) => createWalletClient({ account, transport: http(demo.rpc) }).extend(publicActions);
const retryBound = 180_000; // the origin retries, and reads the balance, once a minute

async function person({ address }) {
  const answers = { eth_requestAccounts: () => ({ result: [address] }) };
  const { browser, page } = await openWithWallet(demo, { name: 'Purse', announces: true }, answers);
  after(() => browser.close());
  return new StudioPage(page, demo);
}

async function transfer(from, fields) {
  const client = clientOf(from);
  const hash = await client.sendTransaction({ ...fields, chain: null });
  await client.waitForTransactionReceipt({ hash, pollingInterval: 100 });
}

const [studio, buyer] = [await person(alice), await person(bob)];
const { page } = studio;
const see = (text, on = page) => on.getByText(text).first().waitFor({ timeout: retryBound });
const order = (id) => page.getByRole('list', { name: 'Claim links' }).getByRole('listitem').filter({ hasText: id });
let pass;

async function claim(order_id) {
  const { url } = await studio.api('POST', `/v1/passes/${pass}/claim_links`, { order_id });
  await buyer.page.goto('about:blank');
  await buyer.page.goto(url);
  await buyer.press('Claim with Purse');
}

async function openLinks() {
  await studio.goTo('Passes');
  await page.getByRole('link', { name: 'Front Row', exact: true }).click();
  await page.getByRole('link', { name: 'Claim links' }).click();
}

step('on a good day the studio shows the figures, and no warning', async () => {
  await studio.signIn();
  pass = (await studio.api('POST', '/v1/passes', { name: 'Front Row' })).contract;
  await claim('refunded');
  await see('The pass went to', buyer.page);
  await studio.goTo('Passes');
  await see('Claims left in today’s budget');
  assert.equal(await page.locator('.notice').count(), 0);
  await studio.review('payments');
});

step('with an empty account, everybody is told what that means', async () => {
  const [gas, gasPrice] = [21_000n, 2n * (await clientOf(payer).getGasPrice())];
  const value = (await clientOf(payer).getBalance(payer)) - gas * gasPrice;
  await transfer(payer, { to: alice.address, value, gas, gasPrice });

  await claim('waiting');
  await see('It is taking longer than usual', buyer.page);
  await buyer.review('claim-delayed');

  await openLinks();
  await see('The money for passes has run out');
  assert.equal(await page.locator('.notice .copy code').innerText(), payer.address);
  await order('refunded').getByRole('button', { name: 'Cancel order' }).click();
  await see('They can still watch', page.getByRole('alertdialog'));
  await studio.press('Cancel the order');
  await see('insufficient funds', order('refunded'));
  await see('They can still watch', order('refunded'));
  await page.getByLabel('Email address or order number').fill('one more');
  await studio.press('Create link');
  await see('would cost about', page.getByRole('region', { name: 'New claim link' }));
  await studio.review('links-without-money');
  await studio.goTo('Passes');
  await see('Waiting longest: a claim');
  await studio.review('payments-empty');
});

step('the claim page follows the wait that the origin expects', async () => {
  const path = '**/v1/claims:read';
  const waiting = { pass_name: 'Front Row', state: 'claiming', videos: [] };
  let json = { ...waiting, wait_seconds: 4 };
  await buyer.page.route(path, (route) => route.fulfill({ json }));
  await buyer.page.reload();
  await see('This takes a few seconds', buyer.page);
  json = { ...waiting, wait_seconds: 20 * 3_600, delayed: true };
  await see(/It should arrive (today|tomorrow) at about \d/, buyer.page);
  await buyer.review('claim-tomorrow');
  await buyer.page.unroute(path);
  await buyer.page.reload();
  await see('It is taking longer than usual', buyer.page);
});

step('after a top-up, the pass arrives and the other is taken back', async () => {
  await transfer(privateKeyToAccount(alice.key), { to: payer.address, value: parseEther('5') });
  await see('The pass went to', buyer.page);
  await openLinks();
  await see('Cancelled', order('refunded'));
  await page.locator('.notice').first().waitFor({ state: 'detached', timeout: retryBound });
  assert.deepEqual([...studio.faults, ...buyer.faults], []);
});
