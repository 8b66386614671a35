// A show, from its waiting room to its end.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { runningDemo } from '../demo.mjs';
import { command } from '../edges.mjs';
import { startEncoder } from '../encoder.mjs';
import { engine, openBrowser } from './launch.mjs';
import { awaitState, element, newShow, plays, pressExpires, pressInBar, sendPass, watch } from './viewer.mjs';

const demo = runningDemo();
beforeEach(() => sendPass(demo, 'alice'));

const admitted = (browser) => browser.find('#notice', 'You are signed in, and may watch.');

test('a viewer who signs in while waiting gets the show with sound, until the pass leaves or the show ends', async (t) => {
  const show = newShow(t, demo);
  const browser = await openBrowser(t, demo);
  await browser.goto(show.page);
  await browser.press('sign-in-early');
  await browser.press('wallet:alice');
  await admitted(browser);
  await browser.screenshot('waiting-room');
  await browser.run(({ video }) => {
    window.speeds = [];
    video.addEventListener('ratechange', () => window.speeds.push(video.playbackRate));
  });
  await delay(pressExpires);

  startEncoder(t, show.rtmp);
  assert.equal((await plays(browser)).muted, false);
  await browser.find('#live.on');
  assert.equal(await browser.sees('#unmute'), false);

  // A viewer falls behind, as after a stall.
  await browser.until('5 s of the show', ({ video }) => video.currentTime - video.played.start(0) > 5);
  await browser.run(({ video }) => (video.currentTime -= 1));
  await plays(browser);
  const spedUp = await browser.run(() => window.speeds.some((speed) => speed !== 1));
  assert.equal(spedUp, engine !== 'webkit');

  await sendPass(demo, 'bob');
  await awaitState(browser, 'revoked');
  assert.equal((await element(browser)).readyState, 0);
  await sendPass(demo, 'alice');
  assert.equal((await plays(browser)).muted, false);
  command(demo, ['live', 'end', show.id]);
  await browser.find('#interrupted', 'The show has ended.');
});

test('a viewer who pressed nothing gets the show muted, with a button for the sound', async (t) => {
  const show = newShow(t, demo);
  const browser = await openBrowser(t, demo);
  await watch(browser, demo.play);
  await awaitState(browser, 'active');
  await browser.goto('about:blank');
  await browser.goto(show.page);
  await admitted(browser);

  startEncoder(t, show.rtmp);
  assert.equal((await plays(browser)).muted, true);
  await browser.find('#live.on');
  await browser.find('#unmute', 'Sound on');
  await browser.screenshot('show-muted');
  await browser.resize(390, 844);
  await browser.screenshot('show-muted-phone');
  const stored = await browser.run(() => JSON.parse(localStorage.getItem('streamgate:settings') ?? '{}'));
  assert.ok(!stored.muted, 'the next video would be muted too');

  await browser.press('unmute');
  assert.equal((await plays(browser)).muted, false);
  assert.equal(await browser.sees('#unmute'), false);
  await pressInBar(browser, 'play-pause');
  await browser.find('#live:not(.on)', 'Back to live');
});

test('a device that refuses even a muted start shows Play, and no red Live', async (t) => {
  const show = newShow(t, demo, '{"public":true}');
  const browser = await openBrowser(t, demo);
  await browser.goto(show.page);
  await browser.find('#notice');
  // The rule of an iPhone in Low Power Mode.
  await browser.run(({ video }) => {
    video.play = () => Promise.reject(new DOMException('refused', 'NotAllowedError'));
    document.addEventListener('click', () => delete video.play, { capture: true });
  });
  startEncoder(t, show.rtmp);
  await browser.find('#big-play');
  await browser.find('#live:not(.on)');
  await browser.press('big-play');
  assert.equal((await plays(browser)).muted, false);
  await browser.find('#live.on');
});

test('a show that begins with only sound gets its picture, and plays on while that pauses', async (t) => {
  const show = newShow(t, demo);
  const browser = await openBrowser(t, demo);
  await browser.goto(show.page);
  await browser.press('sign-in-early');
  await browser.press('wallet:alice');
  await admitted(browser);
  const stop = startEncoder(t, show.rtmp, '320x180', '-vn');
  await plays(browser);
  // Without an audio device, Firefox's currentTime keeps advancing briefly after the element has failed.
  await browser.until('5 s of sound', ({ video }) => !video.error && video.currentTime - video.played.start(0) > 5);
  await stop();

  // Every 12 s, the picture pauses for 6 s, and the origin fills that with frames of its own.
  const pauses = ['-vf', "select='lt(mod(t,12),6)'", '-fps_mode', 'passthrough', '-max_interleave_delta', '100000'];
  startEncoder(t, show.rtmp, '320x180', ...pauses);
  const from = await browser.until('the picture', ({ video }) => video.videoWidth === 320 && video.currentTime);
  await browser.run(({ video }) => video.addEventListener('error', () => (window.failure = video.error.message)));
  await browser.until('a pause and its end', ({ video }, end) => video.currentTime > end, from + 14);
  assert.equal((await plays(browser)).muted, false);
  assert.equal(await browser.run(() => window.failure ?? 'none'), 'none');
});
