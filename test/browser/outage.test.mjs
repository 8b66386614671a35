// What a viewer sees when the origin is away for longer than edge.origin_grace, which run.mjs sets to 2 s for this file.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { keepDown } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = longFilm(demo);
const browser = await openBrowser(demo);
after(() => browser.close());

test('after the grace the player says why the picture stands still, and resumes with the origin', async () => {
  const watch = new WatchPage(browser.page);
  const notice = watch.page.locator('#outage:not(:empty)');
  await watch.open(film);
  await watch.signInAs('alice');
  await watch.awaitMediaTime(1);
  const restore = keepDown(demo, 'origin-1');
  try {
    assert.match(await notice.innerText(), /cannot deliver this video right now/);
    await snapshot(watch.page, 'outage.png');
  } finally {
    await restore();
  }
  await watch.awaitFrames(10);
  await notice.waitFor({ state: 'detached' });
  assert.deepEqual(watch.faults, []);
});
