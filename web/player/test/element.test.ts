import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { Account } from '../src/api/account';
import { cover } from '../src/embed/cover';
import { define, type StreamgatePlayer } from '../src/element';
import { Session } from '../src/session/session';
import { Viewing } from '../src/viewing';
import { eventually } from './eventually';

const edge = 'https://edge.example';
const asked: { url: string; init: RequestInit }[] = [];
const account = new Account(true);
let opens: (() => Response) | undefined;
let facts: () => Response | Promise<Response>;

beforeAll(() => {
  vi.spyOn(HTMLMediaElement.prototype, 'load').mockReturnValue(undefined);
  vi.spyOn(HTMLMediaElement.prototype, 'pause').mockReturnValue(undefined);
  vi.stubGlobal('fetch', async (url: string, init: RequestInit) => {
    asked.push({ url, init });
    if (url.endsWith('/healthz')) return new Response('ok');
    if (init.method === 'GET') return facts();
    if (url.endsWith('/cmcd')) return new Response(null, { status: 204 });
    if (opens && init.method === 'POST') return opens();
    return Response.json({ type: 'x/unauthorized', detail: 'sign in' }, { status: 401 });
  });
  define({ host: () => ({ edge, account, foreign: true, link: () => location.href }), load: () => Viewing, cover });
});

afterEach(async () => {
  document.body.replaceChildren();
  await Promise.resolve(); // the players end
  opens = undefined;
  asked.length = 0;
});

/** Puts a player into the page, and returns it with the events that it dispatches. */
function put(attributes: Record<string, string>): { player: StreamgatePlayer; heard: string[] } {
  const player = document.createElement('streamgate-player') as StreamgatePlayer;
  const heard: string[] = [];
  for (const event of ['ready', 'play', 'denied', 'revoked', 'restored']) player.addEventListener(event, () => heard.push(event));
  for (const [name, value] of Object.entries(attributes)) player.setAttribute(name, value);
  document.body.append(player);
  return { player, heard };
}

const video = { id: 'v', title: '<img src=x onerror=alert(1)>', duration_seconds: 1, gate: { words: 'hold token 1', needs: { kind: 'pass', name: '<b>Workshop</b> Pass' }, rule: {}, contracts: [] } };

it('shows title and rule as text, and asks for a session only when somebody wants to watch', async () => {
  facts = () => Response.json(video);
  const { player, heard } = put({ video: 'v' });
  await eventually(() => expect(heard).toEqual(['ready']));
  const text = player.shadowRoot?.querySelector('#cover')?.textContent;
  expect(text).toContain(video.title);
  expect(text).toContain('For holders of the <b>Workshop</b> Pass');
  expect(player.shadowRoot?.querySelector('img')).toBeNull();
  expect(asked.map((a) => a.url)).toEqual([`${edge}/v1/videos/v`]);
  account.token = 'secret';
  player.play();
  await eventually(() => expect(player.viewing?.store.now.phase).toBe('signed-out'));
  expect(asked[1]?.url).toBe(`${edge}/v1/videos/v/sessions?details=quick&start=files&max_bitrate=1250000&max_height=768`); // of jsdom's screen
  expect(asked[1]?.init.headers).toEqual({ Authorization: 'Bearer secret' });
  expect(account.token, 'a login that the edge refused is forgotten').toBe('');
});

it('says that the site is not allowed if the browser hides the answer', async () => {
  facts = () => Promise.reject(new TypeError('Failed to fetch'));
  const { player } = put({ video: 'v' });
  await eventually(() => expect(player.shadowRoot?.querySelector('#overlay-text')?.textContent).toContain(`may not be shown on ${location.origin}`));
});

it('starts again with another video, and ends with the element', async () => {
  facts = () => Response.json(video);
  const { player, heard } = put({ video: 'v' });
  await eventually(() => expect(heard).toHaveLength(1));
  player.setAttribute('video', 'w');
  await eventually(() => expect(heard).toHaveLength(2));
  expect(asked.at(-1)?.url).toBe(`${edge}/v1/videos/w`);
  player.play();
  expect(player.viewing).toBeDefined();
  player.remove();
  await Promise.resolve();
  expect(player.viewing).toBeUndefined();
});

it('closes the sessions of all players with the page, and opens new ones when the page is restored', async () => {
  const play = vi.spyOn(HTMLMediaElement.prototype, 'play').mockResolvedValue(undefined);
  vi.stubGlobal('EventSource', class extends EventTarget { close(): void {} });
  let n = 0;
  facts = () => Response.json(video);
  opens = () => Response.json({ session: `s${++n}`, state: 'active', hls: `${edge}/play/t/master.m3u8`, events: `${edge}/v1/sessions/s${n}/events?ticket=t` }, { status: 201 });
  const all = [put({ video: 'v' }), put({ video: 'v' }), put({ video: 'v' }), put({ video: 'v' })];
  await eventually(() => expect(all.flatMap((p) => p.heard)).toHaveLength(4));
  const [playing, paused, removed] = all.map((p) => p.player); // the fourth is never started
  for (const p of [playing, paused, removed]) p?.play();
  await eventually(() => expect(play).toHaveBeenCalledTimes(3));
  Object.defineProperty(playing?.viewing?.screen.video, 'paused', { value: false });
  removed?.remove();
  await Promise.resolve();

  const closed = (): string[] => asked.filter((a) => a.init.method === 'DELETE' && a.init.keepalive).map((a) => new URL(a.url).pathname).sort();
  window.dispatchEvent(new PageTransitionEvent('pageshow', { persisted: false }));
  // As in Firefox, the first listeners are aborted before they do anything.
  vi.spyOn(Session.prototype, 'closeOnUnload').mockReturnValueOnce().mockReturnValueOnce().mockReturnValueOnce();
  window.dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }));
  expect(closed()).toEqual(['/v1/sessions/s1', '/v1/sessions/s2', '/v1/sessions/s3']);

  play.mockClear();
  window.dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));
  await eventually(() => expect([playing, paused].map((p) => p?.viewing?.player.playing)).toEqual([true, true]));
  expect(n).toBe(5);
  expect(play.mock.contexts).toEqual([playing?.viewing?.screen.video]);
});
