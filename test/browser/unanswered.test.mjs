// The edge is slow to open a session: the page says so, shows the video's title and gate, offers
// to sign in, and plays when the answer arrives.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { timed } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const open = [];
// A page that still plays would slow down the next tests.
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));

const opening = (request) => request.method() === 'POST' && /\/v1\/videos\/[^/]+\/sessions$/.test(new URL(request.url()).pathname);

/** Opens the page, signed in if `name` is given, and holds back the first request for a session. */
async function held(name) {
  const browser = await openBrowser(demo);
  open.push(browser);
  // The page gives up on a request after 15 s, and on a busy machine the test holds it for longer.
  if (!timed) await browser.context.addInitScript(() => (AbortSignal.timeout = () => new AbortController().signal));
  const watch = new WatchPage(browser.page);
  if (name) {
    await watch.open(demo.play);
    await watch.signInAs(name);
    await watch.awaitState('active');
    await browser.page.goto('about:blank');
  }
  let first;
  await browser.context.route(
    (url) => url.pathname.endsWith('/sessions'),
    (route) => {
      if (first || !opening(route.request())) return route.continue();
      first = route;
    },
  );
  if (name) await browser.page.goto(demo.play);
  else await watch.open(demo.play);
  return { watch, page: browser.page, release: () => first.continue() };
}

/** Checks what the page shows while it waits. */
async function assertTold({ watch, page }) {
  await watch.awaitState('unanswered');
  await page.locator('[data-action="wallet:alice"]:visible').waitFor();
  assert.notEqual(await watch.text('#title'), '…');
  await page.locator('#rule', { hasText: `For holders of the ${demo.pass} (no. 1)` }).waitFor();
  await page.locator('#overlay', { hasText: 'has not yet confirmed' }).waitFor();
  await page.locator('#people li.holds').first().waitFor();
}

test('a signed-in viewer sees that the server is slow, and then the video', async () => {
  const h = await held('alice');
  await assertTold(h);
  await snapshot(h.page, 'unanswered.png');
  await h.release();
  await h.watch.awaitState('active');
  await h.watch.awaitFrames(10);
  assert.deepEqual(await h.page.locator('#overlay button:visible').count(), 0);
  assert.deepEqual(h.watch.faults, []);
});

test('a viewer can sign in meanwhile, and the late answer has no effect', async () => {
  const h = await held();
  await assertTold(h);
  await h.watch.signInAs('alice');
  await h.watch.awaitState('active');
  await h.watch.awaitFrames(10);
  const known = await h.page.evaluate(() => window.observed.states.length);
  const closed = [];
  h.page.on('request', (r) => r.method() === 'DELETE' && closed.push(r.url()));
  const late = h.page.waitForResponse((r) => opening(r.request()));
  await h.release();
  const answer = await late;
  if (answer.ok()) {
    // The late request was sent with alice's login, so its unused session must be closed.
    const { session } = await answer.json();
    while (!closed.some((url) => url.includes(session))) {
      await h.page.waitForEvent('request', (r) => r.method() === 'DELETE').catch(() => assert.fail(`session ${session} is open, closed were ${closed}`));
    }
    await h.watch.awaitFrames(30);
  }
  const states = await h.page.evaluate((n) => window.observed.states.slice(n).map((s) => s.state), known);
  assert.ok(states.every((s) => s === 'active'), `states ${states}`);
  assert.deepEqual(h.watch.faults, []);
});
