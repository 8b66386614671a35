// The browser's own HLS player, as on an iPhone before iOS 17.1. Chromium has one that plays our playlists. In the
// other two, the element fails. WEBKIT_GST_ENABLE_HLS_SUPPORT stays off: after failing, that player can deadlock the page.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { runningDemo } from '../demo.mjs';
import { startEncoder } from '../encoder.mjs';
import { engine, openBrowser } from './launch.mjs';
import { awaitState, element, newShow, plays, pressInBar, removeMediaSource, sendPass, watch } from './viewer.mjs';

const demo = runningDemo();
const film = `${demo.edges[0]}/watch/${demo.longFilm}`;
const inChromium = { skip: engine !== 'chromium' };
beforeEach(() => sendPass(demo, 'alice'));

test('a player that fails is tried again, and then the viewer is told', { skip: engine === 'chromium' }, async (t) => {
  const browser = await openBrowser(t, demo);
  await browser.goto(film);
  await browser.find('[data-action="wallet:alice"]');
  await browser.run(({ video }) => {
    window.mediaSource = MediaSource;
    window.starts = 0;
    video.addEventListener('loadstart', () => window.starts++);
  });
  await browser.run(removeMediaSource);
  await browser.press('wallet:alice');
  await browser.find('#overlay-text', 'The video cannot be played');
  assert.equal(await browser.run(() => window.starts), 4);
  await browser.screenshot('native-failure');
  await browser.run(() => (window.MediaSource = window.mediaSource));
  await browser.press('retry');
  await plays(browser);
});

test('a film plays, lists the captions of the element, and resumes after a cut-off', inChromium, async (t) => {
  const browser = await openBrowser(t, demo);
  await watch(browser, film, removeMediaSource);
  assert.match((await plays(browser)).currentSrc, /master\.m3u8$/);
  await browser.find('#bar');
  // Safari adds the playlist's captions like this. Chromium's player ignores them.
  await browser.run(({ video }) => {
    video.addTextTrack('metadata', 'ID3');
    video.addTextTrack('subtitles', 'Español', 'es');
    video.addTextTrack('subtitles', 'English', 'en');
  });
  await pressInBar(browser, 'captions');
  const showing = ({ video }) => [...video.textTracks].filter((track) => track.mode === 'showing').map((track) => track.label);
  assert.deepEqual(await browser.run(showing), ['English']);

  await browser.run(({ video }) => (video.playbackRate = 2));
  await browser.until('a speed at which keys are due', ({ video }) => video.playbackRate === 1.25);
  await browser.until('5 s of the film', ({ video }) => video.currentTime > 5);
  await sendPass(demo, 'bob');
  await awaitState(browser, 'revoked');
  assert.equal((await element(browser)).readyState, 0);
  await sendPass(demo, 'alice');
  await plays(browser);
  assert.ok((await browser.run(({ video }) => video.played.start(video.played.length - 1))) > 5);
  assert.deepEqual(await browser.run(showing), ['English']);
});

test('a show has its Live button, and tells of an interruption', inChromium, async (t) => {
  const show = newShow(t, demo, '{"public":true}');
  const browser = await openBrowser(t, demo);
  await browser.goto(show.page);
  await browser.find('#notice');
  await browser.run(removeMediaSource);
  const stop = startEncoder(t, show.rtmp);
  assert.match((await plays(browser)).currentSrc, /master\.m3u8$/);
  await browser.find('#live.on');
  await browser.screenshot('native-show');
  await stop();
  await browser.find('#interrupted', 'The show is paused.');
  startEncoder(t, show.rtmp);
  await browser.find('#live.on');
  await plays(browser);
});
