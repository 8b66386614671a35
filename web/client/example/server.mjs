// A club's website with a login of its own. Members see a video if the wallet that they linked has the pass.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { createClient, verifyWebhook } from '@streamgate/client';

const { ORIGIN, EDGE, KEY, VIDEO, WEBHOOK_SECRET, PORT } = process.env;
const gate = createClient({ url: ORIGIN, key: KEY });
const passwords = new Map([['ada', 'lovelace'], ['bob', 'builder']]); // yours are hashed, in a database
const members = new Map(); // by cookie
const watching = new Map(); // members by session
const news = new Set();

const page = (body) => `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>The Club</title><h1>The Club</h1>${body}`;
const login = page('<form method="post" action="/login"><label>Name <input name="name"></label> <label>Password <input name="password" type="password"></label> <button>Sign in</button></form>');
const film = (who) => page(`<p>Hello ${who}</p><script type="module" src="${EDGE}/embed.js"></script>
  <streamgate-player video="${VIDEO}" session="/watch"></streamgate-player><ul>${[...news].map((n) => `<li>${n}</li>`).join('')}</ul>`);

async function answer(req, body) {
  const who = members.get(/club=([\w-]+)/.exec(req.headers.cookie)?.[1]);
  switch (`${req.method} ${req.url.split('?')[0]}`) {
    case 'POST /login': {
      const { name, password } = Object.fromEntries(new URLSearchParams(body));
      if (!password || passwords.get(name) !== password) return [401, login];
      const cookie = randomUUID();
      members.set(cookie, name);
      return [303, '', { Location: '/', 'Set-Cookie': `club=${cookie}; HttpOnly; SameSite=Lax` }];
    }
    case 'POST /watch': { // the player asks for a session, or links the member's wallet first
      if (!who) return [401, '{}'];
      const video = new URL(req.url, 'http://club').searchParams.get('video') ?? VIDEO;
      const { status, body: session } = await gate.answerPlayer(body, { external_id: who, video, viewer_address: req.socket.remoteAddress });
      if (session.session) watching.set(session.session, who);
      return [status, JSON.stringify(session), { 'Content-Type': 'application/json' }];
    }
    case 'POST /hooks': { // somebody has lost the pass while watching
      const event = await verifyWebhook(req.headers, body, WEBHOOK_SECRET);
      news.add(`${watching.get(event.session) ?? 'Somebody'} no longer has the pass`);
      return [204, ''];
    }
  }
  return [200, who ? film(who) : login];
}

createServer(async (req, res) => {
  const [status, body, headers] = await answer(req, await text(req)).catch((e) => [500, String(e)]);
  res.writeHead(status, { 'Content-Type': 'text/html; charset=utf-8', ...headers }).end(body);
}).listen(PORT, () => console.log(`http://localhost:${PORT}`));
