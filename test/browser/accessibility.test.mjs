// Accessibility of the watch page: keyboard, screen reader, phone, dark and light scheme.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { assertAccessible, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { artifact, compose, picture, snapshot } from './screenshots.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const open = [];
// A page that still plays would slow down the next tests.
afterEach(() => Promise.all(open.splice(0).map((b) => b.close())));

async function watchIn(context, name) {
  const browser = await openBrowser({ ...demo, context });
  open.push(browser);
  const watch = new WatchPage(browser.page);
  await watch.open(demo.play);
  if (name) {
    await watch.signInAs(name);
    await watch.awaitState('active');
    await watch.awaitFrames(10);
  }
  return { watch, context: browser.context };
}

/** The elements that Tab reaches, in order. */
async function tabStops(page) {
  const stops = [];
  for (let i = 0; i < 60; i++) {
    await page.keyboard.press('Tab');
    const stop = await page.evaluate(() => {
      let e = document.activeElement;
      while (e?.shadowRoot?.activeElement) e = e.shadowRoot.activeElement;
      if (!e || e === document.body) return null;
      const outline = getComputedStyle(e).outlineStyle;
      return { name: e.dataset.action ?? (e.id || e.className || e.tagName.toLowerCase()), seen: outline !== 'none' };
    });
    if (!stop) break;
    if (stop.name !== stops.at(-1)?.name) stops.push(stop); // the browser's video controls count as the video
  }
  return stops;
}

test('Tab reaches all controls in order, with a visible focus', async () => {
  const { watch } = await watchIn({}, 'alice');
  await watch.page.reload(); // otherwise Tab starts at the removed sign-in button
  await watch.awaitState('active');
  await watch.page.locator('[data-action="send:bob"]:visible').waitFor();
  await watch.page.locator('#details').evaluate((details) => details.setAttribute('open', ''));
  await watch.page.locator('#receipt').waitFor(); // its code loads after the first frame
  const stops = await tabStops(watch.page);
  const names = stops.map((s) => s.name);
  for (const want of ['skip', 'sign-out', 'video', 'send:bob', 'summary', 'receipt']) assert.ok(names.includes(want), `Tab does not reach ${want}: ${names}`);
  assert.deepEqual(
    names.filter((n) => ['skip', 'sign-out', 'video', 'send:bob', 'summary'].includes(n)),
    ['skip', 'sign-out', 'video', 'send:bob', 'summary'],
  );
  // The browser draws the video's focus ring inside its controls.
  assert.deepEqual(stops.filter((s) => !s.seen && s.name !== 'video').map((s) => s.name), []);
});

test('a viewer can sign in with the keyboard alone', async () => {
  const { watch } = await watchIn({});
  for (let i = 0; i < 40; i++) {
    await watch.page.keyboard.press('Tab');
    if (await watch.page.evaluate(() => document.activeElement?.shadowRoot?.activeElement?.dataset.action === 'wallet:alice')) break;
  }
  await watch.page.keyboard.press('Enter');
  await watch.awaitState('active');
  await watch.awaitFrames(5);
});

test('space and k play and pause, wherever the focus is', async () => {
  const { watch } = await watchIn({}, 'alice');
  const paused = (want) => watch.page.waitForFunction((w) => document.querySelector('streamgate-player').shadowRoot.querySelector('video').paused === w, want);
  await watch.page.evaluate(() => document.activeElement?.blur());
  for (const key of ['k', ' ']) {
    await watch.page.keyboard.press(key);
    await paused(true);
    await watch.page.keyboard.press(key);
    await paused(false);
  }
  await watch.page.locator('#video').focus();
  await watch.page.keyboard.press('k');
  await paused(true);
  await watch.page.keyboard.press('k');
  await paused(false);
  await watch.page.keyboard.press(' ');
  await paused(true);
  await watch.page.keyboard.press(' ');
  await paused(false);
});

test('a screen reader announces the overlay', async () => {
  const { watch } = await watchIn({});
  const role = await watch.page.locator('#overlay').getAttribute('role');
  assert.ok(['status', 'alertdialog'].includes(role), `role ${role}`);
  assert.ok((await watch.text('#overlay-title')).length > 0);
});

async function assertFits(page, where) {
  await assertNoSidewaysScrolling(page, where);
  // The overlay scrolls by itself, so text that overflows it does not widen the page.
  const overlay = await page.locator('#overlay').evaluate((e) => ({ needX: e.scrollWidth, haveX: e.clientWidth, needY: e.scrollHeight, haveY: e.clientHeight }));
  assert.ok(overlay.needX <= overlay.haveX, `${where}: the overlay needs ${overlay.needX} px of width and has ${overlay.haveX}`);
  assert.ok(overlay.needY <= overlay.haveY + 1, `${where}: the overlay needs ${overlay.needY} px of height and has ${overlay.haveY}`);
}

for (const scheme of ['dark', 'light']) {
  test(`signed out, playing and revoked are accessible in ${scheme}`, async () => {
    const { watch, context } = await watchIn({ colorScheme: scheme });
    const { page } = watch;
    const shot = async (name) => {
      const path = await artifact(`${scheme}-${name}.png`);
      await page.screenshot({ path });
      return path;
    };
    await shot('signed-out');
    await assertAccessible(page, 'signed out');
    await watch.signInAs('alice');
    await watch.awaitState('active');
    await watch.awaitMediaTime(2);
    const playing = await shot('playing');
    await assertAccessible(page, 'playing');
    await watch.sendPassTo('bob');
    await watch.awaitState('revoked');
    await page.locator('#people li.holds', { hasText: 'bob' }).waitFor();
    const revoked = await shot('revoked');
    await assertAccessible(page, 'revoked');
    await watch.sendPassTo('alice');
    await watch.awaitState('active');
    await page.locator('#people li.holds', { hasText: 'alice' }).waitFor();
    await compose(
      context,
      [
        { file: playing, caption: 'alice holds the pass' },
        { file: revoked, caption: 'alice sent the pass to bob' },
      ],
      await (scheme === 'dark' ? picture('watch.png') : artifact('light-watch.png')),
    );
  });
}

test('a phone shows the page without horizontal scrolling', async () => {
  const { watch } = await watchIn({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true });
  const { page } = watch;
  await assertFits(page, 'signed out');
  await snapshot(page, 'phone-signed-out.png');
  await watch.signInAs('bob');
  await watch.awaitState('denied');
  await snapshot(page, 'phone-denied.png', { fullPage: true });
  await assertFits(page, 'denied');
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitMediaTime(1);
  await assertFits(page, 'playing');
  await snapshot(page, 'phone-playing.png', { fullPage: true });
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await page.locator('#people li.holds', { hasText: 'bob' }).waitFor();
  await assertFits(page, 'revoked');
  await snapshot(page, 'phone-revoked.png', { fullPage: true });
  await watch.sendPassTo('alice');
  await watch.awaitState('active');
});
