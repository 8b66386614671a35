// The playback reports of the watch page (CMCD version 2) and the edge metrics made from them.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { metrics } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { timed } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = longFilm(demo);
const browser = await openBrowser({ ...demo });
const prefix = 'streamgate_viewer_';
const hangBound = 20_000;
after(() => browser.close());

/** Runs in the page: counts stalls after playback started. */
function countStalls() {
  window.stood = 0;
  document.addEventListener('DOMContentLoaded', () => {
    const video = document.querySelector('streamgate-player')?.shadowRoot.querySelector('video');
    let last = '';
    for (const name of ['playing', 'waiting', 'pause']) {
      video?.addEventListener(name, () => {
        if (last === '' && name !== 'playing') return; // playback has not started
        if (name === 'waiting' && last !== 'waiting') window.stood += 1;
        last = name;
      });
    }
  });
}

/** Waits until `enough` accepts the increase of the metrics over `before`, and returns the increase. */
async function awaitMetrics(before, enough) {
  const late = AbortSignal.timeout(hangBound);
  for (;;) {
    const now = await metrics(demo, prefix);
    const added = (name) => (now[prefix + name] ?? 0) - (before[prefix + name] ?? 0);
    if (enough(added)) return added;
    if (late.aborted) assert.fail(`metrics did not arrive: before ${JSON.stringify(before)}, now ${JSON.stringify(now)}`);
    await new Promise((again) => setTimeout(again, 100));
  }
}

test('edge metrics contain start-up time, bitrate, stalls and cut-off', async () => {
  const before = await metrics(demo, prefix);
  const watch = new WatchPage(await browser.context.newPage());
  const { page } = watch;
  const sent = [];
  page.on('request', (r) => /[?&]CMCD=|\/cmcd$/.test(r.url()) && sent.push(`${r.url()} ${r.postData() ?? ''}`));
  await page.addInitScript(countStalls);
  await watch.open(film);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitMediaTime(1);
  const started = await awaitMetrics(before, (added) => added('startup_seconds_count') > 0);
  assert.equal(started('startup_seconds_count'), 1, 'one start was reported more than once');
  assert.ok(started('startup_seconds_sum') > 0);
  const ladder = await page.evaluate(() => performance.getEntriesByType('resource').filter((r) => /[?&]CMCD=/.test(r.name)).map((r) => /br(?:=|%3D)\(?(?:%28)?(\d+)/.exec(r.name)?.[1]).filter(Boolean).map(Number));
  assert.ok(ladder.length > 0, 'no request carries a bitrate');
  const rate = started('bitrate_bits_sum') / started('bitrate_bits_count') / 1000;
  assert.ok(rate >= Math.min(...ladder) && rate <= Math.max(...ladder), `mean bit rate ${rate} kbit/s of ${ladder}`);

  // Hold back media requests until playback stalls.
  const stood = () => page.evaluate(() => window.stood);
  const already = await stood();
  const held = [];
  await page.route('**/*.m4s*', (r) => void held.push(r));
  await page.waitForFunction((n) => window.stood > n, already);
  await page.unroute('**/*.m4s*');
  await Promise.all(held.map((r) => r.continue().catch(() => undefined))); // the player may have aborted it
  await watch.awaitFrames(30);
  // A busy machine can cause more stalls: the metric must match the events of the video element.
  const all = await stood();
  await awaitMetrics(before, (added) => added('stalls_total{mode="event"}') >= all);
  const told = await metrics(demo, prefix);
  assert.ok(told[`${prefix}stalls_total{mode="event"}`] - (before[`${prefix}stalls_total{mode="event"}`] ?? 0) <= (await stood()), 'a stall was reported that did not happen');

  await watch.sendPassTo('bob');
  try {
    await watch.awaitState('revoked');
    const cut = await awaitMetrics(before, (added) => added('cutoff_seconds_count') > 0);
    assert.equal(cut('cutoff_seconds_count'), 1);
    // The same interval, measured by the test with the page's clock.
    await page.waitForFunction(() => window.observed.painted.some((p) => p.state === 'revoked'));
    const took = await page.evaluate(() => {
      const { states, painted } = window.observed;
      return (painted.find((p) => p.state === 'revoked').at - states.find((s) => s.state === 'revoked').at) / 1000;
    });
    if (timed) assert.ok(Math.abs(cut('cutoff_seconds_sum') - took) < 0.25, `reported ${cut('cutoff_seconds_sum')} s, measured ${took} s`);
    assert.equal(cut('startup_seconds_count'), 1, 'one start was reported more than once');
  } finally {
    await watch.sendPassTo('alice');
    await page.locator('#people li.holds', { hasText: 'alice' }).waitFor();
  }
  for (const said of sent) assert.doesNotMatch(said, /(sid|cid)(=|%3D)/, 'an id was sent');
  await page.close();
});
