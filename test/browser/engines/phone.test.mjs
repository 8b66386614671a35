// What happens to a player on a phone. Taps, AirPlay and an iPhone's full screen are simulated.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { runningDemo } from '../demo.mjs';
import { engine, openBrowser } from './launch.mjs';
import { awaitState, element, plays, pressInBar, sendPass, watch } from './viewer.mjs';

const demo = runningDemo();
const film = `${demo.edges[0]}/watch/${demo.longFilm}`;
beforeEach(() => sendPass(demo, 'alice'));

/** Longer than the player goes on without a word from the edge. */
const night = 17_000; // ms

async function watching(t, options, prepare) {
  const browser = await openBrowser(t, demo, options);
  await watch(browser, film, prepare);
  await browser.until('3 s of the film', ({ video }) => video.currentTime > 3);
  await browser.find('#bar');
  return browser;
}

const awaitPictureAt = (browser, time) =>
  browser.until(`the picture at ${time} s`, ({ video }, at) => video.readyState >= 2 && Math.abs(video.currentTime - at) < 0.5, time);

/** Sets lists of the settings by the texts of their options, and returns what all lists show. */
async function settings(browser, choices = {}) {
  await pressInBar(browser, 'settings');
  await browser.find('#menu #speed');
  const shown = await browser.run(({ root }, wanted) => {
    const lists = [...root.querySelectorAll('#menu select')];
    for (const list of lists.filter(({ id }) => wanted[id])) {
      list.value = [...list.options].find((option) => option.text === wanted[list.id]).value;
      list.dispatchEvent(new Event('change'));
    }
    return Object.fromEntries(lists.map((list) => [list.id, list.selectedOptions[0].text]));
  }, choices);
  await pressInBar(browser, 'settings');
  return shown;
}

test('after sleep, a paused video is still paused, with all that its viewer chose', async (t) => {
  const browser = await watching(t, { mobile: true });
  await pressInBar(browser, 'play-pause');
  const choices = { speed: '1.5×', quality: '360p', captions: 'English' };
  await settings(browser, choices);
  const { currentTime } = await element(browser);

  browser.freeze();
  browser.network.lose();
  await delay(night);
  browser.thaw();
  await awaitState(browser, 'lost'); // the page wakes before the network
  browser.network.restore();
  await awaitState(browser, 'active');
  await awaitPictureAt(browser, currentTime);
  assert.equal((await element(browser)).paused, true);
  assert.deepEqual(await settings(browser), choices);
  await browser.press('big-play');
  const playing = await plays(browser);
  assert.deepEqual([playing.playbackRate, playing.videoHeight], [1.5, 360]);
});

test('after a lost network, a playing video goes on with its sound', async (t) => {
  const browser = await watching(t, { mobile: true });
  browser.network.lose();
  await browser.find('#overlay-title', 'Connection lost');
  browser.network.restore();
  assert.equal((await plays(browser)).muted, false);
  assert.ok((await browser.run(({ video }) => video.buffered.start(0))) > 1, 'it started again');
});

test('a tap shows the controls, and a cut-off leaves the full screen of an iPhone', async (t) => {
  const browser = await watching(t);
  const afterTap = await browser.run(({ video, root }) => {
    const frame = root.querySelector('#frame');
    frame.dataset.quiet = '';
    video.dispatchEvent(new PointerEvent('pointerdown', { pointerType: 'touch', bubbles: true }));
    video.dispatchEvent(new PointerEvent('click', { pointerType: 'mouse', bubbles: true })); // as iOS sends it
    return { paused: video.paused, controls: frame.dataset.quiet === undefined };
  });
  assert.deepEqual(afterTap, { paused: false, controls: true });

  await browser.run(({ video }) => {
    Object.defineProperty(video, 'webkitDisplayingFullscreen', { value: true });
    video.webkitExitFullscreen = () => (window.leftFullScreen = true);
  });
  await sendPass(demo, 'bob');
  await awaitState(browser, 'revoked');
  assert.equal(await browser.run(() => window.leftFullScreen), true);
});

const recover = () => document.querySelector('streamgate-player').viewing.player.hls.recoverMediaError();
const sources = ({ video }) => [...video.querySelectorAll('source')].map((source) => source.type);

test('after a recovery of hls.js, the video plays or stays paused, and can still use AirPlay', async (t) => {
  const browser = await watching(t);
  const before = await browser.run(sources);
  assert.equal(before.includes('application/vnd.apple.mpegurl'), engine === 'webkit');
  await browser.run(recover);
  assert.ok((await plays(browser)).currentTime > 3);
  assert.deepEqual(await browser.run(sources), before);

  await pressInBar(browser, 'play-pause');
  const { currentTime } = await element(browser);
  await browser.run(recover);
  await awaitPictureAt(browser, currentTime);
  assert.equal((await element(browser)).paused, true);
});

function reportTarget({ video }, wireless) {
  Object.defineProperty(video, 'webkitCurrentPlaybackTargetIsWireless', { value: wireless, configurable: true });
  video.dispatchEvent(new Event('webkitcurrentplaybacktargetiswirelesschanged'));
}

// Chromium's own HLS player stands in for the Apple TV. The other two have none that plays our playlists.
test('AirPlay takes over, obeys a cut-off, and hands back', { skip: engine !== 'chromium' }, async (t) => {
  const browser = await watching(t, {}, () => (window.ManagedMediaSource = MediaSource));
  for (const wireless of [true, false, true]) await browser.run(reportTarget, wireless); // as Safari connects
  await browser.run(({ video }) => {
    video.querySelector('source').remove();
    video.load();
  });
  const remote = await plays(browser);
  assert.match(remote.currentSrc, /master\.m3u8$/);
  assert.ok((await browser.run(({ video }) => video.played.end(video.played.length - 1))) > 4);

  await sendPass(demo, 'bob');
  await awaitState(browser, 'revoked');
  assert.deepEqual([(await element(browser)).readyState, await browser.run(sources)], [0, []]);
  await sendPass(demo, 'alice');
  const { currentTime, currentSrc } = await plays(browser);
  assert.match(currentSrc, /master\.m3u8$/);

  await browser.run(reportTarget, false);
  await browser.until('hls.js', ({ video }) => video.currentSrc.startsWith('blob:'));
  await plays(browser);
  const from = await browser.run(({ video }) => video.played.start(0));
  assert.ok(from >= currentTime && currentTime > remote.currentTime, `it left at ${currentTime} s and returned at ${from} s`);
  assert.equal((await settings(browser)).quality, 'Automatic');
});
