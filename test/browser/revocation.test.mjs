// The watch page when the viewer loses the pass and gets it back.
import assert from 'node:assert/strict';
import { after, afterEach, beforeEach, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { main } from './tiers.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const browser = await openBrowser({ ...demo });
let watch;

beforeEach(async () => {
  await browser.context.clearCookies(); // signed out
  watch = new WatchPage(await browser.context.newPage());
  await watch.open(demo.play);
});
afterEach(async () => {
  await watch.sendPassTo('alice');
  await watch.page.locator('#people li.holds', { hasText: 'alice' }).waitFor();
  await watch.page.close();
});
after(() => browser.close());

async function playAsAlice() {
  await watch.page.locator('#rule', { hasText: demo.pass }).waitFor();
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await loop(watch.page);
  await watch.awaitFrames(30);
}

test('losing the pass removes the picture and shows the reason', main, async () => {
  await playAsAlice();
  await snapshot(watch.page, 'playing.png');
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  const v = await watch.element();
  assert.equal(v.readyState, 0);
  assert.equal(v.width, 0);
  assert.equal(v.height, 0);
  assert.equal(v.src, null);
  assert.equal(v.buffered, 0);
  assert.ok(await watch.page.locator('#overlay').isVisible());
  assert.equal(await watch.text('#overlay-title'), 'Your pass has moved on');
  assert.match(await watch.text('#overlay-text'), new RegExp(`^${demo.pass} no\\. 1 left this wallet at .+, so the video stopped\\. If it comes back, the video continues from 0:\\d\\d\\.$`));
  assert.match(await watch.page.locator('#why details').textContent(), /Block\d+ \(chain 31337\)/);
  const { length } = await watch.frames();
  await watch.page.waitForFunction(() => window.observed.painted.at(-1)?.state === 'revoked');
  await snapshot(watch.page, 'revoked.png');
  assert.equal((await watch.frames()).length, length, 'frames were presented after the overlay');
  assert.deepEqual(watch.faults, []);
});

test('getting it back resumes playback without a new login', main, async () => {
  const logins = [];
  watch.page.on('request', (r) => r.url().includes('/v1/auth/') && logins.push(r.url()));
  await playAsAlice();
  await watch.awaitMediaTime(5);
  const before = logins.length;
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  const shown = await watch.frames();
  const left = shown.at(-1).mediaTime;
  const promised = Number(/continues from 0:(\d\d)/.exec(await watch.text('#overlay-text'))?.[1]);
  assert.ok(Math.abs(promised - left) < 2, `stopped at ${left} s, and the card says ${promised} s`);
  await watch.sendPassTo('alice');
  await watch.awaitState('active');
  await watch.awaitFrames(30);
  const back = (await watch.frames())[shown.length];
  assert.ok(back.mediaTime > left - 2 && back.mediaTime < left + 4, `stopped at ${left} s, resumed at ${back.mediaTime} s`);
  assert.equal(logins.length, before, 'the viewer had to sign in again');
  assert.deepEqual(watch.faults, []);
});

test('a wallet without the pass is told what to do, and plays once it has the pass', main, async () => {
  await watch.page.locator('#rule', { hasText: demo.pass }).waitFor();
  await watch.signInAs('bob');
  await watch.awaitState('denied');
  assert.equal(await watch.text('#overlay-title'), `This wallet has no ${demo.pass}`);
  assert.equal(await watch.text('#overlay-text'), `For holders of the ${demo.pass} (no. 1). Once this wallet has what is needed, the video starts by itself.`);
  await snapshot(watch.page, 'denied.png');
  await watch.sendPassTo('bob');
  await watch.awaitState('active');
  await watch.awaitFrames(30);
  assert.match(await watch.text('#who'), /bob/);
  assert.deepEqual(watch.faults, []);
});

test('signing out ends the session and the picture', async () => {
  await playAsAlice();
  await watch.press('sign-out');
  await watch.awaitState('signed-out');
  const v = await watch.element();
  assert.equal(v.readyState, 0);
  assert.equal(v.width, 0);
  await watch.page.reload();
  await watch.awaitState('signed-out');
});

test('a reloaded page plays without a new login', async () => {
  await playAsAlice();
  await watch.page.reload();
  await watch.awaitState('active');
  await watch.awaitFrames(10);
});
