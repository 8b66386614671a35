// Reads the clock in a show's picture for the benchmark, which sends commands as lines of JSON.
// {"do":"open","name":...,"url":...,"skip":ms} is answered at the page's first picture, and
// {"do":"close","name":...} with what it has shown from `skip` ms after that.
//
// usage: node screen.mjs '{"ca":...,"edges":[...],"login":...}'
import { createInterface } from 'node:readline';
import { autoplayFlag, launch } from '../../browser/chromium.mjs';
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';

const { ca, edges, login } = JSON.parse(process.argv[2]);
const rules = edges.map((edge) => `EXCLUDE ${new URL(edge).hostname}`);
const browser = await chromium.launch(launch({ ca, edges, rules, protocol: 'h3', flags: ['--no-proxy-server', autoplayFlag] }));
const pages = new Map();

/** Runs in the page, and reads about four pictures a second. */
function readClock(video, skip) {
  const bits = 32;
  const bar = new OffscreenCanvas(bits, 1).getContext('2d', { willReadFrequently: true });
  bar.imageSmoothingEnabled = false;
  const seen = { delays: [], stalls: 0, small: 0, buffer: 0 };
  window.seen = seen;
  const next = () => video.requestVideoFrameCallback(read);
  function read(_, frame) {
    const shown = Date.now() + frame.expectedDisplayTime - performance.now();
    bar.drawImage(video, 0, 8, frame.width, 1, 0, 0, bits, 1);
    const { data } = bar.getImageData(0, 0, bits, 1);
    let taken = 0;
    for (let bit = 0; bit < bits; bit++) taken += data[4 * bit] > 127 ? 2 ** bit : 0;
    seen.delays.push((shown - taken) % 2 ** bits);
    if (frame.height < 720) seen.small++;
    seen.buffer = Math.max(seen.buffer, video.currentTime - video.buffered.start(0));
    setTimeout(next, 230);
  }
  setTimeout(() => {
    video.addEventListener('waiting', () => seen.stalls++);
    next();
  }, skip);
}

const verbs = {
  async open({ name, url, skip }) {
    const page = await browser.newPage({ viewport: { width: 854, height: 480 } });
    pages.set(name, page);
    await page.context().addCookies(edges.map((edge) => ({ name: 'streamgate', value: login, url: edge })));
    await page.goto(url);
    const video = await page.locator('video').elementHandle();
    await page.waitForFunction((v) => v.played.length > 0, video);
    await video.evaluate(readClock, skip);
    return {};
  },
  async close({ name }) {
    const page = pages.get(name);
    const seen = await page.evaluate(() => window.seen);
    await page.close();
    return seen;
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const { do: verb, ...rest } = JSON.parse(line);
  const answer = await verbs[verb](rest).catch((e) => ({ error: `${rest.name}: ${e.message.split('\n')[0]}` }));
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
await browser.close();
