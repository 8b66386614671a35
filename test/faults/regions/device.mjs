// The browser of a region's viewers, which gets its commands as lines of JSON (device.go).
import { randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { authenticator } from '../../browser/authenticator.mjs';
import { launch } from '../../browser/chromium.mjs';
import { install } from '../../browser/mockwallet.mjs';
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';
import { WatchPage } from '../../browser/watchpage.mjs';

const { privateKeyToAccount } = createRequire(new URL('../../../web/package.json', import.meta.url))('viem/accounts');
const { zone, keys, chain, pictures } = JSON.parse(process.argv[2]);
const options = { keys, rules: [`EXCLUDE *.${zone}`], protocol: 'alt-svc', flags: ['--no-proxy-server'] };
const browser = await chromium.launch(launch(options));
const visitors = new Map();

/** Runs in the page. Any time without media to play counts as a stall, also if the player has removed the picture. */
function observe() {
  const video = () => document.querySelector('streamgate-player')?.shadowRoot?.querySelector('video');
  let stalledSince;
  let longestStall = 0;
  let position = 0;

  setInterval(() => {
    if (stalledSince) longestStall = Math.max(longestStall, (performance.now() - stalledSince) / 1000);
    const plays = video()?.readyState >= HTMLMediaElement.HAVE_FUTURE_DATA && !video().paused;
    stalledSince = plays ? undefined : (stalledSince ?? performance.now());
  }, 100);

  window.takeSeen = () => {
    const { currentTime, videoHeight } = video();
    const seen = {
      state: document.body.dataset.state,
      height: videoHeight,
      played: currentTime - position,
      longestStall,
    };
    position = currentTime;
    longestStall = 0;
    return seen;
  };
}

async function addWallet(page, { address, key }) {
  const account = privateKeyToAccount(`0x${key.replace('0x', '')}`);
  const answers = { eth_requestAccounts: [address], eth_chainId: `0x${chain.toString(16)}`, eth_getCode: '0x' };
  await page.exposeFunction('walletAsked', async (method, [raw]) => ({
    result: method === 'personal_sign' ? await account.signMessage({ message: { raw } }) : answers[method],
  }));
  await page.addInitScript(install, { name: 'Wallet', announces: true });
}

function addPasskey(page, privateKey) {
  const id = randomBytes(16).toString('base64');
  const credential = { credentialId: id, userHandle: id, isResidentCredential: true, signCount: 0 };
  return authenticator(page, [{ ...credential, rpId: zone, privateKey }]);
}

/** Logs a visitor's requests without their tickets, and notes where segments come from. */
function follow(visitor, name) {
  const log = (request, outcome) => {
    const url = request.url().replace(/\/play\/[^/]+|\?.*/g, '');
    appendFileSync(join(pictures, `${name}.log`), `${new Date().toISOString()} ${outcome} ${url}\n`);
  };
  visitor.page.on('requestfailed', (request) => log(request, request.failure().errorText));
  visitor.page.on('response', (response) => {
    log(response.request(), response.status());
    if (response.ok() && response.url().includes('.m4s')) visitor.edge = new URL(response.url()).hostname;
  });
}

async function newVisitor(name) {
  const visitor = new WatchPage(await browser.newPage({ viewport: { width: 480, height: 480 } }));
  visitors.set(name, visitor);
  follow(visitor, name);
  return visitor;
}

const verbs = {
  async arrive({ name, video, wallet, passkey }) {
    const visitor = await newVisitor(name);
    const { page } = visitor;
    if (wallet) await addWallet(page, wallet);
    if (passkey) await addPasskey(page, passkey);
    await page.addInitScript(observe);

    await visitor.open(`https://watch.${zone}/watch/${video}`);
    if (!wallet && !passkey) return;
    await visitor.awaitState('signed-out');
    await visitor.signInBy(wallet ? 'wallet:Wallet' : 'passkey');
    await verbs.reach({ name, state: 'active' });
  },

  /** A stranger goes from a watch page through the checkout to the picture, and leaves. */
  async buy({ name, video }) {
    const visitor = await newVisitor(name);
    const { page } = visitor;
    const press = (label) => page.locator('main .button:visible', { hasText: label }).first().click();
    page.setDefaultTimeout(60_000);
    await authenticator(page, []);

    await visitor.open(`https://watch.${zone}/watch/${video}`);
    await page.goto(await page.getByRole('link', { name: 'Buy for' }).getAttribute('href'));
    await press('Continue to payment');
    await page.getByLabel('Email').fill('stranger@example.org');
    await page.getByLabel('Name on the card').fill('A stranger');
    const checkout = page.url();
    await page.getByRole('button', { name: 'Pay' }).click();

    await press('Watch “');
    await page.waitForURL(/\/watch\//);
    await visitor.awaitState('signed-out');
    await visitor.press('passkey');
    await verbs.reach({ name, state: 'active' });
    await page.close();
    return { checkout };
  },

  async read({ name, url }) {
    const { page } = await newVisitor(name);
    await page.goto(url);
    await page.screenshot({ path: join(pictures, `${name}.png`) });
    return { text: await page.locator('body').innerText() };
  },

  async reach({ name, state }) {
    await visitors.get(name).awaitState(state);
    if (state === 'active') await visitors.get(name).awaitFrames(3);
  },

  /** Waits for four seconds of a show. */
  async keepPlaying({ name }) {
    await visitors.get(name).awaitState('active');
    await visitors.get(name).awaitFrames(100);
  },

  async look({ name }) {
    const { page, edge } = visitors.get(name);
    const seen = await page.evaluate(() => window.takeSeen());
    if (seen.state === 'active') return { ...seen, edge };

    await page.screenshot({ path: join(pictures, `${name}.png`) });
    return { ...seen, edge, text: await page.locator('#overlay').innerText() };
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const { do: verb, ...rest } = JSON.parse(line);
  const answer = await verbs[verb](rest).catch((e) => ({ error: `${rest.name}: ${e.message}` }));
  process.stdout.write(`${JSON.stringify(answer ?? {})}\n`);
}
await browser.close();
