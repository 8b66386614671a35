// A video plays through a CDN on another origin, and from the edge once the CDN fails. The studio explains that it
// does not work below a path.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { get } from 'node:https';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { reconfigure } from './edges.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const browser = await openBrowser({ ...demo, protocol: 'h2' });
after(() => browser.close());

/** Starts a proxy on loopback. `target` maps a path to the URL that serves it, or to an error status. */
async function startProxy(t, target) {
  const ca = readFileSync(demo.ca);
  const server = createServer((request, response) => {
    const to = target(request.url);
    if (typeof to === 'number') return void response.writeHead(to).end(); // without CORS headers, like a CDN's own errors
    get(to, { ca, agent: false }, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers))).on('error', () => response.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

test('segments come from the CDN, and from the edge once the CDN fails', async (t) => {
  const firstFailing = 3; // segment number
  const numberOf = (path) => Number(path.split('/').at(-2));
  const pulls = [];
  const cdn = await startProxy(t, (path) => {
    pulls.push(path);
    return numberOf(path) < firstFailing ? demo.edges[0] + path : 502;
  });
  await reconfigure(demo, 'edge-1', (text) => text.replace(/^edge:\n( +)/m, `$&segment_url: ${cdn}\n$1`));

  const watch = new WatchPage(browser.page);
  await watch.open(demo.play);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitMediaTime(2 * (firstFailing + 2)); // segments last 2 s

  const fromEdge = (await watch.media()).map((m) => /\/(\d+)\.m4s$/.exec(m.path)?.[1]).filter(Boolean).map(Number);
  assert.ok(!fromEdge.includes(0), `the first segments came from the edge: ${fromEdge}`);
  assert.ok(fromEdge.includes(firstFailing + 1), `the later segments did not come from the edge: ${fromEdge}`);
  assert.ok(pulls.some((p) => numberOf(p) === firstFailing), `the CDN never failed: ${pulls}`);
  assert.deepEqual(pulls.filter((p) => p.includes('?') || numberOf(p) > firstFailing), [], 'requests with a query, or after the failure');
  const states = await watch.page.evaluate(() => window.observed.states.map((s) => s.state));
  assert.deepEqual(new Set(states.slice(states.indexOf('active'))), new Set(['active']), 'playback was interrupted');
  assert.deepEqual(watch.faults.filter((f) => !(f.includes(cdn) && f.includes('CORS'))), []);
});

test('the studio says that it does not work below a path', async (t) => {
  const proxy = await startProxy(t, (path) => (path.startsWith('/video/') ? demo.origin + path.slice('/video'.length) : 404));
  const page = await browser.context.newPage();
  const message = page.getByText('not supported below a path');
  await page.goto(`${proxy}/video/`);
  assert.ok(await message.isVisible(), 'the page is empty');

  await page.goto(`${demo.origin}/`);
  await page.getByText('Other ways').waitFor();
  assert.ok(!(await message.isVisible()), 'the message shows in a working studio');
});
