// The home page: as a stranger, as a holder and as somebody without a pass, on a desktop and a phone.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { assertAccessible, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const home = `${new URL(demo.play).origin}/`;
const open = [];
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));

const desktop = { viewport: { width: 1280, height: 900 } };
const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };

async function visit(context = desktop) {
  const browser = await openBrowser({ ...demo, context });
  open.push(browser);
  const page = new WatchPage(browser.page); // its buttons and faults are those of every page
  await browser.page.goto(home);
  return page;
}

const title = (visitor) => visitor.page.locator('h1');
const says = (visitor, text) => title(visitor).filter({ hasText: text }).waitFor();

test('a holder signs in, watches, and goes on where they stopped', async () => {
  const visitor = await visit();
  const { page } = visitor;
  await says(visitor, '3 videos');
  await page.locator('h2', { hasText: 'Quiet Places' }).waitFor();
  assert.equal(await page.getByRole('link', { name: 'All episodes' }).getAttribute('href'), `/series/${demo.series}`);
  assert.deepEqual(await page.locator('a.tile').evaluateAll((all) => all.map((a) => a.pathname)), demo.videos.map((id) => `/watch/${id}`));
  await visitor.press('sign-in');
  await visitor.signInAs('alice');
  await says(visitor, 'Your wallet opens 3 videos');
  assert.match(await visitor.text('#who'), /^0x/);
  await page.locator('a.tile').first().click();
  await page.waitForURL(/\/watch\//);
  await page.waitForFunction(() => (document.querySelector('streamgate-player')?.shadowRoot.querySelector('video')?.currentTime ?? 0) > 2);
  await page.locator('a.name').click();
  await page.locator('#go-on', { hasText: 'You stopped at 0:0' }).waitFor();
  await snapshot(page, 'home-go-on.png', { fullPage: true });
  await assertAccessible(page, 'go on');
  await visitor.press('sign-out');
  await says(visitor, /^3 videos$/);
  assert.deepEqual(visitor.faults, []);
});

test('a wallet without a pass reads what it takes, and can try another one', async () => {
  const visitor = await visit(phone);
  await visitor.press('sign-in');
  await assertAccessible(visitor.page, 'signing in');
  await visitor.signInAs('bob');
  await says(visitor, 'Your wallet opens nothing here yet');
  await visitor.page.locator('a.tile', { hasText: 'For holders of the Wanderer Pass' }).first().waitFor();
  await assertNoSidewaysScrolling(visitor.page, 'without a pass');
  await visitor.press('sign-in');
  await visitor.signInAs('alice');
  await says(visitor, 'Your wallet opens 3 videos');
  assert.deepEqual(visitor.faults, []);
});

// States that a running cluster has only when something fails, or with many videos.
const json = (status, body) => (route) => route.fulfill({ status, contentType: 'application/json', body: JSON.stringify(body) });
const titles = ['Lofting: drawing the boat at its full size', 'Steaming and bending the ribs', 'Oberflächenbehandlungsmöglichkeiten für Lärchenholz im Außenbereich', '帆の張り方', 'Making three oars from one spruce plank', '<img src=x onerror=alert(1)>'];
const many = Array.from({ length: 60 }, (_, i) => ({
  id: `v${i}`,
  title: titles[i % titles.length],
  duration_seconds: 554 + 97 * i,
  poster: `/v1/videos/${demo.video}/poster.jpg`,
  created_at: '2026-12-02T10:00:00Z',
  gate: { public: i % 9 === 0, words: `hold a token of ${demo.contract} on chain 1`, needs: i % 9 === 0 ? { kind: 'public' } : { kind: 'pass', name: 'Workshop Pass' } },
  ...(i < 4 && { series: { id: 'boats', title: 'Building the Skarv', first: 'v0', position: i + 1 } }),
}));
const list = json(200, { videos: many });
const opened = (opens) => json(200, { wallet: demo.wallets[0].address, videos: many.map((v, i) => ({ id: v.id, opens: opens(i), tokens: ['871'] })) });
const states = {
  stranger: [{ '/v1/videos': list }, '60 videos'],
  holder: [{ '/v1/videos': list, '/v1/videos:opened': opened((i) => ['yes', 'no', 'yes', 'unknown'][i % 4]) }, /opens \d+ videos/],
  stale: [{ '/v1/videos': list, '/v1/videos:opened': json(503, { type: 'chain-stale', title: 'no chain' }) }, 'cannot be read'],
  empty: [{ '/v1/videos': json(200, { videos: [] }) }, 'No videos are listed here'],
  failed: [{ '/v1/videos': json(503, { title: 'no origin' }) }, 'cannot be listed right now'],
  loading: [{ '/v1/videos': () => undefined }, 'Looking for videos'],
};

for (const [device, context] of Object.entries({ desktop, phone })) {
  for (const colorScheme of ['light', 'dark']) {
    test(`each state is accessible and fits on a ${device} in ${colorScheme} mode`, async () => {
      const visitor = await visit({ ...context, colorScheme });
      for (const [name, [answers, heading]] of Object.entries(states)) {
        await visitor.page.unrouteAll({ behavior: 'ignoreErrors' });
        for (const [path, answer] of Object.entries(answers)) await visitor.page.route((url) => url.pathname === path, answer);
        await visitor.page.goto(home);
        await says(visitor, heading);
        await snapshot(visitor.page, `home-${name}-${device}-${colorScheme}.png`);
        await assertAccessible(visitor.page, name);
        await assertNoSidewaysScrolling(visitor.page, name);
        assert.deepEqual(visitor.faults, [], name);
      }
    });
  }
}
