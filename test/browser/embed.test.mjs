// The player on pages of other sites: third-party cookies are blocked, and the page has a strict
// Content Security Policy.
import assert from 'node:assert/strict';
import { after, afterEach, before, test } from 'node:test';
import { assertAccessible } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { changeSites } from './edges.mjs';
import { artifact } from './screenshots.mjs';
import { main } from './tiers.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge] = demo.edges;
const [alice, bob] = ['alice', 'bob'].map((name) => demo.wallets.find((w) => w.name === name));
const script = `<script type="module" src="${edge}/embed.js"></script>`;
const player = `<streamgate-player id="a" video="${demo.video}"></streamgate-player>`;
const site = await startSite(demo);
const open = [];
let owner; // the demo's watch page, on which passes are sent

before(async () => {
  changeSites(demo, '--add', site.url);
  const browser = await openBrowser(demo);
  open.push(browser);
  owner = new WatchPage(browser.page);
  await owner.open(demo.play);
});
afterEach(() => Promise.all(open.splice(1).map((b) => b.close())));
after(async () => {
  changeSites(demo, '--remove', site.url);
  await open[0].close();
  site.stop();
});

async function visit(body, { wallet = alice, ...options } = {}) {
  const browser = await openVisitor(demo, wallet, options);
  open.push(browser);
  await browser.page.goto(pageOf(site, body));
  return browser;
}

/** Waits until the player of a page or frame has shown another picture. */
const picture = (where, id = 'a') =>
  where.evaluate(
    (i) =>
      new Promise((done) => {
        const video = (document.getElementById(i) ?? document.querySelector('streamgate-player')).shadowRoot.querySelector('video');
        video.requestVideoFrameCallback(() => done(video.videoHeight));
      }),
    id,
  );
/** Checks what a page or frame shows, and keeps a screenshot of it. */
async function check(where, name) {
  await (where.screenshot ? where : where.page()).screenshot({ path: await artifact(`${name}.png`) });
  await assertAccessible(where, name);
}
const heard = (page, name) => page.waitForFunction((n) => window.heard.find((h) => h.name === n), name);
const empty = (where) => where.evaluate(() => document.querySelector('streamgate-player').shadowRoot.querySelector('video').readyState === 0);

test('a player on another site signs in there, and stops when the pass is sent away', main, async (t) => {
  const { page, signed, faults, context } = await visit(`${player}${script}`);
  await heard(page, 'ready');
  await page.locator('[data-action="play"]').waitFor();
  await check(page, 'embed-cover');
  await page.locator('[data-action="play"]').click();
  await page.locator('[data-action="wallet:wallet"]').waitFor();
  await check(page, 'embed-signed-out');
  await page.locator('[data-action="wallet:wallet"]').click();
  await heard(page, 'play');
  await loop(page);
  assert.ok((await picture(page)) > 0);
  await page.locator('#bar').waitFor({ state: 'attached' });
  await check(page, 'embed-playing');
  assert.equal(signed.length, 1);
  assert.ok(signed[0].message.startsWith(`${new URL(site.url).host} wants you to sign in`), 'the message names another host than the page, so wallets warn');
  assert.deepEqual(await context.cookies(edge), [], 'the edge set a cookie');

  const sent = Date.now();
  await owner.sendPassTo('bob');
  await heard(page, 'revoked');
  const took = Date.now() - sent;
  assert.ok(await empty(page));
  t.diagnostic(`the picture was gone ${took} ms after the press that sent the pass`);
  await check(page, 'embed-revoked');
  await owner.sendPassTo('alice');
  await heard(page, 'restored');
  await picture(page);
  assert.equal(signed.length, 1, 'the viewer had to sign in again');
  assert.deepEqual(faults, []);
});

test('several players share a login, also after a reload', async () => {
  const second = `<streamgate-player id="b" video="${demo.video}" muted></streamgate-player>`;
  const { page, signed } = await visit(`${player}${second}${script}`);
  await page.locator('#a [data-action="play"]').click();
  await page.locator('#a [data-action="wallet:wallet"]').click();
  await picture(page, 'a');
  await page.locator('#b [data-action="play"]').click();
  await picture(page, 'b');
  await page.reload();
  await page.locator('#a [data-action="play"]', { hasText: 'Play' }).waitFor();
  await page.evaluate(() => document.getElementById('a').play());
  await picture(page, 'a');
  assert.equal(signed.length, 1);
});

