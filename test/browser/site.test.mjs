// The example site (web/client/example) with the client that the origin serves: a member signs in there, links a wallet once and
// watches, until the pass is sold.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { assertAccessible } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { openVisitor } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { changeSites, endLink, linkedWallets } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const alice = demo.wallets.find((w) => w.name === 'alice');
const source = fileURLToPath(new URL('../../web/client/example/', import.meta.url));
const bin = dirname(process.env.STREAMGATE_BIN ?? fileURLToPath(new URL('../../bin/streamgate', import.meta.url)));

let site; // its address
let folder;
let server;
let owner; // the demo's watch page, on which passes are sent
const browsers = [];

before(async () => {
  const port = demo.sparePort;
  site = `http://localhost:${port}`;
  folder = await mkdtemp(join(tmpdir(), 'streamgate-site-'));
  await cp(source, folder, { recursive: true, filter: (f) => !f.includes('node_modules') });
  const env = { ...process.env, PATH: `${bin}:${process.env.PATH}`, PORT: port, STREAMGATE_SERVER: demo.origin, STREAMGATE_CA: demo.ca, STREAMGATE_TOKEN: demo.admin_token };
  execFileSync('./setup.sh', [demo.video], { cwd: folder, env, stdio: ['ignore', 'ignore', 'inherit'] });
  server = spawn(process.execPath, ['--env-file=.env', 'server.mjs'], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'], env: { PATH: process.env.PATH, NODE_EXTRA_CA_CERTS: demo.ca } });
  for await (const line of createInterface({ input: server.stdout })) if (line.includes(String(port))) break;
  const browser = await openBrowser(demo);
  browsers.push(browser);
  owner = new WatchPage(browser.page);
  await owner.open(demo.play);
});

after(async () => {
  server?.kill();
  await Promise.all(browsers.map((b) => b.close()));
  changeSites(demo, '--remove', site);
  await rm(folder, { recursive: true, force: true });
});

const heard = (page, name) => page.waitForFunction((n) => window.heard.find((h) => h.name === n), name);
const picture = (page) => page.evaluate(() => new Promise((done) => document.querySelector('streamgate-player').shadowRoot.querySelector('video').requestVideoFrameCallback(done)));
const hasPicture = (page) => page.evaluate(() => document.querySelector('streamgate-player').shadowRoot.querySelector('video').readyState > 0);

async function check(page, name) {
  await snapshot(page, `${name}.png`);
  await assertAccessible(page, name);
}

async function signIn(page, name, password) {
  await page.goto(site);
  await page.getByLabel('Name').fill(name);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByText(`Hello ${name}`).waitFor();
}

test('the example has fewer than 50 lines', async () => {
  const lines = (await readFile(join(source, 'server.mjs'), 'utf8')).trimEnd().split('\n');
  assert.ok(lines.length < 50, `${lines.length} lines`);
  assert.ok(lines.every((l) => l.length <= 200), 'a line is too long to count as one');
});

test('a member links a wallet once, watches, and loses the picture with the pass', async (t) => {
  const browser = await openVisitor(demo, alice);
  browsers.push(browser);
  const { page, signed, faults } = browser;
  await signIn(page, 'ada', 'lovelace');
  await page.locator('[data-action="play"]', { hasText: 'Play' }).click();
  await page.locator('#overlay-title', { hasText: 'Link your wallet' }).waitFor();
  await check(page, 'site-link');
  await page.locator('[data-action="wallet:wallet"]').click();
  await heard(page, 'play');
  assert.equal(signed.length, 1);
  assert.match(signed[0].message, new RegExp(`^${new URL(site).host} wants you[^]*Link this wallet to your account here[^]*Request ID: ada`));

  await page.reload();
  await page.locator('[data-action="play"]').click();
  await picture(page);
  assert.equal(signed.length, 1, 'the member had to sign again');
  await check(page, 'site-playing');

  // Any other player gets the address alone.
  const { hls } = JSON.parse(execFileSync('curl', ['-sf', '--cacert', demo.ca, `${demo.origin}/v1/viewer_sessions`, '-H', `Authorization: Bearer ${demo.admin_token}`, '--json', JSON.stringify({ external_id: 'ada', video: demo.video, site })]));
  const seen = execFileSync('ffprobe', ['-v', 'error', '-read_intervals', '%+1', '-show_entries', 'packet=codec_type', '-of', 'csv', hls]).toString();
  assert.match(seen, /packet,video/);

  const sent = Date.now();
  await owner.sendPassTo('bob');
  await heard(page, 'revoked');
  t.diagnostic(`the picture was gone ${Date.now() - sent} ms after the press that sent the pass`);
  assert.equal(await hasPicture(page), false);
  await page.locator('#overlay-title', { hasText: 'Your pass has moved on' }).waitFor();
  await check(page, 'site-revoked');

  const told = await browser.context.newPage(); // the webhook has told the site
  for (let i = 0; i < 50 && !(await told.getByText('ada no longer has the pass').count()); i++) await told.goto(site);
  await told.getByText('ada no longer has the pass').waitFor();
  await told.locator('[data-action="play"]').click();
  await heard(told, 'denied');
  await check(told, 'site-denied');
  await told.close();

  await owner.sendPassTo('alice');
  await heard(page, 'restored');
  await picture(page);
  assert.deepEqual(faults, []);
});

test('a link that is ended stops the picture, and the wallet must sign again', async () => {
  const { page, signed } = browsers.at(-1);
  const before = signed.length;
  const mine = linkedWallets(demo).find((l) => l.external_id === 'ada' && l.site === site);
  assert.equal(mine.wallet, alice.address);
  endLink(demo, mine.id);
  await page.locator('[data-action="retry"]').waitFor();
  assert.equal(await hasPicture(page), false);
  await page.locator('[data-action="retry"]').click();
  await page.locator('[data-action="wallet:wallet"]').click();
  await picture(page);
  assert.equal(signed.length, before + 1);
});

test('the home page of an edge shows viewers where their wallet is linked, and ends that', async () => {
  const { page, context } = browsers.at(-1);
  const home = await context.newPage();
  await home.goto(demo.edges[0]);
  await home.locator('[data-action="sign-in"]').click();
  await home.locator('[data-action="wallet:wallet"]').click();
  await home.locator('#sites li', { hasText: new URL(site).host }).waitFor();
  await check(home, 'home-links');
  await home.locator('[data-action="end-link"]').click();
  await home.locator('#links').waitFor({ state: 'hidden' });
  await home.close();
  await page.locator('[data-action="retry"]').waitFor();
  assert.equal(await hasPicture(page), false);
  assert.deepEqual(linkedWallets(demo).filter((l) => l.site === site), []);
});
