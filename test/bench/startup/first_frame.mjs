// Loads pages in Chromium for the benchmark, which sends commands as lines of JSON:
// {"do":"login",...} signs in once on the watch page and keeps the cookie;
// {"do":"site"} answers with the origin of a customer's site, {"do":"embed"} signs in on its pages,
// in a player and in a frame;
// {"do":"load","url":...,"protocol":"h3"} loads a page in a new context (empty cache, no
// connection) and answers when the first frame is on screen. In place of "url", "embedded":"player"
// or "frame", with "edge", loads a page of the site.
//
// usage: node first_frame.mjs '{"ca":...,"edges":[...],"video":...,"chain_id":...,"wallet":{"address":...,"key":...}}'
import { createInterface } from 'node:readline';
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';
import { autoplayFlag, launch, siteRule } from '../../browser/chromium.mjs';
import { giveWallet, pageOf, startSite } from '../../browser/customersite.mjs';
import { WatchPage } from '../../browser/watchpage.mjs';

const demo = JSON.parse(process.argv[2]);
const { ca, edges, video } = demo;
const site = await startSite(demo);
const hangBound = 30_000;
const browsers = {};
let cookies = [];
const tokens = {}; // of the logins on the customer's site, by origin

/** The page of the customer's site that shows the video. It starts at once with `auto`. */
const embedding = (edge, how, auto) =>
  pageOf(site, how === 'frame'
    ? `<iframe src="${edge}/embed/${video}${auto ? '?autoplay' : ''}" title="Film" allow="autoplay; fullscreen"></iframe>`
    : `<streamgate-player video="${video}"${auto ? ' autoplay' : ''}></streamgate-player><script type="module" src="${edge}/embed.js"></script>`);

async function browserOf(protocol) {
  browsers[protocol] ??= await chromium.launch(launch({ ca, edges, protocol, rules: [siteRule], flags: [autoplayFlag] }));
  return browsers[protocol];
}

/** Runs in the page before its own scripts: resolves after the load event and the first frame. */
function observe() {
  const loaded = new Promise((done) => addEventListener('load', () => setTimeout(done))); // loadEventEnd is set after the event
  const shown = new Promise((done) => {
    document.addEventListener('DOMContentLoaded', () => {
      const video = document.querySelector('video') ?? document.querySelector('streamgate-player')?.shadowRoot.querySelector('video');
      video?.requestVideoFrameCallback((now, frame) => done({ at: Math.max(now, frame.expectedDisplayTime), height: frame.height }));
    });
  });
  window.startup = Promise.all([loaded, shown]).then(([, frame]) => {
    const [nav] = performance.getEntriesByType('navigation');
    const path = (r) => new URL(r.name).pathname.replace(/^\/play\/[^/]{40,}/, '/play');
    const script = performance.getEntriesByType('resource').find((r) => r.name.endsWith('/embed.js'));
    return {
      origin_ms: performance.timeOrigin,
      frame_ms: frame.at,
      height: frame.height,
      load_ms: nav.loadEventEnd,
      protocol: (script ?? nav).nextHopProtocol,
      requests: performance.getEntriesByType('resource').map((r) => ({
        path: path(r),
        protocol: r.nextHopProtocol,
        begun_ms: r.startTime,
        sent_ms: r.requestStart,
        answered_ms: r.responseStart,
        done_ms: r.responseEnd,
        bytes: r.encodedBodySize,
        server: r.serverTiming.map((t) => ({ name: t.name, desc: t.description, ms: t.duration })),
      })),
    };
  });
}

const within = (promise, what) => {
  let timer;
  const late = new Promise((_, fail) => (timer = setTimeout(() => fail(new Error(`${what}: not within ${hangBound} ms`)), hangBound)));
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
};

async function load(page, url) {
  await page.goto(url, { waitUntil: 'commit' });
  return within(shown(page), url);
}

