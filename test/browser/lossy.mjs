// A buyer whose page loses one request or one answer, on the way to the edge or to the wallet.
import { setTimeout as pause } from 'node:timers/promises';
import { answersOf, clientOf, purse } from './customers.mjs';
import { install, openWithWallet } from './mockwallet.mjs';
import { phone } from './shop.mjs';
import { WatchPage } from './watchpage.mjs';

// WalletConnect says this even though the wallet can still send.
const expired = { rejection: { code: -32603, message: 'Request expired. Please try again.' } };
const prompts = ['eth_signTypedData_v4', 'eth_sendTransaction'];
const mostTicks = 800;

/** Runs in the page. */
function loseFetches() {
  const { fetch } = window;
  window.fetch = async (url, options) => {
    const { pathname, searchParams } = new URL(url, location.href);
    const [, resource] = /^\/v1\/(?:videos\/[^/]+\/)?(sales|sessions|claims|library)/.exec(pathname) ?? [];
    if (!resource) return fetch(url, options);

    const lost = await window.lossOf([options?.method, resource, ...searchParams.keys()].join(' '));
    const answer = lost === 'request' ? undefined : await fetch(url, options);
    if (lost) throw new TypeError('Failed to fetch');
    return answer;
  };
}

export class LossyBuyer {
  /** The names of the exchanges since `begin`. Repeats between two prompts of the wallet share one. */
  exchanges = new Set();
  /** The exchange and its part, until it has been lost. */
  loss = undefined;
  prompted = 0;

  constructor(demo) {
    this.demo = demo;
    this.client = clientOf(demo);
    this.address = this.client.account.address;
    this.answers = {
      ...answersOf(this.client),
      eth_chainId: () => ({ result: `0x${demo.chain_id.toString(16)}` }),
    };
  }

  async signIn() {
    const answers = Object.keys(this.answers).map((method) => [method, (params) => this.ask(method, params)]);
    const { browser, page } = await openWithWallet(this.demo, purse, Object.fromEntries(answers), phone);
    this.browser = browser;
    await browser.context.exposeFunction('lossOf', (name) => this.lossOf(name));
    await browser.context.addInitScript(loseFetches);

    this.watch = new WatchPage(page);
    await this.watch.open(this.demo.play);
    await this.watch.press('wallet:Purse');
    await this.watch.awaitState('denied');
  }

  async openTab() {
    const page = await this.browser.context.newPage();
    await page.exposeFunction('walletAsked', (method, params) => this.ask(method, params));
    await page.addInitScript(install, purse);
    const watch = new WatchPage(page);
    await watch.open(this.demo.play);
    await watch.awaitState('denied');
    return watch;
  }

  begin(loss) {
    this.exchanges.clear();
    this.loss = loss;
  }

  lossOf(call) {
    const name = `${call} after ${this.prompted} prompts`;
    this.exchanges.add(name);
    if (this.loss?.name !== name) return undefined;

    const { part } = this.loss;
    this.loss = undefined;
    return part;
  }

  async ask(method, params) {
    if (!this.answers[method]) return { rejection: { code: -32601, message: `no method ${method}` } };
    const lost = this.lossOf(method);
    if (prompts.includes(method)) this.prompted++;

    const answer = lost === 'request' ? undefined : await this.answers[method](params);
    return lost ? expired : answer;
  }
}

/** Presses every button that buys, even a folded one, until the video starts. */
export async function insist(watch) {
  const buttons = watch.page.locator('[data-action="get-pass"], [data-action="pay-again"]');
  for (let i = 0; i < mostTicks && (await watch.state()) !== 'active'; i++) {
    await buttons.evaluateAll((all) => all[0]?.click());
    await pause(300);
  }
  await watch.awaitState('active');
  await watch.page
    .locator('video')
    .first()
    .evaluate((video) => video.pause());
}
