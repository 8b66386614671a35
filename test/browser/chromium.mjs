// Starts Chromium with the flags for a private CA and for HTTP/3.
import { rm, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { spkiHashes } from './demo.mjs';

export const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium';
/** For benchmarks, which measure playback without a press. Tests keep the browser's rules. */
export const autoplayFlag = '--autoplay-policy=no-user-gesture-required';
/** The host of a customer's site (customersite.mjs), and the rule by which a browser finds it. */
export const siteName = 'blog.localhost';
export const siteRule = `MAP ${siteName} 127.0.0.1`;
/** Makes a browser block third-party cookies. */
export const cookieFlag = '--test-third-party-cookie-phaseout';
const viewport = { width: 1280, height: 800 };

/**
 * The flags that make the browser use a protocol. With a CA outside the system's store, Chromium
 * ignores Alt-Svc unless --origin-to-force-quic-on is set. Naming an unused port enables Alt-Svc
 * without forcing QUIC anywhere.
 */
export function protocolFlags(protocol, edges) {
  switch (protocol) {
    case 'h3':
      return ['--enable-quic', `--origin-to-force-quic-on=${edges.map((e) => new URL(e).host).join(',')}`];
    case 'alt-svc':
      return ['--enable-quic', '--origin-to-force-quic-on=localhost:1'];
    case 'h2':
      return ['--disable-quic'];
  }
  throw new Error(`no protocol ${protocol}`);
}

/** The flags that keep a browser on loopback, and make it accept the edges of a demo, or the hashes of other `keys`. */
function demoFlags({ ca, edges, keys = spkiHashes(ca, edges), protocol, rules = [] }) {
  return [
    `--host-resolver-rules=${[...rules, 'MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'].join(', ')}`,
    `--ignore-certificate-errors-spki-list=${keys.join(',')}`,
    ...protocolFlags(protocol, edges),
  ];
}

/**
 * Launch options for a demo. In a network namespace, pass a `home` folder instead: the browser then asks DNS, and
 * verifies certificates with the CAs in that folder's NSS database.
 */
export function launch({ home, flags = [], ...demo }) {
  return {
    executablePath,
    env: home && { ...process.env, HOME: home },
    headless: true,
    ignoreDefaultArgs: ['--disable-popup-blocking'],
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-dev-shm-usage',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--no-first-run',
      ...(home ? [] : demoFlags(demo)),
      ...flags,
    ],
  };
}

/**
 * Opens a new profile. With `sharesBrowser`, as in the demo of a test file, profiles share a browser unless they need
 * other flags. close() deletes the profile. Tests share wallets, so only a profile with `sendsPositions` tells the edge
 * where its viewer has stopped.
 */
export async function openBrowser({ sendsPositions = false, ...options }) {
  const browser = await openAnyProfile(options);
  if (!sendsPositions) await browser.context.addInitScript(dropPositions);
  return browser;
}

/** Runs in each page. A route would turn off the browser's cache. */
function dropPositions() {
  const { fetch } = window;
  window.fetch = (...request) => {
    const isPosition = request[1]?.method === 'PUT' && String(request[0]).includes('/v1/library/positions/');
    return isPosition ? Promise.resolve(new Response(null, { status: 204 })) : fetch(...request);
  };
}

async function openAnyProfile({ sharesBrowser, ca, home, edges, protocol = 'h3', context = {}, rules, flags }) {
  if (sharesBrowser && protocol === 'h3' && !rules && !flags) return openProfile({ ca, edges, protocol }, context);
  const profile = await mkdtemp(join(tmpdir(), 'streamgate-chromium-'));
  const browser = await chromium.launchPersistentContext(profile, {
    viewport,
    ...context,
    ...launch({ ca, home, edges, protocol, rules, flags }),
  });
  return {
    context: browser,
    page: browser.pages()[0] ?? (await browser.newPage()),
    async close() {
      await browser.close();
      await rm(profile, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

// A running browser keeps this process alive, so it ends soon after its last profile, unless the next test needs it.
const linger = 500;
const shared = { browser: undefined, profiles: new Set(), ending: undefined };

async function endSharedBrowser() {
  const { browser } = shared;
  shared.browser = undefined;
  await (await browser).close();
}

async function openProfile(site, options) {
  const profile = {};
  shared.profiles.add(profile);
  clearTimeout(shared.ending);
  shared.browser ??= chromium.launch({
    ...launch({ ...site, rules: [siteRule], flags: [cookieFlag] }),
    executablePath: join(import.meta.dirname, 'chromium.sh'),
  });

  profile.context = await (await shared.browser).newContext({ viewport, ...options });
  profile.page = await profile.context.newPage();
  profile.close = async () => {
    await profile.context.close();
    const wasLast = shared.profiles.delete(profile) && shared.profiles.size === 0;
    if (wasLast) shared.ending = setTimeout(endSharedBrowser, linger);
  };
  return profile;
}
