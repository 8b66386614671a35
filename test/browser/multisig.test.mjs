// Login of a contract account whose owners sign later: the page waits, even after a reload, and
// plays once the account has signed on chain.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const open = [];
// A page that still plays would slow down the next tests.
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));

async function page() {
  const browser = await openBrowser(demo);
  open.push(browser);
  return { ...browser, watch: new WatchPage(browser.page) };
}

/** The edge's response to alice's login, used in place of the account's. */
async function loginOfAlice() {
  const { page: p, watch } = await page();
  await watch.open(demo.play);
  const answer = p.waitForResponse((r) => new URL(r.url()).pathname === '/v1/auth/verify');
  await watch.signInAs('alice');
  return (await answer).json();
}

/** A Safe wallet that waits for its owners and returns no signature. */
function safe({ account, chain }) {
  const answers = {
    eth_requestAccounts: [account],
    eth_getCode: '0x6080',
    eth_chainId: `0x${chain.toString(16)}`,
    eth_call: `0x${'2'.padStart(64, '0')}`,
  };
  const provider = { request: ({ method }) => (method in answers ? Promise.resolve(answers[method]) : new Promise(() => undefined)) };
  const detail = Object.freeze({ info: { uuid: 'safe', name: 'Safe', icon: '' }, provider });
  window.addEventListener('eip6963:requestProvider', () => window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
}

test('the video starts when all owners have signed', async () => {
  const login = await loginOfAlice();
  const { context, page: p, watch } = await page();
  let signed = false;
  const seen = [];
  await context.route('**/v1/auth/verify', (route) => {
    const body = route.request().postDataJSON();
    seen.push(body);
    return signed ? route.fulfill({ json: login }) : route.continue();
  });
  await p.addInitScript(safe, { account: demo.contract, chain: demo.chain_id });
  await watch.open(demo.play);
  await watch.press('wallet:safe');
  await watch.awaitState('signing');
  assert.match(await watch.text('#overlay'), /2 owners of 0x.* must sign/);
  await p.locator('[data-action="owners:safe"]:visible').waitFor();
  await snapshot(p, 'owners.png');

  const refused = p.waitForResponse((r) => new URL(r.url()).pathname === '/v1/auth/verify');
  await p.reload();
  await watch.awaitState('signing');
  assert.equal((await refused).status(), 401, 'the account has not signed yet');
  signed = true;
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  assert.ok(seen.every((b) => b.signature === '0x' && b.claim && b.message === seen[0].message), JSON.stringify(seen));
  assert.equal(await p.evaluate(() => localStorage.getItem('streamgate:owners')), null, 'the message is not kept');
  assert.deepEqual(watch.faults, []);
});