test('a site that is taken off the list loses the picture, and others never get it', async () => {
  const { page } = await visit(`${player}${script}`);
  await page.locator('[data-action="play"]').click();
  await page.locator('[data-action="wallet:wallet"]').click();
  await picture(page);
  changeSites(demo, '--remove', site.url);
  try {
    await heard(page, 'revoked');
    assert.ok(await empty(page));
    await page.locator('#overlay-title', { hasText: 'This site may no longer show the video' }).waitFor();
    await check(page, 'embed-site-removed');
    await page.reload();
    await page.locator('#overlay-text', { hasText: `may not be shown on ${site.url}` }).waitFor();
  } finally {
    changeSites(demo, '--add', site.url);
  }
});

for (const colorScheme of ['light', 'dark']) {
  test(`a refusal is accessible on another site in ${colorScheme} mode, also on a phone`, async () => {
    for (const [device, viewport] of Object.entries({ desktop: { width: 1280, height: 800 }, phone: { width: 390, height: 844 } })) {
      const { page, faults } = await visit(`${player}${script}`, { wallet: bob, colorScheme, viewport });
      await page.locator('[data-action="play"]').click();
      await page.locator('[data-action="wallet:wallet"]').click();
      await heard(page, 'denied');
      await page.locator('#overlay-title', { hasText: `This wallet has no ${demo.pass}` }).waitFor();
      await check(page, `embed-refused-${device}-${colorScheme}`);
      await page.getByText('More options').click();
      await page.locator('[data-action="check-again"]').waitFor();
      await page.locator('#overlay-proof summary').click();
      assert.match(await page.locator('#overlay-proof').innerText(), new RegExp(bob.address, 'i'));
      await check(page, `embed-refused-unfolded-${device}-${colorScheme}`);
      assert.deepEqual(faults, []);
    }
  });
}

test('a frame signs in with a window, and stops when the pass is sent away', async () => {
  const { page, context, signed, faults } = await visit(`<iframe src="${edge}/embed/${demo.video}" title="Film" allow="autoplay; fullscreen"></iframe>`);
  const inside = page.frameLocator('iframe');
  await inside.locator('[data-action="play"]').click();
  await inside.locator('[data-action="window"]').waitFor();
  const frame = page.frames().find((f) => f.url().includes('/embed/'));
  await check(frame, 'frame-signed-out');
  const opening = context.waitForEvent('page');
  await inside.locator('[data-action="window"]').click();
  const popup = await opening;
  await popup.locator('[data-action="wallet:wallet"]').waitFor();
  await check(popup, 'frame-window');
  const closed = popup.waitForEvent('close');
  await popup.locator('[data-action="wallet:wallet"]').click();
  await closed;
  assert.ok((await picture(frame)) > 0);
  await frame.locator('#bar').waitFor({ state: 'attached' });
  await check(frame, 'frame-playing');
  assert.equal(signed[0].host, new URL(edge).host);
  assert.ok(signed[0].message.startsWith(`${signed[0].host} wants`));
  await owner.sendPassTo('bob');
  await inside.locator('#overlay-title', { hasText: 'Your pass has moved on' }).waitFor();
  assert.ok(await empty(frame));
  await check(frame, 'frame-revoked');
  await owner.sendPassTo('alice');
  await picture(frame);
  assert.deepEqual(faults, []);
});

test('browsers refuse the frame on sites that are not allowed', async () => {
  changeSites(demo, '--remove', site.url);
  try {
    const { page, faults } = await visit(`<iframe src="${edge}/embed/${demo.video}" title="Film"></iframe>`);
    await page.waitForLoadState();
    assert.equal(await page.frameLocator('iframe').locator('streamgate-player').count(), 0);
    assert.match(faults.join(' '), /frame-ancestors/);
  } finally {
    changeSites(demo, '--add', site.url);
  }
});
