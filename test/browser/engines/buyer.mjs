// One buyer of the opening night (test/faults/openingnight), which sends commands as lines of JSON.
//
// usage: node buyer.mjs '{"engine":"webkit","ca":...,"edges":[...],"chain_id":31337,"wallet":{"address":...,"key":...}}'
import { createInterface } from 'node:readline';
import { privateKeyToAccount } from './viewer.mjs';

/** @type {{ engine: string, ca: string, edges: string[], chain_id: number, wallet: { address: string, key: string } }} */
const site = JSON.parse(process.argv[2]);
process.env.ENGINE = site.engine;
const { openBrowser } = await import('./launch.mjs');

const hasPasskeys = site.engine !== 'webkit';
const cleanups = [];
// Real viewers have machines of their own. Here they paint in software, on the processors of the servers.
const browser = await openBrowser({ after: (end) => cleanups.push(end) }, site, { lowPriority: true });
await browser.resize(520, 640);

/** Runs in the page: a wallet that leaves each message in `window.toSign`. */
function installWallet(_, address, chainId) {
  const answers = {
    eth_requestAccounts: () => [address],
    eth_chainId: () => `0x${chainId.toString(16)}`,
    eth_getCode: () => '0x',
    personal_sign: ([message]) => new Promise((done) => (window.toSign = { message, done })),
  };
  const provider = { request: async ({ method, params }) => answers[method](params) };
  const detail = { info: { uuid: 'own', name: 'Wallet', icon: '' }, provider };
  const announce = () => dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }));
  addEventListener('eip6963:requestProvider', announce);
  announce();
}

async function signInWithWallet() {
  await browser.run(installWallet, site.wallet.address, site.chain_id);
  await browser.press('wallet:own');
  const message = await browser.until('a message to sign', () => window.toSign?.message);
  const account = privateKeyToAccount(`0x${site.wallet.key.replace(/^0x/, '')}`);
  await browser.run((_, signature) => window.toSign.done(signature), await account.signMessage({ message: { raw: message } }));
}

/** Runs in the page: reads the number in the picture (picture_test.go), and notes when it stands still. */
function watchScreen({ root, video }) {
  const [bars, frameBits, shortestGap] = [16, 14, 500];
  const seen = { frame: { act: 0, number: 0 }, gaps: [], states: [], edge: '', events: [] };
  window.seen = seen;
  const canvas = Object.assign(document.createElement('canvas'), { width: 4 * bars, height: 4 });
  const context = canvas.getContext('2d', { willReadFrequently: true });
  let movedAt = 0;
  setInterval(() => {
    if (video.readyState < video.HAVE_CURRENT_DATA) return;
    context.drawImage(video, 0, 0, canvas.width, canvas.height);
    const { data } = context.getImageData(0, 0, canvas.width, 1);
    let value = 0;
    for (let bit = 0; bit < bars; bit++) if (data[4 * (4 * bit + 2)] > 127) value |= 1 << bit;
    const frame = { act: value >> frameBits, number: value % (1 << frameBits) };
    const isBlank = frame.act === 0;
    if (isBlank || (frame.act === seen.frame.act && frame.number === seen.frame.number)) return;
    const now = Date.now();
    if (movedAt && now - movedAt > shortestGap) seen.gaps.push({ from: movedAt, to: now });
    movedAt = now;
    seen.frame = frame;
  }, 200);

  const note = (what) => seen.events.push(`${new Date().toISOString().slice(11, 21)} ${what} at ${video.currentTime.toFixed(2)}`);
  for (const name of ['emptied', 'ended', 'error', 'pause', 'playing', 'seeking', 'waiting']) video.addEventListener(name, () => note(name));

  const player = root.querySelector('#frame');
  new MutationObserver(() => {
    if (movedAt && seen.states.at(-1) !== player.dataset.state) seen.states.push(player.dataset.state);
  }).observe(player, { attributeFilter: ['data-state'] });
  new PerformanceObserver((list) => {
    const part = list.getEntries().findLast((request) => request.name.includes('/part-'));
    if (part) seen.edge = new URL(part.name).origin;
  }).observe({ type: 'resource' });
}

/** Explains a failure with the last events of the video element. */
async function describe(failure) {
  const events = await browser.run(() => window.seen?.events.slice(-20) ?? []).catch(() => []);
  return [`${site.engine}: ${failure.message}`, ...events].join('\n');
}

const screen = () => browser.run(({ video }) => ({ ...window.seen, muted: video.muted, position: video.currentTime }));

const verbs = {
  async open({ link }) {
    const abilities = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
    if (hasPasskeys) await browser.command('webauthn/authenticator', { protocol: 'ctap2', transport: 'internal', ...abilities });
    await browser.goto(link);
    if (hasPasskeys) return {};
    await browser.click('summary', 'Other ways to claim it');
    await browser.type('#address', site.wallet.address);
    return {};
  },

  async enter() {
    await browser.click('button', hasPasskeys ? 'Claim with a new passkey' : 'Claim the pass');
    const pressed = performance.now();
    await browser.find('[data-action="watch"]');
    const passWaitMS = performance.now() - pressed;
    await browser.press('watch');
    await browser.press('sign-in-early');
    if (hasPasskeys) await browser.press('passkey');
    else await signInWithWallet();
    await browser.find('#notice', 'You are signed in, and may watch.');
    await browser.run(watchScreen);
    return { passWaitMS };
  },

  async play({ act }) {
    const from = await browser.until(`act ${act}`, (_, wanted) => window.seen.frame.act === wanted && window.seen.frame, act);
    await browser.until('a second of the show', (_, { number }) => window.seen.frame.number > number + 12, from);
    return screen();
  },

  async finish() {
    await browser.find('#interrupted', 'The show has ended.');
    await browser.until('the end of the video', ({ video }) => video.ended);
    await browser.screenshot('opening-night');
    return screen();
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line);
  const answer = await verbs[command.do](command).catch(async (e) => ({ error: await describe(e) }));
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
for (const end of cleanups) await end();
