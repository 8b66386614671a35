// Draining an edge does not interrupt its viewers.
import assert from 'node:assert/strict';
import { after, afterEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { operate } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { assertSmooth, watchSmoothness } from './smooth.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = longFilm(demo);
const browser = await openBrowser({ ...demo });
const watched = 22; // seconds: more than is buffered
after(() => browser.close());
afterEach(() => operate(demo, 'undrain'));

test('the watch page moves to another edge without a stall', async (t) => {
  const watch = new WatchPage(await browser.context.newPage());
  await watch.open(film);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  const elsewhere = [];
  watch.page.on('response', (r) => r.url().startsWith(`${demo.edges[1]}/play/`) && r.ok() && elsewhere.push(r.url()));
  const { mediaTime } = await watch.awaitMediaTime(2);
  await watchSmoothness(watch.page);
  operate(demo, 'drain');
  await watch.awaitMediaTime(mediaTime + watched);
  await assertSmooth(watch.page, t);
  assert.ok(elsewhere.some((u) => u.endsWith('.m4s') || u.includes('.m4s?')), 'no segment came from the other edge');
  assert.deepEqual(watch.faults, []);
  await watch.page.close();
});

test('a new viewer of a draining edge plays from another one, and signs once', async () => {
  const watch = new WatchPage(await browser.context.newPage());
  await browser.context.clearCookies();
  await watch.open(film);
  await watch.awaitState('signed-out');
  operate(demo, 'drain');
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitMediaTime(1);
  assert.equal(watch.page.url(), film);
  const origins = await watch.page.evaluate(() => performance.getEntriesByType('resource').map((r) => new URL(r.name)).filter((u) => u.pathname.startsWith('/play/')).map((u) => u.origin));
  assert.deepEqual([...new Set(origins)], [demo.edges[1]]);
  await watch.page.close();
});
