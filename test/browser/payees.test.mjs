// An owner takes back, in the studio, the money that a revoked key had directed.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { eventually, Shop } from './shop.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const shop = new Shop(demo);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const [ours, theirs] = demo.wallets.map((w) => w.address);

after(() => browser.close());

async function choose(within, name) {
  await within.getByRole('button', { name, exact: true }).click();
  await page.getByRole('alertdialog').getByRole('button', { name }).click();
}

test('the owner keeps one sale, revokes the rest, and confirms the Stripe account', async () => {
  const pass = await shop.createPass('Knots');
  const key = await shop.api('POST', '/v1/keys', { name: 'Agency', scopes: ['videos:write', 'people:write'] });
  const agency = new Shop({ ...demo, admin_token: key.secret });
  const kept = await agency.sell(pass, { number: 5, price_wei: '20000000000000000', creator: ours });
  const ended = await agency.sell(pass, { number: 5, price: { amount: '9000000', symbol: 'USDC' }, creator: theirs });
  await agency.api('POST', `/v1/passes/${pass}:setProfile`, { owner: theirs, royalty_bps: 2500 });
  await agency.api('PATCH', `/v1/passes/${pass}/offer`, { url: 'https://other.example/join', words: 'Join <b>now' });
  await agency.api('PUT', '/v1/cards', { key: 'rk_test_demo' });

  await studio.signIn();
  await studio.goTo('People');
  await choose(page.locator('.entry', { has: studio.heading('Agency') }), 'Revoke');
  const remaining = page.getByRole('status').filter({ hasText: 'Created by Agency' });
  await remaining.getByText('Join <b>now').waitFor();
  assert.equal(await remaining.locator('.entry').count(), 5);
  await studio.review('payees-remaining', remaining);

  await choose(remaining.locator('.entry', { hasText: ours }), 'Confirm');
  await remaining.getByText(ours).waitFor({ state: 'detached' });
  await choose(remaining, 'Revoke all');
  await eventually('their sale is over', async () => (await shop.sale(pass, ended)).state === 'over');
  assert.equal((await shop.sale(pass, kept)).state, 'open');

  const all = page.getByRole('region', { name: 'Where money goes' });
  const paused = all.locator('.entry', { hasText: 'Checkouts are paused' });
  await paused.waitFor();
  assert.equal(await all.getByText(theirs).count(), 0);
  await studio.review('payees-paused', all);

  await choose(paused, 'Confirm');
  await paused.waitFor({ state: 'detached' });
  assert.equal((await shop.api('GET', '/v1/cards')).problem, undefined);
  assert.deepEqual(studio.faults, []);
});