/** The times of the first frame, in ms after the navigation of the page, also for a video in a frame. */
async function shown(page) {
  const begun = await page.evaluate(() => performance.timeOrigin);
  const where = page.url().startsWith(site.url) ? await player(page) : page;
  const { origin_ms, ...times } = await where.evaluate(() => window.startup);
  const late = origin_ms - begun;
  const from = (r, keys) => Object.fromEntries(keys.map((k) => [k, r[k] + late]));
  return { ...times, ...from(times, ['frame_ms', 'load_ms']), requests: times.requests.map((r) => ({ ...r, ...from(r, ['begun_ms', 'sent_ms', 'answered_ms', 'done_ms']) })) };
}

/** The page or frame of a customer's site that has the player. */
async function player(page) {
  const found = await page.waitForSelector('iframe, streamgate-player', { state: 'attached' });
  const frame = await found.contentFrame();
  await frame?.waitForURL(/\/embed\//, { waitUntil: 'commit' });
  return frame ?? page;
}

/**
 * Runs in each page: the tab has kept the login. Contexts of Playwright are like private windows, which give frames no storage,
 * so this takes its place.
 */
function keepLogin(all) {
  const token = all[location.origin];
  if (token) Object.defineProperty(window, 'sessionStorage', { value: { getItem: () => token, setItem() {}, removeItem() {} } });
}

/** Signs in on a page of the customer's site. */
async function signInThere(how) {
  const context = await (await browserOf('h3')).newContext();
  await context.route('**/demo/config.json', (r) => r.fulfill({ status: 404, json: {} })); // the wallet is the mock
  await giveWallet(context, demo, demo.wallet);
  const page = await context.newPage();
  await page.goto(embedding(edges[0], how, false));
  const where = await player(page);
  await where.locator('[data-action="play"]').click();
  if (how === 'frame') {
    const [popup] = await Promise.all([context.waitForEvent('page'), where.locator('[data-action="window"]').click()]);
    await popup.locator('[data-action="wallet:wallet"]').click();
  } else await where.locator('[data-action="wallet:wallet"]').click();
  await where.waitForFunction(() => document.querySelector('streamgate-player').currentTime > 0);
  const token = await where.evaluate(() => document.querySelector('streamgate-player').viewing.api.headers().Authorization.slice('Bearer '.length));
  await context.close();
  return token;
}

const verbs = {
  async login({ url, wallet }) {
    const context = await (await browserOf('h3')).newContext();
    const watch = new WatchPage(await context.newPage());
    await watch.open(url);
    await watch.signInAs(wallet);
    await watch.awaitState('active');
    cookies = await context.cookies();
    await context.close();
    return { token: cookies[0].value };
  },
  site: () => ({ url: site.url }),
  async embed() {
    tokens[site.url] = await signInThere('player');
    const token = await signInThere('frame');
    for (const edge of edges) tokens[edge] = token;
    return {};
  },
  async load({ edge, embedded, url = embedding(edge, embedded, true), protocol, again, tab }) {
    const context = await (await browserOf(protocol)).newContext({ viewport: { width: 1280, height: 800 } });
    try {
      await context.addCookies(cookies);
      await context.addInitScript(observe);
      if (embedded) await context.addInitScript(keepLogin, tokens);
      const page = await context.newPage();
      const first = await load(page, url);
      // Leaving the page closes its session and aborts its requests.
      await page.goto('about:blank');
      if (!again) return first;
      const last = tab ? await context.newPage() : page;
      if (tab) await page.close(); // also ends its renderer process
      const second = await load(last, url);
      await last.goto('about:blank');
      return { ...first, again: second };
    } finally {
      await context.close();
    }
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const { do: verb, ...rest } = JSON.parse(line);
  let answer;
  try {
    answer = await verbs[verb](rest);
  } catch (e) {
    answer = { error: String(e.message ?? e).split('\n')[0] };
  }
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
await Promise.all(Object.values(browsers).map((b) => b.close()));
site.stop();
