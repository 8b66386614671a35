// Signing in with a wallet app on another device. The app is WalletConnect's own library; the relay runs here.
import assert from 'node:assert/strict';
import { after, afterEach, test } from 'node:test';
import { assertAccessible } from './accessible.mjs';
import { runningDemo } from './demo.mjs';
import { reconfigure } from './edges.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { Relay } from './relay.mjs';
import { snapshot } from './screenshots.mjs';
import { openWalletApp } from './walletapp.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [alice, bob] = ['alice', 'bob'].map((name) => demo.wallets.find((w) => w.name === name));
const edge = demo.edges[1]; // the others stay without WalletConnect
const video = `${edge}/watch/${demo.video}`;
const project = '0123456789abcdef0123456789abcdef';
const relay = await Relay.start();
const restore = await reconfigure(demo, 'edge-2', (yaml) => yaml.replace(/project_id: .*/, `project_id: "${project}"`).replace(/relay_url: .*/, `relay_url: ${relay.url}`));
const open = [];
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));
after(async () => {
  await relay.stop();
  await restore();
});

const iPhone = {
  userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Mobile/15E148 Safari/604.1',
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 2,
  isMobile: true,
  hasTouch: true,
};

/** Opens a page of the edge in a browser without a wallet. `hosts` collects whom it contacts. */
async function visit(url = video, context = {}, prepare = async () => undefined) {
  const { browser, page } = await openWithWallet(demo, undefined, {}, { permissions: ['clipboard-read', 'clipboard-write'], ...context });
  open.push(browser);
  const hosts = new Set();
  browser.context.on('request', (r) => r.url().startsWith('http') && hosts.add(new URL(r.url()).host));
  page.on('websocket', (s) => hosts.add(new URL(s.url()).host));
  await prepare(page);
  const watch = new WatchPage(page);
  await watch.open(url);
  return { watch, page, hosts };
}

/** Reads the code that the page shows. */
async function codeOf(watch) {
  await watch.press('wc:copy');
  await watch.page.locator('[data-action="wc:copy"]', { hasText: 'Link copied' }).waitFor();
  return watch.page.evaluate(() => navigator.clipboard.readText());
}

async function pocket(options = {}) {
  const app = await openWalletApp({ relay: relay.url, project, wallet: alice, chain: demo.chain_id, ...options });
  open.push(app);
  return app;
}

