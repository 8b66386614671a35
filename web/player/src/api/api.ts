// The viewers' API of an edge: typed calls, and problems (RFC 9457) as errors.
import { Account } from './account';
import type { VideoFacts } from './facts';
import type { Refusal, Transfer } from './refusaltypes';

export type * from './facts';
export type * from './refusaltypes';

export type State = 'active' | 'suspended' | 'revoked' | 'expired' | 'closed';

export interface Receipt {
  decision: string;
  rule: string;
  wallet: string;
  video: string;
  chain_id: number;
  block_number: number;
  block_hash: string;
  decided_at: string;
  node: string;
  signature?: string;
}

export interface SessionInfo {
  session: string;
  video: string;
  state: State;
  reason?: string;
  detail?: string;
  node: string;
  block_number: number;
  expires_at: string;
  receipt?: Receipt;
  transfer?: Transfer;
  right_ends_at?: string; // of a subscription or rental; while revoked, only if that is why
  upcoming?: boolean; // the video has not started
  public?: boolean;
}

export interface Opened extends SessionInfo {
  hls: string;
  /** The same in AV1, if the video has it. */
  hls_av1?: string;
  events: string;
  /** The first files that a player needs, relative to `hls`. */
  start?: string[];
  /** The small ones of these files, in base64. */
  files?: Record<string, string>;
  /** Other edges that serve the same paths. */
  edges?: string[];
  /** The renewed login, for clients that use a bearer token. */
  login?: { token: string };
}

export interface DemoConfig {
  wallets: { name: string; address: `0x${string}`; key: `0x${string}` }[];
  contract: `0x${string}`;
  token_id: string;
  chain_id: number;
  rpc: string;
}

/** A message to sign. A claim, if present, must be returned with the signature. */
export interface Challenge {
  message: string;
  expires_at: string;
  claim?: string;
}

/** A refusal in the server's words. `kind` is the last part of the problem's type. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly kind: string,
    detail: string,
    readonly rule = '',
    readonly satisfy = '',
    readonly receipt?: Receipt,
    /** How long to wait before the next request, in ms. */
    readonly retryAfter = 0,
    /** Edges with free capacity, best first, if this one is full. */
    readonly edges: readonly string[] = [],
    /** The account that signed, if it is not the one that the message names. */
    readonly signer = '',
    /** Opens the video at one of `edges`, without signing in there. */
    readonly token = '',
    /** The name that all edges share, where the viewer may be signed in. */
    readonly shared = '',
    /** What else the server says about a refusal by the gate. */
    readonly refusal?: Refusal,
  ) {
    super(detail);
  }
}

/** The kind of the player's own refusal of a session. */
export const otherVideo = 'other-video';

/** Upper bound for any Retry-After. */
const maxRetryAfter = 120_000; // ms

/** A Retry-After in ms, 0 for none. Up to a second of random delay spreads clients that got the same value. */
export function retryAfter(value: string | null): number {
  const seconds = Number(value);
  return seconds > 0 ? Math.min(seconds * 1000, maxRetryAfter) + Math.random() * 1000 : 0;
}

/** Turns any error response into a Problem. */
export async function problemOf(resp: Response): Promise<Problem> {
  const after = retryAfter(resp.headers.get('retry-after'));
  try {
    const p = (await resp.json()) as Record<string, unknown>;
    const kind = String(p.type ?? '').split('/').pop() || `status-${resp.status}`;
    return new Problem(resp.status, kind, String(p.detail ?? p.title ?? resp.statusText), String(p.rule ?? ''), String(p.satisfy ?? ''), p.receipt as Receipt | undefined, after, Array.isArray(p.edges) ? p.edges.map(String) : [], String(p.signer ?? ''), String(p.token ?? ''), String(p.shared ?? ''), p as Refusal);
  } catch {
    return new Problem(resp.status, `status-${resp.status}`, resp.statusText, '', '', undefined, after);
  }
}

const callTimeout = 15_000;
const waitTimeout = 40_000; // for a request that waits for a pass
/** How many edges are tried if one is full. */
const mostEdges = 3;
/** After this long without an answer the page tries another edge. */
const askTimeout = 3_000;

/** Sends a request with the options that all API calls share. */
export async function request(method: string, url: string, headers: Record<string, string> = {}, body?: string, within = callTimeout): Promise<Response> {
  // These are often refused, which browsers would log as an error. At another origin, the header would cost a preflight.
  // In a sandbox, window.origin is opaque, and our own edge is another origin too.
  const quiet = /^\/(demo\/|v1\/videos:opened|v1\/library|v1\/videos\/[^/]+\/s(ession|ale)s)/.test(url.replace(window.origin, ''));
  const resp = await fetch(url, { method, headers: quiet ? { ...headers, 'Suppress-Status': '1' } : headers, body: body ?? null, credentials: 'same-origin', cache: 'no-store', signal: AbortSignal.timeout(within) });
  const status = Number(resp.headers.get('Suppressed-Status'));
  return status ? new Response(await resp.text(), { status, headers: resp.headers }) : resp;
}

