// Both embeds on another site, without third-party cookies.
import assert from 'node:assert/strict';
import { after, beforeEach, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { pageOf, startSite } from '../customersite.mjs';
import { runningDemo } from '../demo.mjs';
import { command } from '../edges.mjs';
import { openBrowser } from './launch.mjs';
import { awaitState, element, plays, pressExpires, privateKeyToAccount, sendPass } from './viewer.mjs';
import { eventually } from './webdriver.mjs';

const demo = runningDemo();
const [edge] = demo.edges;
const alice = demo.wallets.find((w) => w.name === 'alice');
const site = await startSite(demo);
command(demo, ['video', 'sites', demo.longFilm, '--add', site.url]);
beforeEach(() => sendPass(demo, 'alice'));
after(() => {
  command(demo, ['video', 'sites', demo.longFilm, '--remove', site.url]);
  site.stop();
});

/** Gives the page a wallet that leaves the signature to the test. */
function installWallet(_, address, chain) {
  const answers = { eth_requestAccounts: [address], eth_chainId: `0x${chain.toString(16)}`, eth_getCode: '0x' };
  const sign = ([message]) => new Promise((resolve) => (window.signing = { message, resolve }));
  const provider = { request: async ({ method, params }) => answers[method] ?? sign(params) };
  const detail = { info: { uuid: 'wallet', name: 'Wallet', icon: '' }, provider };
  addEventListener('eip6963:requestProvider', () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
}

/** Loses the pass and gets it back. */
async function isCutOffAndResumes(browser) {
  await sendPass(demo, 'bob');
  await awaitState(browser, 'revoked');
  assert.equal((await element(browser)).readyState, 0);
  await sendPass(demo, 'alice');
  assert.equal((await plays(browser)).muted, false);
}

test('the element plays with sound after a slow sign-in, and after one press on a later visit', async (t) => {
  const browser = await openBrowser(t, demo);
  const player = `<streamgate-player video="${demo.longFilm}"></streamgate-player>`;
  await browser.goto(pageOf(site, `${player}<script type="module" src="${edge}/embed.js"></script>`));
  await browser.run(installWallet, alice.address, demo.chain_id);
  await browser.press('play');
  await browser.press('wallet:wallet');
  const raw = await browser.until('a message to sign', () => window.signing?.message);
  await delay(pressExpires);
  const signature = await privateKeyToAccount(alice.key).signMessage({ message: { raw } });
  await browser.run((_, signed) => window.signing.resolve(signed), signature);
  assert.equal((await plays(browser)).muted, false);
  await browser.screenshot('embed');
  await isCutOffAndResumes(browser);

  await browser.command('refresh');
  await browser.click('[data-action="play"]', 'Play');
  assert.equal((await plays(browser)).muted, false);
});

test('the frame signs in through a pop-up, and plays after one press on a later visit', async (t) => {
  const browser = await openBrowser(t, demo);
  // WebKit's driver measures clicks from the corner of the top page.
  const style = '<style nonce="blog">iframe{position:fixed;top:0;left:0;width:800px}</style>';
  await browser.goto(pageOf(site, `${style}<iframe src="${edge}/embed/${demo.longFilm}" allow="autoplay; fullscreen"></iframe>`));
  const page = await browser.read('window');
  await browser.enter('iframe');
  await browser.press('play');
  await browser.press('window');
  const popup = await eventually('the pop-up', async () => (await browser.read('window/handles')).find((h) => h !== page));
  await browser.command('window', { handle: popup });
  await browser.find('[data-action="wallet:alice"]');
  await browser.run(({ find }) => setTimeout(() => find('[data-action="wallet:alice"]').click())); // the window closes itself
  await browser.command('window', { handle: page });
  await browser.enter('iframe');
  assert.equal((await plays(browser)).muted, false);
  await isCutOffAndResumes(browser);

  await browser.enter(null);
  await browser.command('refresh');
  await browser.enter('iframe');
  await browser.click('[data-action="play"]', 'Play');
  assert.equal((await plays(browser)).muted, false);
});

test('in the sandbox of WordPress, a gated video shows its address and a public one plays', async (t) => {
  const browser = await openBrowser(t, demo);
  const style = '<style nonce="blog">iframe{position:fixed;top:0;left:0;width:800px}</style>';
  const open = async () => {
    await browser.goto(pageOf(site, `${style}<iframe sandbox="allow-scripts" src="${edge}/embed/${demo.longFilm}"></iframe>`));
    await browser.enter('iframe');
  };
  await open();
  await browser.find('#address output');
  await browser.enter(null);

  const gate = command(demo, ['gate', 'show', demo.longFilm]);
  t.after(() => command(demo, ['gate', 'set', demo.longFilm, '-'], gate));
  command(demo, ['gate', 'set', demo.longFilm, '-'], '{"public":true}');
  await open();
  await browser.press('play');
  await plays(browser);
});
