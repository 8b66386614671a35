// A customer's site in tests: pages of another origin that show the demo's video, in a browser that
// blocks third-party cookies and has a mock wallet.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { openBrowser, siteName } from './chromium.mjs';

const { privateKeyToAccount } = createRequire(new URL('../../web/package.json', import.meta.url))('viem/accounts');

/** The site has a style of its own, which must not reach into the player. */
const style = 'html{font-size:62.5%}body{background:#fff;color:#222b33;font:1.9rem/1.65 Georgia,serif;max-width:70rem;margin:2rem auto}button{border:9px dotted red!important}iframe{border:0;width:100%;aspect-ratio:16/9}';

/** The lines that docs/embedding.md asks for, and nothing else. */
const policy = (edges) => {
  const all = edges.join(' ');
  return `default-src 'none'; style-src 'nonce-blog'; script-src ${all} 'nonce-blog'; connect-src ${all}; img-src ${all} data:; media-src ${all} blob:; frame-src ${all}; require-trusted-types-for 'script'`;
};

/** Runs in each page: a wallet that announces itself, as extensions do. It is not in frames of other sites. */
function installWallet() {
  if (window !== window.top) return;
  const provider = { request: ({ method, params }) => window.walletAsked(location.host, method, params ?? []) };
  const detail = Object.freeze({ info: { uuid: 'wallet', name: 'Wallet', icon: '' }, provider });
  window.addEventListener('eip6963:requestProvider', () => window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
}

/** Runs in each page: records the player's events and when a video shows frames. */
function observe() {
  window.heard = [];
  for (const name of ['ready', 'play', 'denied', 'revoked', 'restored']) {
    document.addEventListener(name, (e) => e.target.localName === 'streamgate-player' && window.heard.push({ name, id: e.target.id, at: performance.now(), detail: e.detail }), true);
  }
}

/** Starts the site. The path of a request is the body of the page, in base64url. A plain site has no styles and no policy. */
export async function startSite(demo, { plain = false } = {}) {
  const server = createServer((req, resp) => {
    const body = Buffer.from(req.url.slice(1), 'base64url').toString();
    resp.setHeader('Content-Type', 'text/html; charset=utf-8');
    if (plain) {
      resp.end(`<!doctype html><html lang="en"><title>Yoga</title><link rel="icon" href="data:,"><main><h1>Yoga</h1>${body}</main>`);
      return;
    }
    resp.setHeader('Content-Security-Policy', policy(demo.edges));
    resp.end(`<!doctype html><html lang="en"><title>Tidewater Notes</title><link rel="icon" href="data:,"><style nonce="blog">${style}</style><h1>We bent our first ribs</h1>${body}<p>We counted to twenty out loud.</p>`);
  });
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  return { url: `http://${siteName}:${server.address().port}`, stop: () => server.close() };
}

/** The address of a page with this body. */
export const pageOf = (site, body) => `${site.url}/${Buffer.from(body).toString('base64url')}`;

/**
 * Opens a browser for the site; run.mjs has set its flags. `signed` collects the host of each page that asked the wallet, with the
 * message.
 */
export async function openVisitor(demo, wallet, options = {}) {
  const browser = await openBrowser({ ...demo, context: options });
  const { context, page } = browser;
  const faults = [];
  const follow = (p) => {
    p.setDefaultTimeout(45_000);
    p.on('pageerror', (e) => faults.push(String(e)));
    p.on('console', (m) => m.type() === 'error' && !m.text().startsWith('Failed to load resource') && faults.push(m.text()));
  };
  follow(page);
  context.on('page', follow);
  const signed = await giveWallet(context, demo, wallet);
  await context.addInitScript(observe);
  await context.route('**/demo/config.json', (r) => r.fulfill({ status: 404, json: {} })); // no demo wallets in the window of the edge
  return { ...browser, signed, faults };
}

/** Puts a mock wallet into all pages of a context. Returns what it signs. */
export async function giveWallet(context, demo, { address, key }) {
  const signed = [];
  const account = privateKeyToAccount(key);
  await context.exposeFunction('walletAsked', async (host, method, params) => {
    if (method === 'eth_requestAccounts') return [address];
    if (method === 'eth_chainId') return `0x${demo.chain_id.toString(16)}`;
    if (method === 'eth_getCode') return '0x';
    if (method === 'eth_signTypedData_v4') return account.signTypedData(JSON.parse(params[1]));
    signed.push({ host, message: Buffer.from(params[0].slice(2), 'hex').toString() });
    return account.signMessage({ message: { raw: params[0] } });
  });
  await context.addInitScript(installWallet);
  return signed;
}
