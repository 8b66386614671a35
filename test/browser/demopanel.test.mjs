// The demo's panel on the watch page: for the demo's pass, for a creator's own, and for an open video.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, afterEach, test } from 'node:test';
import { assertAccessible, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { program, runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { eventually } from './shop.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [alice, bob] = demo.wallets;
const env = { ...process.env, STREAMGATE_SERVER: demo.origin, STREAMGATE_CA: demo.ca, STREAMGATE_TOKEN: demo.admin_token };
const streamgate = (args, input = '') => execFileSync(program, args, { env, input, stdio: ['pipe', 'pipe', 'ignore'] }).toString().trim();

const video = demo.videos[2];
const former = streamgate(['gate', 'show', video, '--json']);
const setGate = (gate) => streamgate(['gate', 'set', video, '-'], gate);
const open = [];
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));
after(() => setGate(former));

/** Opens a video, again until the edge has its new gate and the panel shows a text. */
async function visit(id, text, context = {}) {
  const browser = await openBrowser({ ...demo, context: { permissions: ['clipboard-read', 'clipboard-write'], ...context } });
  open.push(browser);
  const watch = new WatchPage(browser.page);
  await watch.open(`${demo.edges[0]}/watch/${id}`);
  for (const late = AbortSignal.timeout(45_000); ; await browser.page.reload()) {
    await browser.page.locator('#people[aria-busy="false"]').waitFor();
    if ((await watch.text('#demo')).includes(text)) return watch;
    assert.ok(!late.aborted, await watch.text('#demo'));
  }
}

const holds = (watch, name) => watch.page.locator('#people[aria-busy="false"] li.holds', { hasText: `${name} holds the pass` }).waitFor();

test("the panel names the demo's pass, copies addresses, and sends the pass without a refused request", async () => {
  const watch = await visit(demo.video, 'Wanderer Pass');
  const refused = [];
  watch.page.on('response', (r) => r.url().includes('/demo/') && !r.ok() && refused.push(r.request().postData()));
  await watch.press('copy:bob');
  await watch.page.getByText("Copied bob's address.").waitFor();
  assert.equal(await watch.page.evaluate(() => navigator.clipboard.readText()), bob.address);
  for (const name of ['bob', 'alice']) {
    await watch.sendPassTo(name);
    await holds(watch, name);
  }
  await snapshot(watch.page, 'demo-panel-light.png');
  await assertAccessible(watch.page, 'the panel');
  assert.deepEqual([...refused, ...watch.faults], []);
});

test("the panel follows a creator's own pass", async () => {
  const name = '<b>Yard</b> Crew';
  const contract = streamgate(['passes', 'create', name]).match(/0x[0-9a-fA-F]{40}/)[0];
  await eventually('the pass is deployed', async () => /\bdone\b/.test(streamgate(['passes', 'list'])));
  setGate(JSON.stringify({ erc721: { chain: demo.chain_id, contract } }));
  const watch = await visit(video, name, { colorScheme: 'dark' });
  assert.match(await watch.text('#demo'), /Neither wallet holds this pass/);
  await watch.signInAs('alice');
  await watch.awaitState('denied');
  await loop(watch.page);
  streamgate(['passes', 'give', contract, '-'], alice.address);
  await watch.awaitState('active');
  await holds(watch, 'alice');
  await snapshot(watch.page, 'demo-panel-dark.png');
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await holds(watch, 'bob');

  setGate(JSON.stringify({ any: [contract, demo.contract].map((c) => ({ erc721: { chain: demo.chain_id, contract: c } })) }));
  const both = await visit(video, "part of the video's rule");
  await holds(both, 'bob');
  await both.page.getByLabel('Pass to show').selectOption({ label: 'Wanderer Pass' });
  await holds(both, 'alice');
  await assertAccessible(both.page, 'two passes');
});

test('the panel of an open video offers no pass', async () => {
  setGate('{"public":true}');
  const watch = await visit(video, 'Everybody may watch this video', { viewport: { width: 375, height: 800 } });
  assert.equal(await watch.page.locator('#people li.holds, [data-action^="send:"]:visible').count(), 0);
  await assertNoSidewaysScrolling(watch.page, 'open to all');
  await snapshot(watch.page, 'demo-panel-phone.png', { fullPage: true });
});
