// What an older Safari gets. Chromium stands in for it, without the features that it lacks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge] = demo.edges;

async function browse(t, script, context = {}) {
  const browser = await openBrowser({ ...demo, context });
  t.after(() => browser.close());
  await browser.page.addInitScript(script);
  return browser.page;
}

function safari15() {
  delete AbortSignal.timeout;
}

function safari16() {
  window.RegExp = new Proxy(RegExp, {
    apply: (_, __, args) => new window.RegExp(...args),
    construct(Real, args) {
      if (String(args[0]).includes('(?<=')) throw new SyntaxError('invalid group specifier name');
      return new Real(...args);
    },
  });
}

function safari164() {
  delete AbortSignal.any;
  delete URL.canParse;
  delete URL.parse;
  delete Promise.withResolvers;
  delete Uint8Array.fromHex;
  delete Uint8Array.fromBase64;
}

for (const older of [safari15, safari16]) {
  test(`${older.name} is told on each page that it is too old`, async (t) => {
    const site = await startSite(demo);
    t.after(() => site.stop());
    const page = await browse(t, older, { locale: 'de-AT', viewport: { width: 390, height: 700 } });
    const embed = `<streamgate-player video="${demo.video}"></streamgate-player><script type="module" src="${edge}/embed.js"></script>`;
    const pages = [edge, `${edge}/link`, `${edge}/embed/${demo.video}`, demo.origin, `${demo.origin}/claim`, pageOf(site, embed), demo.play];
    for (const url of pages) {
      await page.goto(url);
      await page.getByText('Dieser Browser ist zu alt').first().waitFor();
    }
    await snapshot(page, `outdated-${older.name}.png`);
  });
}

test('Safari 16.4 gets no notice, and plays with preview pictures', async (t) => {
  const watch = new WatchPage(await browse(t, safari164));
  await watch.open(demo.play);
  await watch.sendPassTo('alice');
  await watch.signInAs('alice');
  await watch.awaitFrames(10);
  await watch.page.locator('#seek').hover({ position: { x: 20, y: 10 } });
  await watch.page.locator('#preview canvas').waitFor();
  assert.equal(await watch.page.locator('#outdated').count(), 0);
  assert.deepEqual(watch.faults, []);
});
