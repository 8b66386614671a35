// Viewers in Chromium for the rollout tests, which send commands as lines of JSON. Each wallet watches at one edge,
// over HTTP/3 and HTTP/2 in turn. {"do":"play"} is answered when all play, {"do":"report"} with what each has seen since.
//
// usage: node audience.mjs '{"ca":...,"edges":[...],"chain_id":31337,"video":...,"wallets":[...]}'
import { createInterface } from 'node:readline';
import { openWithWallet } from './mockwallet.mjs';
import { watchSmoothness } from './smooth.mjs';
import { WatchPage } from './watchpage.mjs';

/** @type {{ ca: string, edges: string[], chain_id: number, video: string, wallets: { address: string, key: string }[] }} */
const site = JSON.parse(process.argv[2]);
/** @type {{ protocol: string, browser: { close(): Promise<void> }, watch: WatchPage }[]} */
const viewers = [];

const verbs = {
  async play() {
    for (const [i, wallet] of site.wallets.entries()) {
      const protocol = i % 2 ? 'h2' : 'h3';
      const answers = { eth_requestAccounts: () => ({ result: [wallet.address] }) };
      const { browser, page } = await openWithWallet({ ...site, protocol }, { name: 'MetaMask', announces: true }, answers);
      const watch = new WatchPage(page);
      viewers.push({ protocol, browser, watch });
      await watch.open(`${site.edges[i]}/watch/${site.video}`);
      await watch.press('wallet:MetaMask');
      await watch.awaitFrames(5);
      await watchSmoothness(page);
    }
    return {};
  },
  async report() {
    const report = async ({ protocol, watch }) => {
      await watch.awaitFrames(5);
      const { stood, frames } = await watch.page.evaluate(() => ({ stood: window.smooth.stood.splice(0), frames: window.smooth.frames.splice(0).length }));
      const failed = (event) => /^(emptied|error)/.test(event);
      return { protocol, frames, stalls: stood.filter((event) => !failed(event)), failures: stood.filter(failed) };
    };
    return { viewers: await Promise.all(viewers.map(report)) };
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const answer = await verbs[JSON.parse(line).do]().catch((e) => ({ error: String(e.message ?? e).split('\n')[0] }));
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
await Promise.all(viewers.map((v) => v.browser.close()));
