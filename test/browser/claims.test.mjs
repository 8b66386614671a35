// From refusal to picture: a viewer without a pass claims or buys one where the gate refuses them,
// and the video starts by itself.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { assertAccessible } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { changeSites } from './edges.mjs';
import { review } from './review.mjs';
import { snapshot } from './screenshots.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { privateKeyToAccount, generatePrivateKey } = load('viem/accounts');
const { createWalletClient, defineChain, http, parseAbi, publicActions } = load('viem');
const run = promisify(execFile);
const demo = runningDemo();
const bob = demo.wallets.find((w) => w.name === 'bob');
const bin = process.env.STREAMGATE_BIN ?? join(dirname(fileURLToPath(import.meta.url)), '../../bin/streamgate');
const open = [];
let dir;
let former; // the gate that other tests need
let pass; // a collection of this test's own, whose admin is bob

/** Runs the command line as a creator and returns its JSON. */
async function streamgate(...args) {
  const env = { ...process.env, STREAMGATE_SERVER: demo.origin, STREAMGATE_TOKEN: demo.admin_token, STREAMGATE_CA: demo.ca };
  const { stdout } = await run(bin, args, { env });
  return stdout.trim() ? JSON.parse(stdout) : undefined;
}

const contract = (...args) => streamgate('contract', ...args, '--rpc', demo.rpc, '--json');
const signed = (...args) => contract(...args, '--key-file', join(dir, 'bob.key'));

before(async () => {
  dir = await mkdtemp(join(tmpdir(), 'streamgate-claims-'));
  await writeFile(join(dir, 'bob.key'), bob.key, { mode: 0o600 });
  former = await streamgate('gate', 'show', demo.video, '--json');
  pass = (await signed('deploy', 'access-pass', '--name', 'Workshop Pass', '--plain')).contract;
  await askFor(1);
});

after(async () => {
  await Promise.all(open.map((b) => b.close()));
  if (former) {
    await writeFile(join(dir, 'former.json'), JSON.stringify(former));
    await streamgate('gate', 'set', demo.video, join(dir, 'former.json'), '--json');
    await streamgate('video', 'offer', demo.video, '--remove', '--json');
  }
  if (dir) await rm(dir, { recursive: true });
});

/** Makes the gate ask for a number of passes. */
async function askFor(min) {
  await writeFile(join(dir, 'gate.json'), JSON.stringify({ erc721: { chain: demo.chain_id, contract: pass, min }, confirmations: { [demo.chain_id]: 1 } }));
  await streamgate('gate', 'set', demo.video, join(dir, 'gate.json'), '--json');
}

/** Sells passes and offers them with the video. */
async function sell(...terms) {
  const sale = (await signed('sell', pass, ...terms)).contract;
  await streamgate('video', 'offer', demo.video, '--sale', `${demo.chain_id}:${sale}`, '--url', 'https://yard.example/courses', '--words', 'Courses in 2027', '--json');
  return sale;
}

/** Runs in the page: a wallet app that announces itself. */
function install() {
  const provider = {
    async request({ method, params }) {
      const { result, rejection } = await window.walletAsked(method, params ?? []);
      if (rejection) throw rejection;
      return result;
    },
  };
  const detail = Object.freeze({ info: { uuid: 'mock', name: 'Mock Wallet', icon: '' }, provider });
  const announce = () => window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }));
  window.addEventListener('eip6963:requestProvider', announce);
  announce();
}

/** Opens the video with a wallet app that has this key. */
async function visit(key, context = {}, announced = false) {
  const account = privateKeyToAccount(key);
  const browser = await openBrowser({ ...demo, context });
  open.push(browser);
  const { page } = browser;
  await browser.context.route('**/demo/config.json', (r) => r.fulfill({ status: 404, json: {} }));
  const chain = defineChain({ id: demo.chain_id, name: 'dev', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 }, rpcUrls: { default: { http: [demo.rpc] } } });
  const client = createWalletClient({ account, chain, transport: http(demo.rpc) });
  const answers = {
    eth_chainId: () => `0x${demo.chain_id.toString(16)}`,
    eth_getCode: () => '0x',
    eth_requestAccounts: () => [account.address],
    personal_sign: ([message]) => account.signMessage({ message: { raw: message } }),
    eth_signTypedData_v4: ([, data]) => account.signTypedData(JSON.parse(data)),
    eth_sendTransaction: ([tx]) => client.sendTransaction({ to: tx.to, data: tx.data, value: BigInt(tx.value) }),
  };
  const asked = [];
  await page.exposeFunction('walletAsked', async (method, params) => {
    asked.push(method);
    if (!answers[method]) return { rejection: { code: -32601, message: `no method ${method}` } };
    try {
      return { result: await answers[method](params) };
    } catch (e) {
      return { rejection: { code: -32000, message: String(e.shortMessage ?? e) } };
    }
  });
  await page.addInitScript(install);
  const watch = new WatchPage(page);
  await (announced ? page.goto(demo.play) : watch.open(demo.play));
  return { watch, page, asked, client, address: account.address };
}

