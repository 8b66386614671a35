// A viewer and visitors who notice any gap in the site's service.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { get } from 'node:https';
import { text } from 'node:stream/consumers';
import { createSecureContext } from 'node:tls';
import { WatchPage } from '../../browser/watchpage.mjs';
import { execute, newPage, output, publish, server, siteURL } from './fixture.mjs';

// At this speed the player asks for audio and video segments every second.
const speed = 2;

/** Publishes a public film of 100 s, and returns its ID. It is tiny, so that it is quick to transcode. */
export async function publishLongFilm() {
  const file = '/test/long.mp4';
  const scene = 'testsrc=size=256x144:rate=10[out0];sine=sample_rate=48000[out1]';
  const options = `-v error -f lavfi -i ${scene} -t 100 -preset ultrafast -pix_fmt yuv420p`;
  output(await execute('ffmpeg', ...options.split(' '), server.path(file)));
  return publish(file);
}

/**
 * Plays a public video. The returned function plays past what is buffered, and then leaves the page.
 * @returns {Promise<() => Promise<string[]>>} the stalls, errors and failed requests
 */
export async function startViewer(video) {
  const watch = new WatchPage(await newPage());
  const { page } = watch;
  const element = page.locator('video');
  await watch.open(`${siteURL}/watch/${video}`);
  await watch.awaitFrames(5);

  const bufferedUntil = () => element.evaluate((v) => v.buffered.end(v.buffered.length - 1));
  await page.waitForFunction((v) => v.buffered.end(0) > 30, await element.elementHandle());

  const problems = [];
  await page.exposeFunction('noteProblem', (what) => problems.push(what));
  page.on('requestfailed', (r) => problems.push(`${r.failure().errorText} ${r.url()}`));
  page.on('response', (r) => r.status() >= 400 && problems.push(`${r.status()} ${r.url()}`));
  await element.evaluate((v, rate) => {
    v.playbackRate = rate;
    const note = (e) => window.noteProblem(`${e.type} at ${v.currentTime} s`);
    for (const type of ['pause', 'emptied', 'error']) v.addEventListener(type, note);

    // On a busy machine Chromium also waits for its decoder, while the buffer is full.
    const isBufferEmpty = () => v.buffered.end(v.buffered.length - 1) - v.currentTime < 1;
    v.addEventListener('waiting', (e) => isBufferEmpty() && note(e));

    document.addEventListener('streamgate:state', ({ detail: { state } }) => {
      if (state !== 'active') window.noteProblem(`state ${state}`);
    });
  }, speed);

  return async () => {
    await watch.awaitMediaTime((await bufferedUntil()) + 2);
    const all = [...problems, ...watch.faults];
    await page.goto('about:blank');
    return all;
  };
}

// Otherwise each connection would load the CAs again, which takes longer than the request.
const secureContext = createSecureContext();

async function visit(url) {
  const [response] = await once(get(url, { agent: false, secureContext }), 'response');
  const body = await text(response);
  assert.equal(response.statusCode, 200, body);
}

/**
 * Requests a URL in a tight loop, each time on a new connection. The returned function stops that.
 * @returns {() => Promise<{count: number, longestMs: number, failures: string[]}>}
 */
export function startVisitors(url) {
  const result = { count: 0, longestMs: 0, failures: [] };
  let isStopped = false;

  const run = async () => {
    while (!isStopped) {
      const began = Date.now();
      await visit(url).catch((e) => result.failures.push(e.message));
      result.count++;
      result.longestMs = Math.max(result.longestMs, Date.now() - began);
    }
    return result;
  };
  const running = run();

  return () => {
    isStopped = true;
    return running;
  };
}
