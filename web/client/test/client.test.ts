// @vitest-environment node
import { getEventListeners } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { createClient, etagOf, Problem, verifyWebhook, WebhookError } from '../package/index.js';

const json = (status: number, body: unknown, headers: Record<string, string> = {}) => new Response(status === 204 ? null : JSON.stringify(body), { status, headers: { 'content-type': 'application/json', ...headers } });

interface Sent {
  method: string;
  url: string;
  headers: Record<string, string>;
  body: string;
}

/** A client whose requests get these answers, one after the other. */
function answering(...answers: (Response | Error)[]): { gate: ReturnType<typeof createClient>; sent: Sent[] } {
  const sent: Sent[] = [];
  const fetch = async (url: URL, init: RequestInit): Promise<Response> => {
    sent.push({ method: String(init.method), url: url.pathname + url.search, headers: init.headers as Record<string, string>, body: String(init.body ?? '') });
    const next = answers.shift();
    if (!next) throw new Error(`no answer for ${url}`);
    if (next instanceof Error) throw next;
    return next;
  };
  return { gate: createClient({ url: 'https://origin.example', key: 'sg_live_k', fetch: fetch as typeof globalThis.fetch }), sent };
}

it('puts each parameter where the route has it', async () => {
  const { gate, sent } = answering(json(200, {}), json(204, null), json(200, { videos: [] }));
  await gate.putGate({ video: 'a b', erc721: { chain: 1 } });
  expect(await gate.deleteVideo({ video: 'v1' })).toBeUndefined();
  await gate.listVideos({ page_size: 5 });
  expect(sent.map((s) => `${s.method} ${s.url} ${s.body}`)).toEqual(['PUT /v1/videos/a%20b/gate {"erc721":{"chain":1}}', 'DELETE /v1/videos/v1 ', 'GET /v1/videos?page_size=5 ']);
  expect(sent[0]?.headers.Authorization).toBe('Bearer sg_live_k');
  await expect(gate.getVideo({ video: '' })).rejects.toThrow('"video" is missing');
});

it('sends the ETag of an answer as If-Match, and does not retry a stale write', async () => {
  const { gate, sent } = answering(json(200, { id: 'v1' }, { etag: '"a.b"' }), json(412, { type: 'x/changed', field: 'title' }));
  const ifMatch = etagOf(await gate.getVideo({ video: 'v1' }));
  await expect(gate.putGate({ video: 'v1', public: true }, { ifMatch })).rejects.toMatchObject({ kind: 'changed' });
  expect(sent.map((s) => s.headers['If-Match'])).toEqual([undefined, '"a.b"']);
});

it('tries again with the same Idempotency-Key', async () => {
  const { gate, sent } = answering(new TypeError('connection reset'), json(503, { type: 'x/unavailable', title: 'busy' }), json(201, { id: 'v1' }));
  expect(await gate.createVideo({ title: 'A film' })).toEqual({ id: 'v1' });
  const keys = sent.map((s) => s.headers['Idempotency-Key']);
  expect(keys[0]).toMatch(/^\w{20,}$/);
  expect(new Set(keys).size).toBe(1);
});

it('does not repeat a call that could be carried out twice', async () => {
  const { gate, sent } = answering(new TypeError('connection reset'));
  await expect(gate.createKey({ name: 'site', scopes: ['videos:read'] })).rejects.toThrow('connection reset');
  expect(sent).toHaveLength(1);
});

it('leaves nothing at a signal that many calls have, and stops with it', async () => {
  const stop = new AbortController();
  const { signal } = stop;
  const { gate } = answering(json(200, {}), json(204, null), json(403, { type: 'x/denied', title: 'no', status: 403 }), json(200, { videos: [] }));
  await gate.getVideo({ video: 'v1' }, { signal });
  await gate.deleteVideo({ video: 'v1' }, { signal });
  await expect(gate.getVideo({ video: 'v1' }, { signal })).rejects.toThrow('no');
  await gate.listVideos({}, { signal });
  expect(getEventListeners(signal, 'abort')).toHaveLength(0);

  const waiting = (_: URL, init: RequestInit): Promise<Response> => new Promise((_, fail) => init.signal?.addEventListener('abort', () => fail(init.signal?.reason)));
  const slow = createClient({ url: 'https://origin.example', fetch: waiting as typeof globalThis.fetch }).listVideos({}, { signal });
  stop.abort(new Error('the page was closed'));
  await expect(slow).rejects.toThrow('the page was closed');
});

it('stops a file with its signal as long as somebody reads it', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const { signal } = new AbortController();
  const endless = async (): Promise<Response> => new Response(new ReadableStream({ pull: (c) => c.enqueue(new Uint8Array(1)) }), { headers: { 'Content-Type': 'application/x-tar' } });
  const gate = createClient({ url: 'https://origin.example', fetch: endless });
  let reader: ReadableStreamDefaultReader | undefined = ((await gate.getVideo({ video: 'v1' }, { signal })) as unknown as Response).body?.getReader();
  const listeners = async (): Promise<number> => {
    collect();
    await new Promise((done) => setTimeout(done, 10));
    return getEventListeners(signal, 'abort').length;
  };
  for (let i = 0; i < 5; i++) {
    expect(await listeners()).toBe(1);
    await reader?.read();
  }
  reader = undefined;
  await expect.poll(listeners).toBe(0);
});

