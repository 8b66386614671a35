// Starts Firefox, WebKit or Chromium behind its WebDriver, with a new profile. Drivers relax the rules for autoplay and
// pop-ups, so those are set back here.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';
import { cookieFlag, executablePath, launch, siteRule } from '../chromium.mjs';
import { reservePorts } from '../demo.mjs';
import { Network } from './network.mjs';
import { Browser } from './webdriver.mjs';

/** The browser under test. */
export const engine = process.env.ENGINE;

const firefoxPrefs = {
  'media.autoplay.default': 1,
  'dom.disable_open_during_load': true,
  'network.cookie.cookieBehavior': 5,
  'network.http.http3.disable_when_third_party_roots_found': false,
  'network.proxy.allow_hijacking_localhost': true,
  'network.proxy.socks5_remote_dns': true,
  'security.webauth.webauthn_enable_softtoken': true,
  'security.webauth.webauthn_enable_usbtoken': false,
  // Nothing but the pages under test is requested.
  'app.normandy.enabled': false,
  'browser.safebrowsing.malware.enabled': false,
  'browser.safebrowsing.phishing.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.trr.mode': 5,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/** Each starts its driver with `run`, and returns the capabilities to ask for. */
const engines = {
  async firefox({ demo, home, port, run, proxy }) {
    const profile = join(home, 'profile');
    await mkdir(profile);
    execFileSync('certutil', ['-N', '--empty-password', '-d', `sql:${profile}`]);
    for (const [i, input] of readFileSync(demo.ca, 'utf8').split(/(?=-----BEGIN)/).entries())
      execFileSync('certutil', ['-A', '-a', '-n', `ca-${i}`, '-t', 'C,,', '-d', `sql:${profile}`], { input });
    const ports = ['--port', port, '--marionette-port', port + 1, '--websocket-port', port + 2];
    run(process.env.GECKODRIVER, ports, { MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' });
    const options = { binary: '/usr/bin/firefox-esr', args: ['-headless', '-profile', profile], prefs: firefoxPrefs };
    return { proxy, 'moz:firefoxOptions': options };
  },

  async webkit({ port, run, proxy }) {
    const screen = run('Xvfb', ['-displayfd', 1, '-screen', 0, '1400x1000x24', '-nolisten', 'tcp'], {}, 'pipe');
    const [number] = await once(screen.stdout, 'data');
    const env = { DISPLAY: `:${String(number).trim()}`, LIBGL_ALWAYS_SOFTWARE: '1' };
    run('WebKitWebDriver', [`--port=${port}`], env);
    const binary = readdirSync('/usr/lib').map((d) => `/usr/lib/${d}/webkit2gtk-4.1/MiniBrowser`).find(existsSync);
    const rules = ['--autoplay-policy=allow-without-sound', '--enable-itp', '--cookies-policy=no-third-party'];
    // Its driver ignores a SOCKS proxy among the capabilities.
    const network = proxy ? [`--proxy=socks5://${proxy.socksProxy}`, ...proxy.noProxy.map((host) => `--ignore-host=${host}`)] : [];
    const args = ['--automation', ...rules, ...network];
    return { acceptInsecureCerts: true, 'webkitgtk:browserOptions': { binary, args } };
  },

  async chromium({ demo, home, port, run, proxy }) {
    run('chromedriver', [`--port=${port}`], demo.home && { HOME: demo.home });
    const { args } = launch({ ...demo, protocol: 'h2', rules: [siteRule], flags: [cookieFlag] });
    const own = ['--headless', `--user-data-dir=${join(home, 'profile')}`];
    const options = { binary: executablePath, args: [...args, ...own], excludeSwitches: ['disable-popup-blocking'] };
    // Without "<-loopback>", loopback is always direct.
    return { proxy: proxy && { ...proxy, noProxy: ['<-loopback>', ...proxy.noProxy] }, 'goog:chromeOptions': options };
  },
};

/** Linux may share the processors among sessions first (sched(7)), and each driver leads a session of its own. */
function lowerPriority(pid) {
  const nice = 10;
  setPriority(pid, nice);
  const group = `/proc/${pid}/autogroup`;
  if (existsSync(group)) writeFileSync(group, String(nice));
}

/**
 * Opens a browser that ends with the test. With `mobile`, its requests to the edges pass through `browser.network`, and
 * Firefox cannot use HTTP/3. With `lowPriority`, it gets only the processor time that the servers leave. For a
 * site in a network namespace, which has a `home` as in chromium.mjs, the browser connects directly.
 */
export async function openBrowser(t, demo, { mobile = false, lowPriority = false, name = engine } = {}) {
  const home = await mkdtemp(join(tmpdir(), `streamgate-${name}-`));
  const { base, release } = await reservePorts();
  const network = await Network.start();
  const processes = [];
  const run = (program, args, env = {}, stdout = 'ignore') => {
    const all = { ...process.env, HOME: home, XDG_RUNTIME_DIR: home, TMPDIR: home, ...env };
    const child = spawn(program, args.map(String), { env: all, detached: true, stdio: ['ignore', stdout, 'ignore'] });
    processes.push(child);
    if (lowPriority) lowerPriority(child.pid);
    return child;
  };
  /** Signals the drivers and all that they have started. */
  const signal = (name) => {
    for (const child of processes) if (child.exitCode === null && !child.signalCode) process.kill(-child.pid, name);
  };
  const kill = () => signal('SIGKILL');
  process.on('exit', kill);
  let browser;
  t.after(async () => {
    signal('SIGCONT');
    await browser?.leave();
    kill();
    process.off('exit', kill);
    network.stop();
    release();
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  });

  const noProxy = mobile ? [] : ['localhost', '127.0.0.1', 'blog.localhost'];
  const proxy = demo.home ? undefined : { proxyType: 'manual', socksProxy: network.address, socksVersion: 5, noProxy };
  const capabilities = await engines[name]({ demo, home, port: base, run, proxy });
  browser = await Browser.connect(`http://127.0.0.1:${base}`, capabilities);
  await browser.resize(1280, 800);
  return Object.assign(browser, { name, network, freeze: () => signal('SIGSTOP'), thaw: () => signal('SIGCONT') });
}

// Without a handler, the process would end without its exit event, and leave the browsers running.
for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => process.exit(1));
