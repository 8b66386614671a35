// Signing in with wallets that behave as real ones do: each scene ends in the picture, or in a
// sentence that says what to do.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { after, test } from 'node:test';
import { runningDemo } from './demo.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const { privateKeyToAccount } = createRequire(new URL('../../web/package.json', import.meta.url))('viem/accounts');
const demo = runningDemo();
const [alice, bob] = ['alice', 'bob'].map((name) => demo.wallets.find((w) => w.name === name));
const open = [];
after(() => Promise.all(open.map((b) => b.close())));

/** Opens the video in a browser that has one wallet and no demo wallets. */
async function watchWith(wallet, answers = {}, context = {}) {
  const { browser, page, asked } = await openWithWallet(demo, wallet, answers, context);
  open.push(browser);
  const watch = new WatchPage(page);
  await watch.open(demo.play);
  return { watch, page, asked };
}

const accounts = (...list) => ({ eth_requestAccounts: () => ({ result: list.map((w) => w.address) }) });
const metaMask = { name: 'MetaMask', announces: true };

test('a declined, a pending and a locked request each say what to do, and the next try plays', async () => {
  const rejections = [
    { code: 4001, message: 'MetaMask Message Signature: User denied message signature.' },
    { code: -32002, message: 'Already processing eth_requestAccounts. Please wait.' },
    { code: 4100, message: 'The requested account and/or method has not been authorized by the user.' },
  ];
  const left = [...rejections];
  const { watch, page } = await watchWith(metaMask, {
    eth_requestAccounts: () => (left.length > 0 ? { rejection: left.shift() } : { result: [alice.address] }),
  });
  await watch.press('wallet:MetaMask');
  for (const [i, words] of [/You declined in your wallet/, /Your wallet has a question open/, /Your wallet is locked/].entries()) {
    await page.locator('#overlay-title', { hasText: words }).waitFor();
    if (i === 0) await snapshot(page, 'wallet-declined.png');
    await watch.press('ask-again');
  }
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  assert.deepEqual(watch.faults, []);
});

test('a wallet that only sets window.ethereum signs in, on the chain that it is on', async () => {
  const { watch, asked } = await watchWith({ name: 'MetaMask', flags: { isMetaMask: true } }, { ...accounts(alice), eth_chainId: () => ({ result: '0x2105' }) });
  assert.match(await watch.text('#overlay-actions'), /MetaMask/);
  await watch.press('wallet:injected');
  await watch.awaitState('active');
  const { params } = asked.find((a) => a.method === 'personal_sign');
  assert.match(Buffer.from(params[0].slice(2), 'hex').toString(), /Chain ID: 8453/);
});

test('a viewer who switched accounts while signing goes on with either', async () => {
  const { watch, page } = await watchWith(metaMask, {
    ...accounts(bob),
    personal_sign: async ([message]) => ({ result: await privateKeyToAccount(alice.key).signMessage({ message: { raw: message } }) }),
  });
  await watch.press('wallet:MetaMask');
  await page.locator('#overlay-title', { hasText: 'You signed with another account' }).waitFor();
  await snapshot(page, 'wallet-other-account.png');
  assert.match(await watch.text('#overlay-text'), new RegExp(`asked ${bob.address.slice(0, 6)}….*${alice.address.slice(0, 6)}`));
  await watch.press('go-on');
  await watch.awaitState('active');
});

test('a refused viewer can try another account of the same wallet', async () => {
  let chosen = [bob];
  const { watch, page } = await watchWith(metaMask, {
    eth_requestAccounts: () => ({ result: chosen.map((w) => w.address) }),
    wallet_requestPermissions: () => {
      chosen = [bob, alice];
      return { result: [] };
    },
  });
  await watch.press('wallet:MetaMask');
  await watch.awaitState('denied');
  assert.match(await watch.text('#overlay-actions'), /Try another account of MetaMask/);
  await snapshot(page, 'wallet-refused.png');
  await watch.press('wallet:MetaMask');
  await watch.awaitState('active');
});

test('a viewer can leave a wallet that does not answer', async () => {
  const { watch, page } = await watchWith(metaMask, { eth_requestAccounts: () => new Promise(() => undefined) });
  await watch.press('wallet:MetaMask');
  await watch.awaitState('asking');
  assert.match(await watch.text('#overlay-text'), /Answer it in MetaMask/);
  await snapshot(page, 'wallet-asking.png');
  await watch.press('sign-in');
  await watch.awaitState('signed-out');
  await page.locator('[data-action="wallet:MetaMask"]:visible').waitFor();
});

test('on a phone without a wallet in its browser, apps open this video', async () => {
  const userAgent = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1';
  const { watch, page } = await watchWith(undefined, {}, { userAgent, viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true });
  const app = page.locator('[data-action="app:MetaMask"]:visible');
  await app.waitFor();
  await snapshot(page, 'phone-apps.png');
  const hidden = await page.locator('#overlay').evaluate((e) => e.scrollHeight - e.clientHeight);
  assert.ok(hidden <= 1, `${hidden} px of the ways to sign in are hidden`);
  assert.equal(await app.getAttribute('href'), `https://link.metamask.io/dapp/${demo.play.replace('https://', '')}`);
  await page.context().route('https://link.metamask.io/**', (r) => r.fulfill({ status: 204 })); // stays on the page, as when the app opens
  await app.click();
  await page.locator('#overlay-title', { hasText: 'MetaMask is opening' }).waitFor();
  await snapshot(page, 'phone-app-opening.png');
  await watch.press('apps');
  await app.waitFor();
});

test('a computer without a wallet says what a wallet is, and how to go on', async () => {
  const { watch, page } = await watchWith(undefined);
  await page.locator('#overlay-title', { hasText: 'This browser has no wallet' }).waitFor();
  await snapshot(page, 'no-wallet.png');
  await watch.press('copy');
  await page.locator('[data-action="copy"]', { hasText: /Link copied|https:/ }).waitFor();
});
