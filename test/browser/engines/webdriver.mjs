// A small WebDriver client. Unlike Playwright's, its scripts do not count as presses, so autoplay rules stay in force.
import { writeFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { artifact } from '../screenshots.mjs';

const hangBound = 60_000;
const pollEvery = 100;
const narrowestWindow = 520; // px that each browser allows
const elementKey = 'element-6066-11e4-a52e-4f735466cecf';

/** What scripts can use besides the page's globals: the player's video, and a search that enters its shadow root. */
const prelude = `
  const root = document.querySelector('streamgate-player')?.shadowRoot;
  const video = root?.querySelector('video');
  const find = (selector, text = '') => [root, document]
    .flatMap((within) => [...(within?.querySelectorAll(selector) ?? [])])
    .find((e) => e.getClientRects().length > 0 && e.textContent.includes(text));`;

async function request(method, url, body) {
  const headers = { 'Content-Type': 'application/json' };
  const resp = await fetch(url, { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(hangBound) });
  const { value } = await resp.json();
  if (!resp.ok) throw new Error(`${method} ${url.replace(/.*session\/[^/]+/, '')}: ${value.error}: ${value.message}`);
  return value;
}

/** Repeats `probe` until it returns something, also after errors: pages change under it. */
export async function eventually(what, probe) {
  let cause;
  for (const end = Date.now() + hangBound; Date.now() < end; await delay(pollEvery)) {
    try {
      const found = await probe();
      if (found) return found;
    } catch (e) {
      cause = e;
    }
  }
  throw new Error(`gave up waiting for ${what}`, { cause });
}

export class Browser {
  static async connect(driver, capabilities) {
    await eventually('the driver', () => request('GET', `${driver}/status`));
    const { sessionId } = await request('POST', `${driver}/session`, { capabilities: { alwaysMatch: capabilities } });
    return new Browser(`${driver}/session/${sessionId}`);
  }

  constructor(session) {
    this.session = session;
  }

  command(path, body = {}) {
    return request('POST', `${this.session}/${path}`, body);
  }

  read(path) {
    return request('GET', `${this.session}/${path}`);
  }

  goto(url) {
    return this.command('url', { url });
  }

  /** Closes the page as a viewer would, which frees its session. The browser may have crashed. */
  async leave() {
    await this.goto('about:blank').catch(() => undefined);
  }

  /** Runs a function in the page. It gets `{ root, video, find }` and the arguments. */
  run(script, ...args) {
    return this.command('execute/sync', { script: `${prelude} return (${script})({ root, video, find }, ...arguments);`, args });
  }

  /** Waits until a function in the page returns something. */
  async until(what, script, ...args) {
    try {
      return await eventually(what, () => this.run(script, ...args));
    } catch (e) {
      const seen = await this.run(describe).catch(String);
      await this.screenshot('failure').catch(() => undefined);
      throw new Error(`${e.message}; the page has ${JSON.stringify(seen)}`, { cause: e.cause });
    }
  }

  /** Waits for a visible element, and returns it. */
  find(selector, text = '') {
    return this.until(`${selector} ${text}`, ({ find }, ...args) => find(...args), selector, text);
  }

  sees(selector, text = '') {
    return this.run(({ find }, ...args) => !!find(...args), selector, text);
  }

  async click(selector, text = '') {
    await this.find(selector, text);
    await eventually(`a click on ${selector} ${text}`, async () => {
      const element = await this.run(({ find }, ...args) => find(...args), selector, text);
      await this.command(`element/${element[elementKey]}/click`);
      return true;
    });
  }

  press(action) {
    return this.click(`[data-action="${action}"]`);
  }

  /** Types into a field, which may be a hidden one for files. */
  async type(selector, text) {
    const element = await this.until(selector, (_, s) => document.querySelector(s), selector);
    await this.command(`element/${element[elementKey]}/value`, { text });
  }

  /** Directs further commands to a frame of the page, or with null to the page. */
  async enter(selector) {
    await this.command('frame', { id: selector && (await this.find(selector)) });
  }

  /** Gives the page this size, as far as the window can shrink. */
  async resize(width, height) {
    await this.command('window/rect', { width, height });
    await this.until('the new size', (_, most) => innerWidth <= most, Math.max(width, narrowestWindow));
  }

  /** Saves a screenshot in test/artifacts, and returns its path. */
  async screenshot(name) {
    // WebKit returns what it has painted last.
    await this.run(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done, 300)))));
    const path = await artifact(`${this.name}-${name}.png`);
    await writeFile(path, Buffer.from(await this.read('screenshot'), 'base64'));
    return path;
  }
}

function describe({ root, video }) {
  const { paused, muted, currentTime, readyState, error } = video ?? {};
  const text = (root?.querySelector('#overlay:not([hidden])') ?? document.body).textContent.replace(/\s+/g, ' ').slice(0, 300);
  return { state: root?.querySelector('#frame').dataset.state, paused, muted, currentTime, readyState, error: error?.message, text };
}