/** How the page around the player affects API calls. */
export interface ApiOptions {
  account?: Account;
  /** On pages of other sites: requests must name the video, so that the edge knows whether its creator allows the site. */
  foreign?: boolean;
  /** An address of the site around the player. Its backend opens sessions there for viewers who are signed in at the site. */
  backend?: string;
  /** The origin of the site around our frame. */
  site?: string;
}

/** The API of an edge. `begun` is a request that startup.ts has already sent. */
export class Api {
  private readonly account: Account;
  private readonly site: string;
  readonly about: string; // added to requests that sign in
  private readonly backend: string; // of the site around the player, if that opens the sessions

  /** `edge` is the edge's origin, `video` the one that is watched. */
  constructor(
    private readonly edge: string = location.origin,
    readonly options: ApiOptions = {},
    video = '',
  ) {
    this.account = options.account ?? new Account();
    this.site = options.site ? `site=${encodeURIComponent(options.site)}` : '';
    this.backend = options.backend ?? '';
    this.about = options.foreign ? `?video=${encodeURIComponent(video)}` : '';
  }

  /** Whether this page has a login of its own, or the site opens the sessions. The browser may have another login in a cookie. */
  get signedIn(): boolean {
    return this.backend !== '' || this.account.token !== '';
  }

  /** Calls `tell` when a player of this page signs in or out, until `off`. */
  onLogin(tell: () => void, off: AbortSignal): void {
    this.account.listen(tell, off);
  }

  /** Forgets a login that the edge no longer accepts. If the site opens the sessions, the login is that of other players. */
  forget(): void {
    if (!this.backend) this.account.token = '';
  }

  /** The path that opens sessions. */
  sessions(video: string, parameter = ''): string {
    if (this.backend) {
      const url = new URL(this.backend);
      if (!url.searchParams.has('video')) url.search += `${url.search && '&'}video=${encodeURIComponent(video)}`;
      return url.href;
    }

    const query = [this.site, this.early && `early=${this.early}`, parameter].filter(Boolean).join('&');
    return `/v1/videos/${encodeURIComponent(video)}/sessions${query && '?'}${query}`;
  }

  /** For an announced video: whether requests open a session that waits, or only ask what the gate will decide. */
  early: 'session' | 'true' | undefined;

  /** The headers that prove the login. */
  headers(): Record<string, string> {
    return this.account.token ? { Authorization: `Bearer ${this.account.token}` } : {};
  }

  /** The address of a path at the edge. */
  url(path: string): string {
    return new URL(path, this.edge).href;
  }

  async video(id: string, begun?: Promise<Response>): Promise<VideoFacts> {
    // Without the login: on other sites, its header would cost a further request.
    return read(await (begun ?? request('GET', this.url(`/v1/videos/${encodeURIComponent(id)}`))));
  }

  /** The facts again, with the names and sales that the edge was still reading. */
  named(id: string): Promise<VideoFacts> {
    return this.video(id, request('GET', this.url(`/v1/videos/${encodeURIComponent(id)}?wait=names`)));
  }

  /** The demo's wallets, or null outside the demo. */
  async demo(begun?: Promise<Response>): Promise<DemoConfig | null> {
    try {
      return await read(await (begun ?? this.send('GET', '/demo/config.json')));
    } catch (e) {
      if (e instanceof Problem && e.status === 404) return null;
      throw e;
    }
  }

  /** Signs in: gets a message, has it signed and exchanges it for a token. */
  async signIn(address: string, chain: number, sign: (message: string) => Promise<string>): Promise<void> {
    const challenge = await this.challenge(address, chain, false);
    await this.verify(challenge, await sign(challenge.message));
  }

  /** Gets a message to sign. It is valid for longer if several owners of a contract account must sign. */
  async challenge(address: string, chain: number, contract: boolean): Promise<Challenge> {
    const plain = { address, chain_id: chain };
    if (this.backend) return this.call('POST', this.backend, { ...plain, contract_account: contract });
    return this.call('POST', `/v1/auth/nonce${this.about}`, { ...plain, ...(contract && { contract_account: true }) });
  }

  /** Exchanges a signed message for a token. */
  async verify({ message, claim }: Challenge, signature: string): Promise<void> {
    const signed = { message, signature, ...(claim && { claim }) };
    if (this.backend) await this.call('POST', this.backend, signed); // links the wallet to the viewer's account at the site
    else this.account.token = (await this.call<{ token: string }>('POST', `/v1/auth/verify${this.about}`, signed)).token;
  }

