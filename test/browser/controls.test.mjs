// The player's controls: captions, preview pictures, speed, quality, full screen; as desktop and phone.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const open = [];
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));

async function playing(context = {}, options = {}) {
  const browser = await openBrowser({ ...demo, context, ...options });
  open.push(browser);
  const watch = new WatchPage(browser.page);
  await watch.open(demo.play);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  await browser.page.locator('#bar').waitFor();
  return watch;
}

const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };

/** What the video element and the player show. */
const seen = (watch) =>
  watch.page.evaluate(() => {
    const root = document.querySelector('streamgate-player').shadowRoot;
    const video = root.querySelector('video');
    const canvas = root.querySelector('#preview canvas');
    const colours = canvas.hidden ? 0 : new Set(canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data).size;
    return {
      cues: [...video.textTracks].filter((t) => t.mode === 'showing').flatMap((t) => [...(t.activeCues ?? [])].map((c) => c.text)),
      all: [...video.textTracks].flatMap((t) => [...(t.cues ?? [])]).length,
      colours,
      rate: video.playbackRate,
      time: video.currentTime,
      full: root.fullscreenElement?.id,
    };
  });

async function until(watch, test, what) {
  for (const end = Date.now() + 30_000; ; ) {
    const now = await seen(watch);
    if (test(now)) return now;
    if (Date.now() > end) assert.fail(`${what}: ${JSON.stringify(now)}`);
    await watch.page.waitForTimeout(100);
  }
}

test('captions and preview pictures are there, and gone with the right to watch', async () => {
  const watch = await playing();
  const { page } = watch;
  await watch.press('captions');
  await until(watch, (s) => s.cues.join() === 'Before dawn, the lake is perfectly still.', 'captions');
  await watch.awaitMediaTime(2);
  await page.locator('#seek').hover({ position: { x: 40, y: 10 } });
  const { colours } = await until(watch, (s) => s.colours > 50, 'preview picture');
  assert.ok(colours > 50);
  await snapshot(page, 'controls-desktop.png');

  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  const after = await until(watch, (s) => s.all === 0 && s.colours <= 1, 'after the cut-off');
  assert.equal(after.cues.length, 0);
  assert.equal(await page.locator('#bar').isVisible(), false);

  await watch.sendPassTo('alice');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
  await until(watch, (s) => s.cues.length === 1, 'captions after the pass came back');
  assert.deepEqual(watch.faults, []);
});

test('speed, quality and full screen can be chosen, and the speed stays', async () => {
  const watch = await playing();
  const { page } = watch;
  await watch.press('settings');
  await page.locator('[data-choice="speed"]').selectOption('1.5');
  await page.locator('[data-choice="quality"]').selectOption({ label: '240p' });
  await page.waitForFunction(() => document.querySelector('streamgate-player').shadowRoot.querySelector('video').videoHeight === 240);
  await snapshot(page, 'controls-menu.png');
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('#menu').isVisible(), false);
  await watch.press('full-screen');
  await until(watch, (s) => s.full === 'frame', 'full screen');
  await watch.press('full-screen');
  await until(watch, (s) => !s.full, 'no full screen');
  await page.reload();
  await watch.awaitState('active');
  await page.locator('#bar').waitFor();
  await until(watch, (s) => s.rate === 1.5, 'speed after a reload');
  assert.deepEqual(watch.faults, []);
});

test('a phone has the controls in reach, upright and sideways', async () => {
  const watch = await playing(phone);
  const { page } = watch;
  for (const [name, viewport] of Object.entries({ upright: phone.viewport, sideways: { width: 844, height: 390 } })) {
    await page.setViewportSize(viewport);
    await page.locator('#video').tap();
    const fits = await page.evaluate(() => {
      const root = document.querySelector('streamgate-player').shadowRoot;
      const box = root.querySelector('#frame').getBoundingClientRect();
      const small = [...root.querySelectorAll('#bar button')].filter((b) => b.offsetWidth > 0).filter((b) => {
        const r = b.getBoundingClientRect();
        return r.width < 24 || r.height < 24 || r.right > innerWidth + 1 || r.left < -1;
      });
      return { wide: document.documentElement.scrollWidth <= innerWidth, high: box.top >= 0 && box.bottom <= innerHeight + 1, small: small.map((b) => b.dataset.action) };
    });
    assert.deepEqual(fits, { wide: true, high: true, small: [] }, name);
    await snapshot(page, `controls-phone-${name}.png`);
  }
});

test('the page speaks the language of the browser, also about a refusal', async () => {
  const browser = await openBrowser({ ...demo, context: { locale: 'de-DE' } });
  open.push(browser);
  const watch = new WatchPage(browser.page);
  await watch.open(demo.play);
  await browser.page.getByText('Wähle eine Wallet und unterschreibe eine Nachricht.').waitFor();
  await watch.signInAs('bob');
  await watch.awaitState('denied');
  await browser.page.locator('#overlay-text', { hasText: `Für Inhaber von „${demo.pass}“ (Nr. 1). Sobald ` }).waitFor();
  assert.equal(await watch.text('#overlay-title'), `In dieser Wallet ist kein ${demo.pass}`);
  await snapshot(browser.page, 'german-refused.png');
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await browser.page.getByLabel('Vollbild').waitFor();
  assert.equal(await browser.page.locator('html').getAttribute('lang'), 'de');
  assert.deepEqual(watch.faults, []);
});

test('a video goes on where the viewer stopped, until they sign out', async () => {
  const watch = await playing();
  const { page } = watch;
  await page.locator('#video').evaluate((v) => (v.currentTime = 9));
  await watch.awaitMediaTime(9.5);
  await page.reload();
  await watch.awaitState('active');
  await page.locator('#bar').waitFor();
  // The seek was saved too, at 9 s. While it is paused, Chromium may report a time that is three frames early.
  await until(watch, (s) => s.time >= 9.3, 'resumed');
  const media = (await watch.media()).map((r) => r.path);
  assert.ok(media.some((path) => path.endsWith('.m4s')));
  assert.deepEqual(media.filter((path) => /^key\/0$|\/0\.m4s$/.test(path)), [], 'the page requested the beginning, too');
  await page.locator('#sign-out').click();
  await watch.awaitState('signed-out');
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).filter((k) => k.startsWith('streamgate:seen:'))), []);
});

// Last, because later tests would start at its position.
test('the position follows the viewer to another device', async () => {
  const first = await playing(phone, { sendsPositions: true });
  await first.page.locator('#video').evaluate((v) => (v.currentTime = 12));
  await first.awaitMediaTime(12.2);
  const sent = first.page.waitForResponse((r) => r.request().method() === 'PUT');
  await first.page.locator('#video').evaluate((v) => v.pause());
  assert.equal((await sent).status(), 204);

  const second = await playing();
  await until(second, (s) => s.time >= 12, 'continued');
  const played = await second.page.locator('#video').evaluate((v) => v.played.start(v.played.length - 1));
  assert.ok(played >= 11.5, `it played from ${played} s`);

  await second.page.goto(new URL('/healthz', demo.play).href);
  await second.page.evaluate(() => localStorage.clear());
  await second.page.goto(new URL('/', demo.play).href);
  await second.page.locator('#go-on', { hasText: 'You stopped at 0:1' }).waitFor();
  assert.deepEqual([...first.faults, ...second.faults], []);
});
