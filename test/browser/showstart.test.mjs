// A viewer who joins a show in its first seconds.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { startEncoder } from './encoder.mjs';
import { main } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();

// The silent track of a show without sound lags, so the buffer ends a little before each segment does.
test('the parts of a finished first segment are loaded once', main, async (t) => {
  const show = JSON.parse(command(demo, ['live', 'create', 'Early', '--gate', '-', '--json'], '{"public":true}'));
  await startEncoder(t, show.rtmp, '128x128', '-t', '5', '-an').ended;

  const browser = await openBrowser(demo);
  t.after(() => browser.close());
  const watch = new WatchPage(browser.page);
  await watch.open(`${demo.edges[0]}/watch/${show.id}?t=1.98`);
  await watch.awaitMediaTime(4);

  const firstParts = (await watch.media()).filter(({ path }) => path.endsWith('/part-0.m4s'));
  assert.equal(firstParts.length, 1);
});
