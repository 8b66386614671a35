// A viewer in Firefox, who presses what the pages say.
import { setTimeout as pause } from 'node:timers/promises';
import { answersOf, purse } from '../../browser/customers.mjs';
import { openBrowser } from '../../browser/engines/launch.mjs';
import { awaitState, plays } from '../../browser/engines/viewer.mjs';
import { eventually } from '../../browser/engines/webdriver.mjs';
import { install } from '../../browser/mockwallet.mjs';

const pressable = 'button, a, label, summary';
const walletPoll = 200; // ms

/** Runs in the page: returns the wallet's open requests. It is missing in a page that has just been loaded. */
function takeRequests() {
  return window.walletRequests?.splice(0) ?? null;
}

/** Runs in the page: makes the wallet's requests wait for the test. */
function queueRequests() {
  window.walletRequests = [];
  window.walletAnswers = [];
  window.walletAsked = (method, params) =>
    new Promise((done) => window.walletRequests.push({ id: window.walletAnswers.push(done) - 1, method, params }));
}

export class Viewer {
  /** Opens a new profile with an authenticator, in a window as narrow as Firefox allows. */
  static async open(demo) {
    const viewer = new Viewer();
    viewer.browser = await openBrowser({ after: (end) => viewer.ends.push(end) }, demo);
    const abilities = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
    await viewer.browser.command('webauthn/authenticator', { protocol: 'ctap2', transport: 'internal', ...abilities });
    await viewer.browser.resize(500, 900);
    return viewer;
  }

  ends = [];
  /** The methods that the wallet was asked for. */
  asked = [];

  async close() {
    for (const end of this.ends.splice(0).reverse()) await end();
  }

  goto(url) {
    return this.browser.goto(url);
  }

  press(words) {
    return this.browser.click(pressable, words);
  }

  /** Presses a link that opens a tab, and goes on there. */
  async follow(words) {
    const before = await this.browser.read('window/handles');
    await this.press(words);
    const isNew = (handle) => !before.includes(handle);
    const handle = await eventually('a new tab', async () => (await this.browser.read('window/handles')).find(isNew));
    await this.browser.command('window', { handle });
  }

  async enter(selector, text) {
    await this.browser.find(selector);
    await this.browser.run((_, field) => (document.querySelector(field).value = ''), selector);
    await this.browser.type(selector, text);
  }

  reads(words) {
    return this.browser.find('main, #overlay, article', words);
  }

  /** Waits until the lesson plays. It then loops, so that the next one does not start. */
  async watches() {
    await awaitState(this.browser, 'active');
    await this.browser.run(({ video }) => (video.loop = true));
    await this.browser.until('the picture', ({ video }) => video.readyState >= video.HAVE_CURRENT_DATA);
    const isPaused = await this.browser.run(({ video }) => video.paused); // a page that was only opened may not start
    if (isPaused) await this.browser.press('big-play');
    await plays(this.browser);
  }

  /** Gives each page a wallet with the account of a client, as an extension does. */
  installWallet(client) {
    const answers = { eth_getCode: () => ({ result: '0x' }), ...answersOf(client) };
    answers.eth_chainId = async () => ({ result: await client.request({ method: 'eth_chainId' }) });
    const serve = async () => {
      const requests = await this.browser.run(takeRequests);
      if (!requests) {
        // One script, because the page can change between two, and would get a wallet without a queue.
        await this.browser.run(`(_, wallet) => { (${queueRequests})(); (${install})(wallet); }`, purse);
        await this.browser.run(() => dispatchEvent(new Event('eip6963:requestProvider')));
      }
      for (const { id, method, params } of requests ?? []) {
        this.asked.push(method);
        const answer = (await answers[method]?.(params)) ?? { rejection: { code: -32601, message: `no method ${method}` } };
        await this.browser.run((_, request, value) => window.walletAnswers[request](value), id, answer);
      }
    };
    const closed = new AbortController();
    const serving = (async () => {
      while (!closed.signal.aborted) {
        await serve().catch(() => undefined); // the page may be leaving
        await pause(walletPoll);
      }
    })();
    this.ends.push(() => {
      closed.abort();
      return serving;
    });
  }
}