  /** Gets a code with which a frame can take over this browser's login. */
  async makeCode(challenge: string): Promise<{ code: string }> {
    return this.call('POST', '/v1/auth/codes', { challenge });
  }

  /** Signs in with a code and the secret that it was made for. */
  async useCode(code: string, secret: string): Promise<void> {
    this.account.token = (await this.call<{ token: string }>('POST', '/v1/auth/codes/use', { code, secret })).token;
  }

  /** Ends the login and all its sessions on every edge. After a failure the token is kept, for the next attempt. */
  async signOut(): Promise<void> {
    await endLogin(this.url(`/v1/auth/logout${this.about}`), this.headers());
    this.forget();
  }

  /** Ends the login of another screen. */
  async signOutWith(token: string): Promise<void> {
    await endLogin(this.url('/v1/auth/logout'), bearer(token));
  }

  /** Opens a session. Without a token, the login cookie is used. If the edge is full, opens it at another one. */
  async open(video: string, begun?: Promise<Response>, parameter = ''): Promise<Opened> {
    const path = this.sessions(video, parameter);
    try {
      const opened = await read<Opened>(await (begun ?? this.send('POST', path)));
      if (this.account.token && opened.login) this.account.token = opened.login.token;
      return this.checked(opened, video);
    } catch (e) {
      if (e instanceof Problem && e.edges.length > 0) return this.checked(await elsewhere(path, e), video);
      throw e;
    }
  }

  /** Closes and refuses a session that a site's backend has opened for another video. */
  private checked(opened: Opened, video: string): Opened {
    if (!this.backend || !opened.video || opened.video === video) return opened;
    this.closeOnUnload(opened.events);
    throw new Problem(409, otherVideo, 'This site opened another video than the one on this page.');
  }

  /** Signs in with a token that another device approved. Browsers also have it as a cookie. */
  use(token = ''): void {
    this.account.token = token;
  }

  /** Opens a session as soon as the gate admits the wallet. Fails with the latest refusal if that takes too long. */
  async openWhenAdmitted(video: string): Promise<Opened> {
    return this.checked(await this.call('POST', this.sessions(video, 'wait=20'), undefined, waitTimeout), video);
  }

  /** The state of a session. The URL of its events carries the ticket. */
  async info(events: string): Promise<SessionInfo> {
    return this.call('GET', events.replace('/events?', '?'), undefined, askTimeout);
  }

  async close(events: string): Promise<void> {
    await this.call('DELETE', events.replace('/events?', '?'));
  }

  /** Ends a session while the page unloads, which frees its seat at once. */
  closeOnUnload(events: string): void {
    void fetch(events.replace('/events?', '?'), { method: 'DELETE', keepalive: true, credentials: 'same-origin' }).catch(() => undefined);
  }

  async call<T>(method: string, url: string, body?: unknown, within = callTimeout): Promise<T> {
    return read(await this.send(method, url, body, within));
  }

  private send(method: string, url: string, body?: unknown, within = callTimeout): Promise<Response> {
    const to = this.url(url);
    // Requests for a session at another edge carry the ticket.
    const headers = new URL(to).origin === this.edge ? this.headers() : {};
    if (body === undefined) return request(method, to, headers, undefined, within);
    headers['Content-Type'] = 'application/json';
    return request(method, to, headers, JSON.stringify(body), within);
  }
}

const bearer = (token: string) => ({ Authorization: `Bearer ${token}` });

/** Signs out. If that edge reaches no origin, repeats it at the others, or at the same address behind a balancer. */
async function endLogin(url: string, headers: Record<string, string>): Promise<void> {
  const resp = await request('POST', url, headers);
  if (resp.status === 401) return; // the login has ended already
  await read(resp);
  const list = (name: string) => resp.headers.get(`Streamgate-${name}`)?.split(', ');
  if (!list('Sign-Out')) return;
  const { origin, pathname, search } = new URL(url);
  for (const edge of list('Edges') ?? [origin]) {
    for (const login of list('Tokens')?.map(bearer) ?? [headers]) {
      // The requests outlive the page, and nobody waits for them.
      fetch(edge + pathname + search, { method: 'POST', headers: login, keepalive: true }).catch(() => undefined);
    }
  }
}

/** Opens a session at one of the edges that a full one named. */
async function elsewhere(path: string, full: Problem): Promise<Opened> {
  for (const edge of full.edges.slice(0, mostEdges)) {
    try {
      return await read(await request('POST', new URL(path, edge).href, full.token ? bearer(full.token) : {}));
    } catch (e) {
      if (e instanceof Problem && e.status === 403) throw e; // the gate decides the same everywhere
    }
  }
  throw full;
}

/** The body of a response. Throws a Problem for an error status. */
async function read<T>(resp: Response): Promise<T> {
  if (!resp.ok) throw await problemOf(resp);
  return (resp.status === 204 ? undefined : await resp.json()) as T;
}
