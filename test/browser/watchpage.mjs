// Drives the watch page in tests: buttons, state, and the frames of its video element.
const hangBound = 45_000;

/** Runs before the page's own script: records each frame, each state, and whether autoplay was refused. */
function observe() {
  const log = { frames: [], states: [], painted: [], refused: false };
  Object.defineProperty(window, 'observed', { value: log });
  const { play } = HTMLMediaElement.prototype;
  HTMLMediaElement.prototype.play = function () {
    log.refused = false;
    const playing = play.call(this);
    playing.catch((e) => (log.refused = e.name === 'NotAllowedError' && this.paused));
    return playing;
  };
  document.addEventListener('streamgate:state', (e) => {
    const { state, reason, at } = e.detail;
    log.states.push({ state, reason, at });
    // After two frames the change has been painted.
    requestAnimationFrame(() => requestAnimationFrame(() => log.painted.push({ state, at: performance.now() })));
  });
  document.addEventListener('DOMContentLoaded', () => {
    const video = document.querySelector('streamgate-player')?.shadowRoot.querySelector('video');
    const next = (now, frame) => {
      log.frames.push({ at: Math.max(now, frame.expectedDisplayTime), mediaTime: frame.mediaTime });
      if (log.frames.length > 20_000) log.frames.splice(0, 10_000);
      video.requestVideoFrameCallback(next);
    };
    video?.requestVideoFrameCallback(next);
  });
}

/** Makes the video of a page repeat, so that frames keep coming however long a test takes. */
export const loop = (page) => page.evaluate(() => (document.querySelector('streamgate-player').shadowRoot.querySelector('video').loop = true));

export class WatchPage {
  /** Wraps a Playwright page. open() loads the watch page. */
  constructor(page) {
    this.page = page;
    this.faults = []; // script errors and violations of the Content Security Policy
    page.setDefaultTimeout(hangBound);
    page.on('pageerror', (e) => this.faults.push(String(e)));
    page.on('console', (m) => {
      // Chromium also logs refused requests, which the tests expect.
      if (m.type() === 'error' && !m.text().startsWith('Failed to load resource')) this.faults.push(m.text());
    });
  }

  /** Lets the other methods work on a watch page that a link leads to. */
  observe() {
    return this.page.addInitScript(observe);
  }

  async open(url) {
    await this.observe();
    await this.page.goto(url);
    await this.page.waitForFunction(() => !['loading', undefined].includes(document.body.dataset.state));
  }

  state() {
    return this.page.evaluate(() => document.body.dataset.state);
  }

  async awaitState(want) {
    try {
      await this.page.waitForFunction((w) => document.body.dataset.state === w, want);
    } catch (e) {
      throw new Error(`state is ${await this.state()}, waited for ${want}: ${await this.text('#overlay')}`, { cause: e });
    }
  }

  text(selector) {
    return this.page.locator(selector).innerText();
  }

  /** Presses a way to sign in. On a video that is sold by card, a new device must first ask for those. */
  async signInBy(action) {
    const way = this.page.locator(`[data-action="${action}"]:visible`);
    const asCustomer = this.page.locator('[data-action="customer"]');
    await way.or(asCustomer).first().waitFor();
    if (await asCustomer.isVisible()) await asCustomer.click();
    await way.first().click();
  }

  press(action) {
    return this.page.locator(`[data-action="${action}"]:visible`).click();
  }

  /** Signs in with one of the demo's wallets. */
  async signInAs(name) {
    await this.press(`wallet:${name}`);
  }

  /**
   * Sends the pass to a wallet, unless it holds it already. Waits for a pending transfer first:
   * the cut-off happens before the page sees its transfer in a block.
   */
  async sendPassTo(name) {
    await this.page.locator('#people[aria-busy="false"] li').first().waitFor();
    const button = this.page.locator(`[data-action="send:${name}"]:visible`);
    if (await button.count()) await button.click();
  }

  /** Waits for n more frames and returns the latest. */
  async awaitFrames(n) {
    const from = await this.page.evaluate(() => window.observed.frames.length);
    await this.#playUntil((want) => window.observed.frames.length >= want || window.observed.refused, from + n);
    return this.lastFrame();
  }

  /** Waits until the picture is at a media time of at least t seconds. */
  async awaitMediaTime(t) {
    await this.#playUntil((want) => (window.observed.frames.at(-1)?.mediaTime ?? 0) >= want || window.observed.refused, t);
    return this.lastFrame();
  }

  /** Waits for a condition that also holds while autoplay is refused. Only then does it press Play, as a viewer would. */
  async #playUntil(condition, arg) {
    await this.page.waitForFunction(condition, arg);
    if (!(await this.page.evaluate(() => window.observed.refused))) return;
    await this.press('big-play');
    await this.page.waitForFunction(condition, arg);
  }

  lastFrame() {
    return this.page.evaluate(() => window.observed.frames.at(-1));
  }

  frames() {
    return this.page.evaluate(() => window.observed.frames);
  }

  /** The state of the video element. */
  element() {
    return this.page.evaluate(() => {
      const v = document.querySelector('streamgate-player').shadowRoot.querySelector('video');
      return {
        readyState: v.readyState,
        width: v.videoWidth,
        height: v.videoHeight,
        src: v.getAttribute('src'),
        current: v.currentSrc,
        buffered: v.buffered.length,
        paused: v.paused,
        time: v.currentTime,
      };
    });
  }

  /** Path (without the ticket) and protocol of each finished request under /play/. */
  media() {
    return this.page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .filter((r) => new URL(r.name).pathname.startsWith('/play/'))
        .map((r) => ({ path: new URL(r.name).pathname.split('/').slice(3).join('/'), protocol: r.nextHopProtocol, status: r.responseStatus })),
    );
  }

  navigation() {
    return this.page.evaluate(() => performance.getEntriesByType('navigation')[0].nextHopProtocol);
  }
}
