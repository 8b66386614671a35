// A film on the watch page.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { beforeEach, test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { runningDemo } from '../demo.mjs';
import { command } from '../edges.mjs';
import { engine, openBrowser } from './launch.mjs';
import { awaitState, element, plays, pressInBar, sendPass, watch } from './viewer.mjs';
import { eventually } from './webdriver.mjs';

const demo = runningDemo();
const film = `${demo.edges[0]}/watch/${demo.longFilm}`;
beforeEach(() => sendPass(demo, 'alice'));

test('a viewer signs in, watches, is cut off, and goes on where the pass left', async (t) => {
  const browser = await openBrowser(t, demo);
  await browser.goto(demo.play);
  await browser.find('[data-action="wallet:alice"]');
  await browser.screenshot('signed-out');
  await watch(browser, film);
  assert.equal((await plays(browser)).muted, false);
  await browser.until('5 s of the film', ({ video }) => video.currentTime > 5);

  await sendPass(demo, 'bob');
  await browser.find('#overlay-title', 'Your pass has moved on');
  const gone = await element(browser);
  assert.deepEqual([gone.readyState, gone.videoHeight], [0, 0]);
  await browser.screenshot('revoked');

  await sendPass(demo, 'alice');
  assert.equal((await plays(browser)).muted, false);
  const from = await browser.run(({ video }) => video.buffered.start(0));
  assert.ok(from > 1, `playback went on at ${from} s`);
});

test('a film that may not start with sound waits for a press', async (t) => {
  const browser = await openBrowser(t, demo);
  await watch(browser, film);
  await plays(browser);
  await browser.goto('about:blank');
  await browser.goto(film);
  await browser.find('#big-play');
  await browser.screenshot('waits');
  await browser.press('big-play');
  assert.equal((await plays(browser)).muted, false);
});

// An early seek hangs WebKitGTK only some of the time, so this restarts playback ten times.
test('a film goes on at a position in its first segment', async (t) => {
  const browser = await openBrowser(t, demo);
  await watch(browser, film);
  await plays(browser);
  await pressInBar(browser, 'play-pause');
  await browser.run(({ video }) => (video.currentTime = 1));
  const showsPosition = ({ video }) => !video.seeking && video.readyState >= video.HAVE_CURRENT_DATA && Math.abs(video.currentTime - 1) < 0.2;
  await browser.until('the frame at 1 s', showsPosition);
  for (let start = 1; start <= 10; start++) {
    await sendPass(demo, 'bob');
    await awaitState(browser, 'revoked');
    await sendPass(demo, 'alice');
    await browser.until(`the frame at 1 s after start ${start}`, showsPosition);
  }
  await browser.press('big-play');
  await plays(browser);
});

const screenshotLag = 1_000; // ms

/** The rows of pixels in which two screenshots differ, within the video. */
function differingRows(files, { left, width, top, height }) {
  const crop = `format=gray,crop=${width}:${height}:${left}:${top}`;
  const pixels = (file) => execFileSync('ffmpeg', ['-v', 'error', '-i', file, '-vf', crop, '-f', 'rawvideo', '-']);
  const [a, b] = files.map(pixels);
  const differs = (row) => a.subarray(row * width, (row + 1) * width).some((p, x) => Math.abs(p - b[row * width + x]) > 40);
  return [...Array(height).keys()].filter(differs).map((row) => top + row);
}

test('captions stand above the control bar', async (t) => {
  const browser = await openBrowser(t, demo);
  await watch(browser, film);
  await plays(browser);
  await pressInBar(browser, 'play-pause');
  await browser.find('#big-play');
  const middle = await browser.run(({ video, find }) => {
    const { left, width, top, height } = video.getBoundingClientRect();
    const area = { left: left + width / 3, width: width / 3, top, height, bar: find('#seek').getBoundingClientRect().top };
    return Object.fromEntries(Object.entries(area).map(([name, value]) => [name, Math.floor(value)]));
  });
  // WebKit's screenshots lag behind the page.
  const without = await eventually('a still picture', async () => {
    const first = await browser.screenshot('no-captions');
    await delay(screenshotLag);
    return differingRows([first, await browser.screenshot('captions')], middle).length === 0 && first;
  });
  await pressInBar(browser, 'captions');
  await eventually('captions above the bar', async () => {
    const rows = differingRows([without, await browser.screenshot('captions')], middle);
    assert.ok(rows.length > 20 && rows.at(-1) <= middle.bar + 2, `captions in rows ${rows[0]} to ${rows.at(-1)}, the bar at ${middle.bar}`);
    return true;
  });
  await browser.resize(390, 844);
  await browser.screenshot('captions-phone');
});

// On a busy machine, WebKitGTK sometimes drops the request. The session's seat is then freed after a minute.
test('a tab that goes to another site closes its session', { skip: engine === 'webkit' }, async (t) => {
  const browser = await openBrowser(t, demo);
  await watch(browser, film);
  for (let visit = 0; visit < 5; visit++) {
    await awaitState(browser, 'active');
    const events = await browser.run(() => document.querySelector('streamgate-player').viewing.session.events);
    const [, session] = /sessions\/([^/]+)/.exec(events);
    const isOpen = () => command(demo, ['session', 'list', demo.longFilm, '--json']).includes(session);
    await eventually('the session to be listed', isOpen);
    await browser.goto(`http://127.0.0.1:${new URL(demo.admin['edge-1']).port}/readyz`);
    await eventually('the session to close', () => !isOpen());
    await browser.goto(film);
  }
});
