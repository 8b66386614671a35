// The watch page moves to another edge when its own one stops.
import assert from 'node:assert/strict';
import { after, beforeEach, afterEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { awaitUp, keepDown, signal } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { assertSmooth, watchSmoothness } from './smooth.mjs';
import { timed } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = longFilm(demo);
const browser = await openBrowser({ ...demo });
let watch;

beforeEach(async () => {
  await browser.context.clearCookies();
  watch = new WatchPage(await browser.context.newPage());
  await watch.open(film);
});
afterEach(() => watch.page.close());
after(() => browser.close());

/** Stops the first edge. Returns a function that waits until it is back. */
function leave(how) {
  if (how === 'SIGKILL') return keepDown(demo, 'edge-1'); // a quick restart would hide the failure
  signal(demo, 'edge-1', how);
  return () => {
    if (how === 'SIGSTOP') signal(demo, 'edge-1', 'SIGCONT');
    return awaitUp(demo, 'edge-1');
  };
}

// Requests to a frozen edge (SIGSTOP) hang: it neither answers nor refuses.
for (const how of ['SIGKILL', 'SIGTERM', 'SIGSTOP']) {
  // Telling a frozen edge from a slow one takes seconds, so playback may stall on a busy machine.
  const smooth = how !== 'SIGSTOP';
  test(`playback continues at another edge after ${how}, without ${smooth ? 'a stall or ' : ''}a login`, async (t) => {
    const logins = [];
    const elsewhere = [];
    watch.page.on('request', (r) => r.url().includes('/v1/auth/') && logins.push(r.url()));
    watch.page.on('response', (r) => r.url().startsWith(`${demo.edges[1]}/play/`) && r.ok() && elsewhere.push(r.url()));
    await watch.signInAs('alice');
    await watch.awaitState('active');
    await watch.awaitMediaTime(2);
    const before = logins.length;
    const known = await watch.page.evaluate(() => window.observed.states.length);
    const { mediaTime } = await watch.lastFrame();
    await watchSmoothness(watch.page);
    const back = leave(how);
    try {
      await watch.awaitMediaTime(mediaTime + 22); // more than was buffered
    } finally {
      await back();
    }
    if (smooth) await assertSmooth(watch.page, t);
    assert.ok(elsewhere.length > 0, 'the other edge got no request');
    assert.equal(logins.length, before, 'the viewer had to sign in again');
    const states = await watch.page.evaluate((n) => window.observed.states.slice(n).map((s) => s.state), known);
    // On a busy machine a decision can come so late that the session is suspended meanwhile.
    assert.ok(states.every((s) => s === 'active' || (!timed && s === 'suspended')), `states ${states}`);
  });
}
