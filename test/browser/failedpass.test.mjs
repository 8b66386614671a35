// The studio shows what failed with a pass, and deploys a failed one again. The demo's chain refuses nothing, so the
// test answers for the API.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { runningDemo } from './demo.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const { page, browser } = await openWithWallet(demo, { name: 'Purse', announces: true }, {});
after(() => browser.close());
const studio = new StudioPage(page, demo);
await studio.signIn();

// It borrows the address of the demo's pass, so that other test files find no new one.
const made = { name: 'Harbour Guests', chain: demo.chain_id, contract: demo.contract, given: {} };
const path = `/v1/passes/${made.contract}`;
const reason = 'the contract refused without a reason, in block 1204';
const failed = { ...made, state: 'failed', detail: reason };
let collection = failed;

const answer = (pathname, body) => page.route((url) => url.pathname === pathname, (r) => r.fulfill({ json: body() }));
await answer('/v1/passes', () => ({ passes: [collection], chains: [made.chain] }));
await answer(path, () => ({ chain: made.chain, contract: made.contract, collection, videos: [], video_count: 0 }));
await page.route(`**${path}:retry`, (route) => {
  collection = { ...made, state: 'waiting' };
  return route.fulfill({ status: 202, json: collection });
});

const see = (text) => page.getByText(text).first().waitFor();
const tryAgain = page.getByRole('button', { name: 'Try again' });

async function retryUntilDeployed(screenshot) {
  await see('This pass could not be created');
  await see('The contract refused without a reason, in block 1204.');
  await studio.review(screenshot);
  const [request] = await Promise.all([page.waitForRequest(`**${path}:retry`), tryAgain.click()]);
  assert.equal(request.method(), 'POST');
  await see('Being written to the blockchain');
  assert.equal(await tryAgain.count(), 0);
  collection = { ...made, state: 'done' };
  await page.getByText('Opens 0 videos', { exact: true }).waitFor();
}

test('a failed pass is tried again from the list', async () => {
  await studio.goTo('Passes');
  await retryUntilDeployed('failed-pass-list');
});

test('a failed pass is tried again from its page', async () => {
  collection = failed;
  await page.getByRole('link', { name: made.name, exact: true }).click();
  await page.getByRole('heading', { name: made.name, level: 1 }).waitFor();
  await retryUntilDeployed('failed-pass');
});

test('Activity lists failures with and without a wallet, and leads to the pass', async () => {
  const failure = (step, more, wallet) => ({
    id: step,
    type: 'pass.failed',
    time: new Date().toISOString(),
    wallet,
    data: { chain_id: made.chain, contract: made.contract, step, reason, ...more },
  });
  const events = [
    failure('mint', { token_id: '7', order_id: '1042' }, demo.wallets[0].address),
    failure('sell'),
    failure('deploy'),
  ];
  const isFirstPage = (url) => url.pathname === '/v1/events' && url.searchParams.has('page_size');
  await page.route(isFirstPage, (route) => route.fulfill({ json: { events } }));
  await page.route('**/v1/events?*since=mint', (route) => {
    return route.continue({ url: route.request().url().replace('&since=mint', '') }); // the origin has no such id
  });
  await studio.goTo('Activity');
  await see('Harbour Guests no. 7 could not be delivered');
  await see('A sale of Harbour Guests could not be started');
  await studio.press('Problems');
  await see('Up to date');
  const deployment = page.locator('.event', { hasText: 'Harbour Guests could not be created' });
  await deployment.waitFor();
  await studio.review('pass-problems');
  await deployment.getByRole('link', { name: 'Go to the pass' }).click();
  await page.getByRole('heading', { name: made.name, level: 1 }).waitFor();
});

test('a role that only reads sees the failure without the button', async () => {
  collection = failed;
  const me = await studio.api('GET', '/v1/login/current');
  await answer('/v1/login/current', () => ({ ...me, scopes: ['videos:read'] }));
  await page.reload();
  await see('This pass could not be created');
  assert.equal(await tryAgain.count(), 0);
  assert.deepEqual(studio.faults, []);
});
