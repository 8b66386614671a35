// What the tests of all browsers do as a viewer, a seller or a creator.
import { createRequire } from 'node:module';
import { command, gateOf } from '../edges.mjs';

const load = createRequire(new URL('../../../web/package.json', import.meta.url));
const { createWalletClient, http, parseAbi, publicActions } = load('viem');
export const { privateKeyToAccount } = load('viem/accounts');

/** Longer than any browser remembers a press by itself. */
export const pressExpires = 11_000; // ms

export const awaitState = (browser, state) => browser.find(`#frame[data-state="${state}"]`);

/** The state of the player's video element. */
export const element = (browser) =>
  browser.run(({ video }) => {
    const { paused, muted, currentTime, readyState, playbackRate, videoHeight, currentSrc } = video;
    return { paused, muted, currentTime, readyState, playbackRate, videoHeight, currentSrc };
  });

/** Waits until the video has played another second, and returns the element's state. */
export async function plays(browser) {
  await browser.run(() => (window.playedSince = undefined));
  await browser.until('a second of playback', ({ video }) => {
    const moves = !video.paused && !video.seeking && video.readyState >= video.HAVE_CURRENT_DATA;
    if (!moves || !(window.playedSince <= video.currentTime)) window.playedSince = moves ? video.currentTime : undefined;
    return video.currentTime > window.playedSince + 1;
  });
  return element(browser);
}

/** Presses a button of the control bar, which may have hidden. */
export async function pressInBar(browser, action) {
  await browser.find('#bar');
  await browser.run(({ root }) => root.querySelector('#frame').dispatchEvent(new PointerEvent('pointermove')));
  await browser.press(action);
}

/** Opens a watch page and signs in as alice. `prepare` runs in the page before that. */
export async function watch(browser, url, prepare = () => undefined) {
  await browser.goto(url);
  await browser.find('[data-action="wallet:alice"]');
  await browser.run(prepare);
  await browser.press('wallet:alice');
}

/** Makes the page believe that the browser has no Media Source, like an iPhone before iOS 17.1. */
export function removeMediaSource() {
  for (const name of ['MediaSource', 'ManagedMediaSource', 'WebKitMediaSource']) delete window[name];
}

/** Sends the demo's pass to a wallet, unless it has it. */
export async function sendPass(demo, to) {
  const abi = parseAbi(['function ownerOf(uint256) view returns (address)', 'function transferFrom(address, address, uint256)']);
  const client = createWalletClient({ transport: http(demo.rpc), pollingInterval: 100 }).extend(publicActions);
  const pass = { address: demo.contract, abi };
  const owner = await client.readContract({ ...pass, functionName: 'ownerOf', args: [1n] });
  const from = demo.wallets.find((w) => w.address.toLowerCase() === owner.toLowerCase());
  if (from.name === to) return;
  const args = [owner, demo.wallets.find((w) => w.name === to).address, 1n];
  const account = privateKeyToAccount(from.key);
  const hash = await client.writeContract({ ...pass, functionName: 'transferFrom', args, account, chain: null });
  await client.waitForTransactionReceipt({ hash });
}

/** Creates a show that starts when its encoder sends, and that ends with the test. By default it needs the demo's pass. */
export function newShow(t, demo, gate = gateOf(demo)) {
  const show = JSON.parse(command(demo, ['live', 'create', 'Opening night', '--gate', '-', '--json'], gate));
  t.after(() => command(demo, ['video', 'delete', show.id]));
  return { ...show, page: `${demo.edges[0]}/watch/${show.id}` };
}
