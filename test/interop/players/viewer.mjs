// A viewer without a browser: signs in with one of the demo's wallets and opens sessions.
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { privateKeyToAccount } from '../../../web/node_modules/viem/_esm/accounts/index.js';

/** Sends a request and returns status and body. */
function call(demo, url, { method = 'GET', headers = {}, body } = {}) {
  return new Promise((done, fail) => {
    const text = body === undefined ? undefined : JSON.stringify(body);
    const type = text === undefined ? {} : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) };
    const req = request(url, { method, ca: readFileSync(demo.ca), headers: { ...type, ...headers } }, (resp) => {
      const parts = [];
      resp.on('data', (b) => parts.push(b));
      resp.on('end', () => done({ status: resp.statusCode, body: Buffer.concat(parts) }));
      resp.on('error', fail);
    });
    req.on('error', fail);
    req.end(text);
  });
}

async function json(demo, url, options) {
  const { status, body } = await call(demo, url, options);
  if (status >= 300) throw new Error(`${options?.method ?? 'GET'} ${url}: ${status} ${body}`);
  return JSON.parse(body);
}

/** Signs in at the first edge and returns the token. */
export async function signIn(demo, name = 'alice') {
  const [edge] = demo.edges;
  const wallet = privateKeyToAccount(demo.wallets.find((w) => w.name === name).key);
  const challenge = await json(demo, `${edge}/v1/auth/nonce`, { method: 'POST', body: { address: wallet.address, chain_id: demo.chain_id } });
  const signature = await wallet.signMessage({ message: challenge.message });
  return (await json(demo, `${edge}/v1/auth/verify`, { method: 'POST', body: { message: challenge.message, signature } })).token;
}

/** Opens a session at the first edge. */
export function openSession(demo, login) {
  const headers = { authorization: `Bearer ${login}` };
  return json(demo, `${demo.edges[0]}/v1/videos/${demo.video}/sessions`, { method: 'POST', headers });
}

/** Opens a session at the first edge, passes its master playlist's URL and its other edges to `use`, and closes it. */
export async function inSession(demo, login, use) {
  const [edge] = demo.edges;
  const headers = { authorization: `Bearer ${login}` };
  const { session, hls, edges = [] } = await openSession(demo, login);
  try {
    return await use(hls, edges);
  } finally {
    // An edge that is down has forgotten the session.
    await call(demo, `${edge}/v1/sessions/${session}`, { method: 'DELETE', headers }).catch(() => undefined);
  }
}

/** Waits until the first edge offers another one to players. An edge can be ready before gossip has announced it. */
export async function awaitOffered(demo, login, edge) {
  let offered;
  for (let attempt = 0; attempt < 120; attempt++) {
    offered = await inSession(demo, login, (_, edges) => edges);
    if (offered.includes(edge)) return;
    await sleep(500);
  }
  throw new Error(`the first edge offers [${offered}], want ${edge}`);
}