it('turns a refusal into a Problem', async () => {
  const { gate } = answering(json(403, { type: 'https://streamgate.dev/problems/denied', title: 'Forbidden', status: 403, detail: 'holds no token', rule: 'erc721', satisfy: 'get a pass' }));
  const failed = await gate.openViewerSession({ external_id: 'ada', video: 'v1' }).catch((e: unknown) => e);
  expect(failed).toBeInstanceOf(Problem);
  expect(failed).toMatchObject({ status: 403, kind: 'denied', message: 'holds no token', body: { satisfy: 'get a pass' } });
});

it('goes through all pages', async () => {
  const { gate, sent } = answering(json(200, { videos: [{ id: 'a' }, { id: 'b' }], next_page_token: 'x y' }), json(200, { videos: [{ id: 'c' }] }));
  const seen = [];
  for await (const v of gate.each('listVideos', { page_size: 2 })) seen.push(v.id);
  expect(seen).toEqual(['a', 'b', 'c']);
  expect(sent[1]?.url).toBe('/v1/videos?page_size=2&page_token=x+y');
});

const stream = (text: string) => new Response(text, { headers: { 'content-type': 'text/event-stream' } });

it('follows events after an interruption without a gap', async () => {
  const { gate, sent } = answering(stream('event: ping\ndata: {}\n\nid: 1\ndata: {"id":"1"}\n\nid: 2\ndata: {"id'), stream('id: 2\ndata: {"id":"2"}\n\n'));
  const seen = [];
  for await (const e of gate.follow({ type: 'access.revoked', since: '0' })) {
    seen.push(e.id);
    if (seen.length === 2) break;
  }
  expect(seen).toEqual(['1', '2']);
  expect(sent.map((s) => [s.url, s.headers['Last-Event-ID']])).toEqual([['/v1/events?type=access.revoked&since=0', undefined], ['/v1/events?type=access.revoked', '1']]);
});

it('misses nothing if the connection breaks before the first event', async () => {
  const { gate, sent } = answering(stream('event: ping\nid: 4\ndata: {}\n\n'), stream('id: 5\ndata: {"id":"5"}\n\n'));
  for await (const e of gate.follow()) {
    expect(e.id).toBe('5');
    break;
  }
  expect(sent.map((s) => s.headers['Last-Event-ID'])).toEqual([undefined, '4']);
});

it('lets a player link a wallet and open a session', async () => {
  const { gate, sent } = answering(json(403, { type: 'x/not-linked', title: 'Forbidden', status: 403 }), json(200, { message: 'sign me' }), json(201, { id: 'l' }), json(401, { type: 'x/unauthorized', title: 'no', status: 401 }, { 'www-authenticate': 'Bearer' }));
  const viewer = { external_id: 'ada', video: 'v1' };
  expect((await gate.answerPlayer('', viewer)).status).toBe(403);
  expect(await gate.answerPlayer('{"address":"0x1","chain_id":1,"external_id":"eve"}', viewer)).toEqual({ status: 200, body: { message: 'sign me' } });
  expect((await gate.answerPlayer({ message: 'sign me', signature: '0x2' }, viewer)).status).toBe(201);
  expect(sent.map((s) => s.url)).toEqual(['/v1/viewer_sessions', '/v1/viewer_links:prepare', '/v1/viewer_links']);
  expect(JSON.parse(sent[1]?.body ?? '').external_id).toBe('ada');
  await expect(gate.answerPlayer('', viewer)).rejects.toBeInstanceOf(Problem); // the site's key is wrong: no viewer can mend that
});

// The example of standardwebhooks.com's libraries.
const secret = 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw';
const body = '{"test": 2432232314}';
const headers = { 'webhook-id': 'msg_p5jXN8AQM9LWM0D4loKWxJek', 'webhook-timestamp': '1614265330', 'webhook-signature': 'v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=' };
const at = new Date(1614265330_000);

it('accepts a webhook that is signed with the secret', async () => {
  expect(await verifyWebhook(headers, body, secret, at)).toEqual({ test: 2432232314 });
  expect(await verifyWebhook(new Headers(headers), new TextEncoder().encode(body), secret, at)).toEqual({ test: 2432232314 });
  const more = { ...headers, 'webhook-signature': `v1a,AAAA v1,AAAA ${headers['webhook-signature']}` };
  expect(await verifyWebhook(more, body, secret, at)).toEqual({ test: 2432232314 });
});

it.each([
  ['another body', headers, `${body} `, secret, at],
  ['another secret', headers, body, 'whsec_AAAA', at],
  ['another id', { ...headers, 'webhook-id': 'msg_2' }, body, secret, at],
  ['an old request', headers, body, secret, new Date(at.getTime() + 301_000)],
  ['a request from the future', headers, body, secret, new Date(at.getTime() - 301_000)],
  ['no signature', { ...headers, 'webhook-signature': undefined }, body, secret, at],
  ['another version of signature', { ...headers, 'webhook-signature': headers['webhook-signature'].replace('v1,', 'v2,') }, body, secret, at],
])('refuses a webhook with %s', async (_, h, b, s, now) => {
  await expect(verifyWebhook(h, b, s, now)).rejects.toBeInstanceOf(WebhookError);
});
