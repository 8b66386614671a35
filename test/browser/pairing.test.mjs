// A phone opens the video on another screen. The two use different edges, and each says what is allowed.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { loadAxe } from './accessible.mjs';
import { runningDemo } from './demo.mjs';
import { awaitUp, signal } from './edges.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [alice, bob] = ['alice', 'bob'].map((name) => demo.wallets.find((w) => w.name === name));
const open = [];
after(() => Promise.all(open.map((b) => b.close())));

const tv = { userAgent: 'Mozilla/5.0 (SMART-TV; LINUX; Tizen 8.0) AppleWebKit/537.36 (KHTML, like Gecko) Version/8.0 TV Safari/537.36', viewport: { width: 1920, height: 1080 } };
const iPhone = {
  userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1',
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 2,
  isMobile: true,
  hasTouch: true,
};
const android = { ...iPhone, userAgent: 'Mozilla/5.0 (Linux; Android 16; Pixel 10) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Mobile Safari/537.36', viewport: { width: 412, height: 915 } };

async function assertAccessible(page) {
  await loadAxe(page);
  const found = await page.evaluate(async () => {
    const { violations } = await window.axe.run(document, { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] });
    return violations.map((v) => ({ id: v.id, help: v.help, nodes: v.nodes.map((n) => n.target.join(' ')) }));
  });
  assert.deepEqual(found, []);
}

/** A screen without a wallet, at the first edge. */
async function screen(context = {}) {
  const { browser, page } = await openWithWallet(demo, undefined, {}, context);
  open.push(browser);
  const watch = new WatchPage(page);
  await watch.open(demo.play);
  return { watch, page };
}

const codeOn = async (page) => {
  await page.locator('#code .letters').waitFor();
  return (await page.locator('#code .letters').innerText()).replace(/\s/g, '');
};

/** A phone with a wallet, at the second edge. `accounts` is what the wallet shares, which can change. */
async function phone(context, accounts) {
  const { browser, page, asked } = await openWithWallet(demo, { name: 'MetaMask', announces: true }, { eth_requestAccounts: () => ({ result: accounts.map((w) => w.address) }), wallet_requestPermissions: () => ({ result: [] }) }, context);
  open.push(browser);
  page.setDefaultTimeout(45_000);
  await page.goto(`${demo.edges[1]}/link`);
  const press = (action) => page.locator(`[data-action="${action}"]:visible`).click();
  const type = async (code) => {
    await page.locator('#typed').fill(code);
    await press('go');
  };
  const read = (text) => page.locator('main', { hasText: text }).waitFor();
  return { page, press, type, read, asked };
}

test('a television plays after the phone has signed, and stops when the phone says so', async () => {
  const { watch, page } = await screen(tv); // shows the code by itself
  const code = await codeOn(page);
  await snapshot(page, 'tv-code.png');
  assert.match(await page.locator('#code').innerText(), new RegExp(`${new URL(demo.play).host}/link`));

  const { page: mobile, press, type, read, asked } = await phone(iPhone, [alice]);
  await snapshot(mobile, 'link-code.png');
  await Promise.all([assertAccessible(page), assertAccessible(mobile)]);
  await type('BBB 111');
  await read('No screen shows this code.');
  await mobile.reload();
  await type('AAA111'); // no code has vowels
  await read('No screen shows this code.');
  await type(`${code.slice(0, 3)} ${code.slice(3)}`.toLowerCase());
  await read('Play this on another screen?');
  assert.match(await mobile.locator('main').innerText(), /a Samsung television[\s\S]*the same as this device[\s\S]*Go on only if you see this screen/);
  await snapshot(mobile, 'link-ask.png');
  await assertAccessible(mobile);
  await page.locator('#code', { hasText: 'The code was typed on an iPhone' }).waitFor();
  await snapshot(page, 'tv-typed.png');

  await press('wallet:MetaMask');
  await read('The video starts on the other screen');
  const { params } = asked.find((a) => a.method === 'personal_sign');
  assert.match(Buffer.from(params[0].slice(2), 'hex').toString(), new RegExp(`It shows the code ${code}. Sign only if you see that screen.`));
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  await snapshot(mobile, 'link-done.png');
  await assertAccessible(mobile);
  await snapshot(page, 'tv-playing.png');

  await page.reload(); // the login stays in this browser
  await watch.awaitState('active');
  await press('stop');
  await watch.awaitState('closed');
  await watch.press('retry'); // the login has ended, so there is a new code
  assert.notEqual(await codeOn(page), code);
  assert.deepEqual(watch.faults, []);
});

test('a refused wallet leaves the code to another account', async () => {
  const { watch, page } = await screen();
  await watch.press('phone');
  const code = await codeOn(page);
  await snapshot(page, 'desktop-code.png');
  const accounts = [bob];
  const { page: mobile, press, type, read } = await phone(android, accounts);
  await type(code);
  await press('wallet:MetaMask');
  await read('This wallet may not watch');
  await read(`For holders of the ${demo.pass} (no. 1).`);
  await snapshot(mobile, 'link-refused.png');
  await assertAccessible(mobile);
  accounts.push(alice);
  await press('again');
  await read('The video starts on the other screen');
  await watch.awaitState('active');
});

test('a declined code opens nothing, and the remote control reaches the next one', async () => {
  const { page } = await screen(tv);
  const code = await codeOn(page);
  const { press, type, read } = await phone(android, [alice]);
  await type(code);
  await press('decline');
  await read('Nothing was opened');
  await page.locator('#code', { hasText: 'The phone declined' }).waitFor();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await page.locator('#code .letters').waitFor();
  assert.notEqual(await codeOn(page), code);
});

test('the screen waits on while its edge restarts', async () => {
  const { watch, page } = await screen(tv);
  const code = await codeOn(page);
  signal(demo, 'edge-1', 'SIGKILL');
  const { press, type, read } = await phone(android, [alice]);
  await type(code);
  await press('wallet:MetaMask');
  await read('The video starts on the other screen');
  await awaitUp(demo, 'edge-1');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
});

test('a phone can show the code for the device that has the pass', async () => {
  const { watch, page } = await screen(iPhone);
  await watch.press('phone');
  await codeOn(page);
  await assertAccessible(page);
  await snapshot(page, 'phone-code.png');
});

test('a phone whose browser has no wallet opens the page in a wallet app', async () => {
  const { browser, page } = await openWithWallet(demo, undefined, {}, iPhone);
  open.push(browser);
  await page.goto(`${demo.edges[1]}/link`);
  const app = page.locator('[data-action="app:MetaMask"]');
  assert.equal(await app.getAttribute('href'), `https://link.metamask.io/dapp/${new URL(demo.edges[1]).host}/link`);
  await snapshot(page, 'link-apps.png');
});
