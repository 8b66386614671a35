// A viewer's browser for the benchmark, which sends commands as lines of JSON (device.go).
//
// usage: node device.mjs '{"ca":...,"edges":[...],"login":...}'
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { autoplayFlag, launch } from '../../browser/chromium.mjs';
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';

const { ca, edges, login } = JSON.parse(process.argv[2]);
const rules = edges.map((edge) => `EXCLUDE ${new URL(edge).hostname}`);
const flags = ['--no-proxy-server', autoplayFlag];
const browser = await chromium.launch(launch({ ca, edges, rules, protocol: 'h3', flags }));
let page;

/** Runs in the page before its scripts. Notes the first frame, and then ten times a second what plays. */
function observe() {
  const nothing = () => ({ stalled: 0, stalls: 0, buffer: 0, seconds: {}, height: 0, beginnings: [] });
  let seen = nothing();
  let video;
  let last;

  function sample() {
    const seconds = (performance.now() - last) / 1000;
    last = performance.now();
    seen.beginnings.push(Date.now() - 1000 * video.currentTime);
    if (video.paused || video.readyState < video.HAVE_FUTURE_DATA) {
      seen.stalled += seconds;
      return;
    }

    seen.height = video.videoHeight;
    seen.seconds[seen.height] = (seen.seconds[seen.height] ?? 0) + seconds;
    seen.buffer = Math.max(seen.buffer, video.buffered.end(video.buffered.length - 1) - video.currentTime);
  }

  function startSampling() {
    last = performance.now();
    setInterval(sample, 100);
    video.addEventListener('waiting', () => seen.stalls++);
  }

  const frameAt = (position, since) =>
    new Promise((resolve, reject) => {
      const check = (_, { mediaTime, presentationTime, height }) => {
        if (mediaTime > position - 1) resolve({ ms: presentationTime - since, height });
        else video.requestVideoFrameCallback(check);
      };
      video.requestVideoFrameCallback(check);
      setTimeout(() => reject(new Error('no picture within two minutes')), 120_000);
    });

  // Both pages have their element when they attach a MediaSource.
  const { createObjectURL } = URL;
  URL.createObjectURL = (source) => {
    if (!video) {
      video = (document.querySelector('streamgate-player')?.shadowRoot ?? document).querySelector('video');
      video.addEventListener('playing', startSampling, { once: true });
      window.firstFrame = frameAt(0, 0);
    }
    return createObjectURL(source);
  };

  window.skip = (seconds) => {
    video.currentTime += seconds;
    return frameAt(video.currentTime, performance.now());
  };

  window.takeSeen = () => {
    const taken = seen;
    seen = nothing();
    return taken;
  };
}

const verbs = {
  async open({ url }) {
    // The window is small because the processor draws it.
    page = await browser.newPage({ viewport: { width: 640, height: 400 }, screen: { width: 1920, height: 1080 } });
    await page.context().addCookies(edges.map((edge) => ({ name: 'streamgate', value: login, url: edge })));
    await page.addInitScript(observe);
    const requested = [];
    page.on('request', (request) => requested.push(...(request.url().match(/\d+p\/0\.m4s/) ?? [])));
    await sleep(1_500); // a new profile keeps the processors busy for a moment

    await page.goto(url, { waitUntil: 'commit', timeout: 120_000 });
    await page.waitForFunction(() => !!window.firstFrame, undefined, { polling: 500, timeout: 120_000 });
    const first = await page.evaluate(() => window.firstFrame);
    const protocol = await page.evaluate(() => performance.getEntriesByType('navigation')[0].nextHopProtocol);
    return { ...first, protocol, unplayed: requested.filter((name) => !name.startsWith(`${first.height}p/`)) };
  },

  skip: ({ seconds }) => page.evaluate((by) => window.skip(by), seconds),

  async watch({ ms }) {
    await sleep(ms);
    return page.evaluate(() => window.takeSeen());
  },

  async leave() {
    await page.close();
    return {};
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const { do: verb, ...rest } = JSON.parse(line);
  const answer = await verbs[verb](rest).catch((e) => ({ error: e.message.split('\n')[0] }));
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
await browser.close();