/** Waits until the app has no connection any more. */
async function awaitDisconnected(app) {
  for (const end = Date.now() + 45_000; app.connected().length > 0; ) {
    assert.ok(Date.now() < end, `still connected to ${app.connected()}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

for (const colorScheme of ['dark', 'light']) {
  test(`a scanned code signs in, and the page contacts only the relay (${colorScheme})`, async () => {
    const { watch, page, hosts } = await visit(video, { colorScheme });
    assert.ok(!hosts.has(new URL(relay.url).host), 'the page contacted the relay before the viewer chose it');
    await snapshot(page, `walletconnect-offered-${colorScheme}.png`);
    await watch.press('wallet:walletconnect');
    await page.locator('dialog svg').waitFor();
    await snapshot(page, `walletconnect-code-${colorScheme}.png`);
    await assertAccessible(page, 'showing the code');
    const app = await pocket();
    await app.scan(await codeOf(watch));
    await watch.awaitState('active');
    await watch.awaitFrames(5);

    const [{ method, params }] = app.asked;
    const message = Buffer.from(params[0].slice(2), 'hex').toString();
    assert.equal(method, 'personal_sign');
    assert.ok(message.startsWith(`${new URL(edge).host} wants you to sign in`), message);
    await awaitDisconnected(app);
    assert.deepEqual([...hosts].filter((h) => !demo.edges.some((e) => new URL(e).host === h)), [new URL(relay.url).host]);
    assert.deepEqual([...relay.projects], [project]);
    const plain = JSON.stringify(relay.received.filter((r) => r.from)); // the app sends no Origin
    assert.match(plain, new RegExp(edge));
    for (const secret of ['personal_sign', 'eip155', alice.address.slice(2), demo.video]) assert.ok(!plain.includes(secret), `the page told the relay ${secret}`);
    assert.deepEqual(watch.faults, []);
  });
}

test('whoever declines in the app, or turns away, can go on', async () => {
  const { watch, page } = await visit();
  const declined = { code: 5000, message: 'User rejected.' };
  const refusals = [declined];
  const answers = {
    personal_sign: () => {
      throw { code: 4001, message: 'User rejected the request.' };
    },
  };
  const app = await pocket({
    answers,
    connect: () => {
      if (refusals.length > 0) throw refusals.pop();
    },
  });
  const says = (text) => page.locator('#overlay-title', { hasText: text }).waitFor();
  await watch.press('wallet:walletconnect');
  await app.scan(await codeOf(watch));
  await says('You declined in your wallet');

  await watch.press('ask-again');
  await watch.press('wc:close');
  await says('You declined in your wallet');

  await watch.press('ask-again');
  await app.scan(await codeOf(watch));
  await says('You declined in your wallet');
  delete answers.personal_sign;
  await watch.press('ask-again'); // the app is still connected
  await watch.awaitState('active');

  await page.locator('#sign-out').click();
  await watch.press('wallet:walletconnect');
  await watch.press('wc:close');
  await watch.press('sign-in');
  await page.locator('[data-action="phone"]:visible').waitFor();
});

test('a refused viewer can get a pass with the connected app, until the page is left', async () => {
  const { watch, page } = await visit();
  const app = await pocket({ wallet: bob, answers: { eth_sendTransaction: () => '0xabcd' } });
  await watch.press('wallet:walletconnect');
  await app.scan(await codeOf(watch));
  await watch.awaitState('denied');
  const sent = await page.evaluate(() => {
    const found = new Promise((done) => window.addEventListener('eip6963:announceProvider', (e) => done(e.detail.provider), { once: true }));
    window.dispatchEvent(new Event('eip6963:requestProvider'));
    return found.then((provider) => provider.request({ method: 'eth_sendTransaction', params: [{}] }));
  });
  assert.equal(sent, '0xabcd');
  await watch.press('wallet:walletconnect'); // another account: this one is let go
  await page.locator('dialog svg').waitFor();
  await awaitDisconnected(app);

  await app.scan(await codeOf(watch));
  await page.locator('#overlay-title', { hasText: 'The wallet still shows the same account' }).waitFor();
  assert.equal(app.connected().length, 1);
  await page.goto('about:blank');
  await awaitDisconnected(app);
});

test('a code that has expired is replaced', async () => {
  const { watch, page } = await visit(video, {}, (p) => p.clock.install());
  await watch.press('wallet:walletconnect');
  const first = await codeOf(watch);
  await page.clock.fastForward('06:00');
  await page.locator('[data-action="wc:copy"]', { hasText: 'Copy the link' }).waitFor();
  const second = await codeOf(watch);
  assert.notEqual(second, first);
  const app = await pocket();
  await app.scan(second);
  await watch.awaitState('active');
});

test('a phone opens the app by its link, for connecting and for signing', async () => {
  const { watch, page } = await visit(video, { ...iPhone, colorScheme: 'dark' });
  await page.locator('[data-action="app:MetaMask"]:visible').waitFor(); // still there
  await snapshot(page, 'walletconnect-phone-offered.png');
  await watch.press('wallet:walletconnect');
  const uri = await codeOf(watch);
  assert.equal(await page.locator('[data-action="wc:MetaMask"]').getAttribute('href'), `https://link.metamask.io/wc?uri=${encodeURIComponent(uri)}`);
  await snapshot(page, 'walletconnect-phone-apps.png');
  let sign;
  const signing = new Promise((done) => {
    sign = done;
  });
  const app = await pocket({ answers: { personal_sign: () => signing } });
  relay.interrupt(); // phones end the connections of pages in the background
  await app.scan(uri);
  const link = page.locator('[data-action="wc:open"]');
  await link.waitFor();
  assert.equal(await link.getAttribute('href'), 'pocket://');
  await snapshot(page, 'walletconnect-phone-question.png');
  await assertAccessible(page, 'asking on a phone');
  relay.interrupt();
  sign(await app.sign(app.asked[0].params[0]));
  await watch.awaitState('active');
  await watch.awaitFrames(5);
});

test('the home page and the window for frames sign in too', async () => {
  const { watch, page } = await visit(`${edge}/`);
  await watch.press('sign-in');
  await watch.press('wallet:walletconnect');
  await page.locator('dialog svg').waitFor();
  await snapshot(page, 'walletconnect-home.png');
  const app = await pocket();
  await app.scan(await codeOf(watch));
  await page.locator('#who', { hasText: '0x' }).waitFor();
  await awaitDisconnected(app);
  await relay.awaitNoPages();
  await page.evaluate(() => ['offline', 'online'].map((change) => window.dispatchEvent(new Event(change)))); // in another network
  await page.locator('#sign-out').click();
  await page.locator('#sign-out').waitFor({ state: 'hidden' });

  // As a frame on another site does.
  const opening = page.context().waitForEvent('page');
  await page.evaluate((url) => {
    window.handed = new Promise((done) => window.addEventListener('message', (e) => done(e.data.streamgate)));
    window.open(url, '_blank', 'popup,width=480,height=720');
  }, `${edge}/embed/${demo.video}/sign-in#${Buffer.alloc(32, 1).toString('base64url')}`);
  const popup = new WatchPage(await opening);
  await popup.page.locator('[data-action="wallet:walletconnect"]').waitFor();
  assert.equal(relay.pages, 0, 'the home page has connected to the relay again'); // it had the time in which the window loaded
  await popup.press('wallet:walletconnect');
  await popup.page.locator('dialog svg').waitFor();
  await snapshot(popup.page, 'walletconnect-window.png');
  await app.scan(await codeOf(popup));
  assert.match(await page.evaluate(() => window.handed), /./); // a code with which the frame is signed in
  await awaitDisconnected(app);
  assert.deepEqual([...watch.faults, ...popup.faults], []);
});

test('a phone without a wallet in its browser allows another screen to play', async () => {
  const tv = await openWithWallet(demo, undefined);
  open.push(tv.browser);
  const screen = new WatchPage(tv.page);
  await screen.open(demo.play); // at an edge without WalletConnect
  await screen.press('phone');
  await tv.page.locator('#code .letters').waitFor();
  const code = (await tv.page.locator('#code .letters').innerText()).replace(/\s/g, '');

  const { browser, page } = await openWithWallet(demo, undefined, {}, { ...iPhone, permissions: ['clipboard-read', 'clipboard-write'] });
  open.push(browser);
  const phone = new WatchPage(page);
  await page.goto(`${edge}/link`);
  await page.locator('#typed').fill(code);
  await phone.press('go');
  await page.locator('[data-action="wallet:walletconnect"]').waitFor();
  await snapshot(page, 'walletconnect-link.png');
  await assertAccessible(page, 'allowing another screen');
  await phone.press('wallet:walletconnect');
  const app = await pocket();
  await app.scan(await codeOf(phone));
  await page.locator('main', { hasText: 'The video starts on the other screen' }).waitFor();
  await screen.awaitState('active');
  await awaitDisconnected(app);
  assert.deepEqual([...phone.faults, ...screen.faults], []);
});

test('without the relay, the page says what to do', async () => {
  await relay.stop();
  const { watch, page } = await visit();
  await watch.press('wallet:walletconnect');
  await page.locator('#overlay-text', { hasText: 'This device cannot reach WalletConnect. Another network may help. Ask again, or use another wallet.' }).waitFor();
  await snapshot(page, 'walletconnect-unreachable.png');
  await watch.press('sign-in');
  await page.locator('[data-action="phone"]:visible').waitFor();
});
