// A session is renewed without a gap in the picture. run.mjs gives this file a demo whose sessions last 4 s.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { operate } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { assertSmooth, watchSmoothness } from './smooth.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = longFilm(demo); // a short one would be buffered before the drain
const browser = await openBrowser(demo);
after(() => browser.close());

test('the picture goes on through renewals, also at another edge', async (t) => {
  const watch = new WatchPage(browser.page);
  const opened = [];
  const elsewhere = [];
  watch.page.on('response', (r) => {
    if (r.status() === 201 && new URL(r.url()).pathname.endsWith('/sessions')) opened.push(r.json());
    if (r.url().startsWith(`${demo.edges[1]}/play/`) && r.ok()) elsewhere.push(r.url());
  });
  await watch.open(film);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitMediaTime(1);
  await watchSmoothness(watch.page);
  await watch.awaitMediaTime(6);
  const first = await opened[0];
  assert.ok(Date.parse(first.expires_at) < Date.now(), 'the first ticket has not expired yet');
  const status = await watch.page.evaluate(async (hls) => (await fetch(hls, { cache: 'no-store' })).status, first.hls);
  assert.equal(status, 200, 'a player that has only the first address cannot go on');
  operate(demo, 'drain');
  await watch.awaitMediaTime(28);
  await assertSmooth(watch.page, t);
  assert.equal(opened.length, 1, 'the page opened another session');
  assert.ok(elsewhere.length > 0, 'nothing came from the other edge');
  assert.deepEqual(watch.faults, []);
});