/** Also signs in, and waits for the refusal. */
async function refused(key, context) {
  const viewer = await visit(key, context);
  await viewer.watch.press('wallet:mock');
  await viewer.watch.awaitState('denied');
  return viewer;
}

test('a wallet without coins claims a free pass, and the video starts by itself', async () => {
  const sale = await sell('--number', '2');
  const { watch, page, asked, address } = await refused(generatePrivateKey(), { viewport: { width: 1280, height: 900 } });
  await page.locator('[data-action="get-pass"]').waitFor();
  assert.match(await watch.text('#overlay-title'), /no Workshop Pass/);
  assert.match(await watch.text('#overlay-text'), /2 of 2 free ones are left: no fee, no coins needed/);
  assert.match(await watch.text('#holds'), /No Workshop Pass/);
  const link = page.locator('[data-action="offer"]');
  assert.equal(await link.innerText(), 'Courses in 2027 (yard.example)');
  assert.equal(await link.getAttribute('href'), 'https://yard.example/courses');
  await snapshot(page, 'refused-with-free-pass.png');
  await assertAccessible(page, 'refused with a free pass');
  await watch.press('get-pass');
  await watch.awaitState('claiming');
  await snapshot(page, 'refused-claiming.png');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  await snapshot(page, 'refused-then-playing.png');
  assert.ok(asked.includes('eth_signTypedData_v4') && !asked.includes('eth_sendTransaction'), `asked ${asked}`);
  assert.equal((await contract('sale', sale, '--wallet', address)).taken, 1);
  assert.deepEqual(watch.faults, []);
});

test('when none is left, the page says so and still shows the way to the creator', async () => {
  const sale = await sell('--number', '1');
  const first = await refused(generatePrivateKey());
  const second = await refused(generatePrivateKey(), { viewport: { width: 390, height: 844 } });
  await first.watch.press('get-pass');
  await first.watch.awaitState('active');
  assert.equal((await contract('sale', sale)).sold, 1);
  await second.watch.press('check-again');
  await second.page.waitForFunction(() => /are gone/.test(document.querySelector('streamgate-player').shadowRoot.querySelector('#overlay-title').textContent));
  assert.equal(await second.page.locator('[data-action="get-pass"]').count(), 0);
  assert.equal(await second.page.locator('[data-action="offer"]').count(), 1);
  await snapshot(second.page, 'refused-none-left.png');
  await assertAccessible(second.page, 'no pass is left');
});

test('on another site, too, a viewer claims a free pass and the video starts', async () => {
  await sell('--number', '3');
  const site = await startSite(demo);
  changeSites(demo, '--add', site.url);
  try {
    const key = generatePrivateKey();
    const browser = await openVisitor(demo, { key, address: privateKeyToAccount(key).address });
    open.push(browser);
    const { page, faults } = browser;
    await page.goto(pageOf(site, `<streamgate-player video="${demo.video}"></streamgate-player><script type="module" src="${demo.edges[0]}/embed.js"></script>`));
    await page.locator('[data-action="play"]').click();
    await page.locator('[data-action="wallet:wallet"]').click();
    await page.locator('[data-action="get-pass"]').waitFor();
    await snapshot(page, 'embed-refused-with-free-pass.png');
    await assertAccessible(page, 'refused on another site with a free pass');
    await page.locator('[data-action="get-pass"]').click();
    await page.waitForFunction(() => window.heard.some((h) => h.name === 'play'));
    assert.deepEqual(faults, []);
  } finally {
    changeSites(demo, '--remove', site.url);
    site.stop();
  }
});

