// Starts Chromium with the flags for a private CA and for HTTP/3.
import { rm, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { spkiHashes } from './demo.mjs';

export const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium';
/** For benchmarks, which measure playback without a press. Tests keep the browser's rules. */
export const autoplayFlag = '--autoplay-policy=no-user-gesture-required';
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

/** Launch options: trust the edges of a demo and use a protocol. */
export function launch({ ca, edges, protocol, rules = [], flags = [] }) {
  return {
    executablePath: join(import.meta.dirname, 'chromium.sh'),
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
      `--host-resolver-rules=${[...rules, 'MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'].join(', ')}`,
      `--ignore-certificate-errors-spki-list=${spkiHashes(ca, edges).join(',')}`,
      ...protocolFlags(protocol, edges),
      ...flags,
    ],
  };
}

/** Starts a browser in which tests open a profile each, with openBrowser({ endpoint }). */
export async function startBrowser({ ca, edges, rules, flags }) {
  // By default, Playwright ends this process after SIGINT, before the demos have stopped.
  const server = await chromium.launchServer({ ...launch({ ca, edges, protocol: 'h3', rules, flags }), handleSIGINT: false });
  return { endpoint: server.wsEndpoint(), stop: () => server.close() };
}

/**
 * Opens a new profile, in the running browser at `endpoint` or, if it needs other flags, in a browser
 * of its own. close() deletes the profile.
 */
export async function openBrowser({ endpoint, ca, edges, protocol = 'h3', context = {}, rules, flags }) {
  if (endpoint && protocol === 'h3' && !rules && !flags) return openProfile(endpoint, context);
  const profile = await mkdtemp(join(tmpdir(), 'streamgate-chromium-'));
  const browser = await chromium.launchPersistentContext(profile, {
    viewport,
    ...context,
    ...launch({ ca, edges, protocol, rules, flags }),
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

async function openProfile(endpoint, options) {
  const browser = await chromium.connect(endpoint);
  const context = await browser.newContext({ viewport, ...options });
  return {
    context,
    page: await context.newPage(),
    async close() {
      await context.close();
      await browser.close(); // ends the connection
    },
  };
}
