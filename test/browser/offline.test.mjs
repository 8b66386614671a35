// Requests fail in a browser that considers itself offline, although it reaches the edge.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();

for (const [what, file] of Object.entries({ playlist: /\/index\.m3u8/, segment: /\/1\.m4s/ })) {
  test(`playback goes on after a ${what} has failed`, async (t) => {
    const { context, page, close } = await openBrowser(demo);
    t.after(close);
    await context.addInitScript(() => Object.defineProperty(navigator, 'onLine', { value: false }));
    let requests = 0;
    await context.route(file, (route) => (++requests <= 3 ? route.abort() : route.continue()));

    const watch = new WatchPage(page);
    await watch.open(demo.play);
    await watch.signInAs('alice');
    await watch.awaitMediaTime(5);

    assert.ok(requests > 3, `${requests} requests`);
  });
}