test('a priced pass is named before the sign-in, bought and lost again, and the creator collects the money', async () => {
  const sale = await sell('--number', '5', '--price', '0.02', '--per-wallet', '2');
  const buyer = generatePrivateKey();
  const chain = defineChain({ id: demo.chain_id, name: 'dev', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 }, rpcUrls: { default: { http: [demo.rpc] } } });
  const { watch, page, asked, client, address } = await visit(buyer);
  const says = (title) => page.locator('#overlay-title', { hasText: title }).waitFor();
  await page.locator('#overlay-teaser', { hasText: 'Workshop Pass: 0.02 ETH, does not expire, 5 of 5 left' }).waitFor();
  assert.equal(await watch.text('#overlay-teaser b'), 'For holders of the Workshop Pass');
  await page.locator('#overlay-teaser img').evaluate((poster) => poster.decode());
  await review(page, 'sign-in', 'Mock Wallet');
  assert.deepEqual(asked, []);

  await watch.press('wallet:mock');
  await says('This wallet has no Workshop Pass');
  await review(page, 'refused-priced', 'Buy Workshop Pass for 0.02 ETH (does not expire)');
  assert.equal(await page.locator('#overlay .button:visible').count(), 1);
  await watch.press('get-pass'); // without coins
  await says('You did not get the pass');
  assert.equal(await watch.text('#overlay-text'), 'This wallet does not have enough ETH for the price and the network fee. Add some, and try again.');
  assert.match(await page.locator('#why details').textContent(), new RegExp(`Wallet${address}Workshop Pass${pass}.*Message from the wallet.*(insufficient|exceeds)`, 'is'));
  await createWalletClient({ account: privateKeyToAccount(bob.key), chain, transport: http(demo.rpc) }).sendTransaction({ to: address, value: 10n ** 18n });
  await watch.press('get-pass');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  assert.ok(asked.includes('eth_sendTransaction'), `asked ${asked}`);

  await loop(page);
  await askFor(2);
  await says('The creator changed who may watch');
  await page.locator('#overlay-text', { hasText: 'For holders of 2 × Workshop Pass.' }).waitFor();
  await snapshot(page, 'cut-off-by-rule.png', { fullPage: true });
  await askFor(1);
  await watch.awaitState('active');
  await page.locator('#rule', { hasText: 'For holders of the Workshop Pass' }).waitFor();

  const abi = parseAbi(['function transferFrom(address, address, uint256)', 'event Transfer(address indexed from, address indexed to, uint256 indexed id)']);
  const [minted] = await client.extend(publicActions).getContractEvents({ address: pass, abi, args: { to: address }, fromBlock: 0n });
  await client.writeContract({ address: pass, abi, functionName: 'transferFrom', args: [address, bob.address, minted.args.id] });
  await says('Your pass has moved on');
  assert.match(await watch.text('#overlay-text'), new RegExp(`^Workshop Pass no\\. ${minted.args.id} left this wallet at `));
  await page.locator('[data-action="another-pass"]').waitFor(); // the card first asks the edge whether this wallet may buy
  await review(page, 'cut-off', 'Get another pass');
  assert.match(await page.locator('#why details').textContent(), new RegExp(`Sent to${bob.address}`, 'i'));
  await watch.press('another-pass');
  await says('This wallet has no Workshop Pass');
  assert.deepEqual(watch.faults, []);

  const before = await contract('sale', sale);
  assert.equal(before.balance_wei, (2n * 10n ** 16n).toString());
  await signed('collect', sale);
  await signed('end-sale', sale);
  const ended = await contract('sale', sale);
  assert.deepEqual([ended.balance_wei, ended.ended], ['0', true]);
});

test('before a premiere, viewers sign in and claim a pass, and the video starts by itself', async (t) => {
  await askFor(1);
  await sell('--number', '2');
  const site = await startSite(demo);
  changeSites(demo, '--add', site.url);
  t.after(async () => {
    await streamgate('video', 'publish', demo.video, '--json');
    changeSites(demo, '--remove', site.url);
    site.stop();
  });
  await streamgate('video', 'unpublish', demo.video, '--json');
  await streamgate('video', 'set', demo.video, '--publish-at', '2099-12-28T18:00:00Z', '--announce', '--json');
  const key = generatePrivateKey();
  const guest = await openVisitor(demo, { key, address: privateKeyToAccount(key).address });
  open.push(guest);
  const edge = new URL(demo.play).origin;
  await guest.page.goto(`${edge}/healthz`);
  await guest.page.evaluate(async (id) => {
    for (let i = 0; i < 10_000; i++) if ((await (await fetch(`/v1/videos/${id}`)).json()).upcoming) return;
  }, demo.video);

  const { watch, page } = await visit(key, { viewport: { width: 1280, height: 900 } }, true);
  const ready = 'You are signed in, and may watch.';
  for (const action of ['sign-in-early', 'wallet:mock', 'get-pass']) {
    await page.locator(`[data-action="${action}"]`).waitFor();
    await page.getByRole('timer').waitFor();
    await snapshot(page, `premiere-${action.replace(':', '-')}.png`);
    await assertAccessible(page, `a premiere, before ${action}`);
    await watch.press(action);
  }
  await page.getByText(ready).waitFor();
  await page.reload();
  await page.getByText(ready).waitFor();
  await snapshot(page, 'premiere-ready.png');

  await guest.page.goto(pageOf(site, `<iframe src="${edge}/embed/${demo.video}" title="Film" allow="autoplay"></iframe>`));
  const inside = guest.page.frameLocator('iframe');
  await inside.locator('[data-action="sign-in-early"]').click();
  await inside.locator('[data-action="window"]').waitFor();
  await snapshot(guest.page, 'premiere-frame.png');
  const opening = guest.context.waitForEvent('page');
  await inside.locator('[data-action="window"]').click();
  await (await opening).locator('[data-action="wallet:wallet"]').click();
  await inside.getByText(ready).waitFor();

  await streamgate('video', 'set', demo.video, '--publish-at', new Date().toISOString(), '--json');
  for (const where of [page, guest.page.frames().find((f) => f.url().includes('/embed/'))]) {
    const plays = () => {
      document.dispatchEvent(new Event('visibilitychange')); // asks now, not within a minute
      return document.querySelector('streamgate-player').currentTime > 0;
    };
    await where.waitForFunction(plays, undefined, { polling: 250 });
    await where.locator('#bar').waitFor({ state: 'attached' });
  }
  await snapshot(page, 'premiere-playing.png');
});
