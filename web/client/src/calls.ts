// One typed function for each route of the API. All parameters of a call, from its path, its query and its body, are
// members of one argument.
import { type Options, send } from './http.js';
import { type Lists, type Name, type Route, routes } from './routes.js';
import type { operations } from './schema.js';

/** A file: a poster, captions or an archive. */
export interface File {
  body: Blob | ArrayBuffer | Uint8Array | string;
  /** Its media type, such as image/jpeg. */
  type?: string;
}

export interface CallOptions {
  signal?: AbortSignal;
  /** Repeats the answer of an earlier call with the same key. By default, each call has one of its own. */
  idempotencyKey?: string;
  /** An ETag from `etagOf`. The call fails with 412 if it would replace something that has changed since. */
  ifMatch?: string | undefined;
}

const etags = new WeakMap<object, string>();

/** The ETag that came with an answer, if any. */
export const etagOf = (answer: object): string | undefined => etags.get(answer);

function withETag(answer: object, headers: Headers): object {
  const etag = headers.get('etag');
  if (etag) etags.set(answer, etag);
  return answer;
}

type Empty = Record<never, never>;
type Part<O, K extends 'path' | 'query'> = O extends { parameters: { [k in K]?: infer P } } ? (P extends object ? P : Empty) : Empty;
type Json<B> = B extends { content: { 'application/json': infer J } } ? J : never;
type Body<O> = O extends { requestBody?: infer B } ? (NonNullable<B> extends never ? Empty : [Json<NonNullable<B>>] extends [never] ? File : Exclude<keyof (NonNullable<B> & { content: object })['content'], 'application/json'> extends never ? Json<NonNullable<B>> : Json<NonNullable<B>> | File) : Empty;
type Flat<T> = { [K in keyof T]: T[K] };

/** The argument of a call. */
export type Args<N extends Name> = Flat<Part<operations[N], 'path'> & Part<operations[N], 'query'>> & Body<operations[N]>;

type Success<R> = R extends { 200: infer A } | { 201: infer A } | { 202: infer A } ? A : never;
type Content<A> = [A] extends [never] ? undefined : A extends { content: infer C } ? (C extends { 'application/json': infer J } ? J : C extends object ? Response : undefined) : undefined;

/** What a call resolves with: the JSON of the answer, nothing, or the whole answer if it is a file. */
export type Answer<N extends Name> = Content<Success<operations[N]['responses']>>;

/** An item of a list. */
export type Item<N extends keyof Lists> = Answer<N> extends infer A ? (Lists[N] extends keyof A ? (A[Lists[N]] extends readonly (infer I)[] ? I : never) : never) : never;

/** The call has no required parameter. */
type Optional<N extends Name> = Partial<Args<N>> extends Args<N> ? true : false;

export type Calls = {
  [N in Name]: Optional<N> extends true ? (args?: Args<N>, options?: CallOptions) => Promise<Answer<N>> : (args: Args<N>, options?: CallOptions) => Promise<Answer<N>>;
};

/** Frees the caller's signal from the body of a file that nobody reads any more. */
const bodies = new FinalizationRegistry<() => void>((free) => free());

/** Calls a route by its name. */
export async function call(o: Options, name: Name, args: Record<string, unknown> = {}, options: CallOptions = {}): Promise<unknown> {
  const { method, path, query = [], once, harmless }: Route = routes[name];
  const rest = { ...args };
  const take = (key: string): unknown => {
    const value = rest[key];
    delete rest[key];
    return value;
  };
  const at = path.replace(/\{(\w+)\}/g, (_, key: string) => {
    const value = take(key);
    if (value === undefined || value === '') throw new TypeError(`${name}: "${key}" is missing`);
    return encodeURIComponent(String(value));
  });
  const search = String(new URLSearchParams(query.flatMap((key) => [take(key)].flat().map((value) => [key, value] as const)).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]]))));
  const headers: Record<string, string> = once ? { 'Idempotency-Key': options.idempotencyKey ?? random() } : {};
  if (options.ifMatch) headers['If-Match'] = options.ifMatch;
  const file = rest.body as File['body'] | undefined;
  let body: BodyInit | undefined;
  if (file !== undefined) {
    body = file as BodyInit;
    headers['Content-Type'] = typeof rest.type === 'string' ? rest.type : (file as Blob).type || 'application/octet-stream';
  } else if (method !== 'GET' && method !== 'DELETE') {
    body = JSON.stringify(rest);
    headers['Content-Type'] = 'application/json';
  }
  const { signal } = options;
  const end = new AbortController(); // of this call, so that nothing of it stays at a signal that many calls have
  const stop = (): void => end.abort(signal?.reason);
  const free = (): void => signal?.removeEventListener('abort', stop);
  if (signal?.aborted) stop();
  signal?.addEventListener('abort', stop);
  let unread = false;
  try {
    const answer = await send(o, { method, path: `${at}${search && `?${search}`}`, headers, ...(body !== undefined && { body }), signal: end.signal, repeatable: once === true || harmless === true || method === 'GET' || method === 'PUT' });
    if (answer.status === 204) return undefined;
    if (answer.headers.get('content-type')?.startsWith('application/json')) return withETag(await answer.json(), answer.headers);
    if (answer.body) {
      unread = true; // the signal still ends it
      bodies.register(answer.body, free); // callers may keep the body alone
    }
    return withETag(answer, answer.headers);
  } finally {
    if (!unread) free();
  }
}

/** Goes through all items of a list, page by page. */
export async function* each<N extends keyof Lists>(o: Options, name: N, args: Record<string, unknown> = {}, options: CallOptions = {}): AsyncGenerator<Item<N>, void, undefined> {
  for (let token: unknown; ; ) {
    const page = (await call(o, name, token ? { ...args, page_token: token } : args, options)) as Record<string, unknown>;
    yield* page[routes[name].items ?? ''] as Item<N>[];
    token = page.next_page_token;
    if (!token) return;
  }
}

/** A key that no other call has. */
function random(): string {
  return Array.from({ length: 4 }, () => Math.random().toString(36).slice(2, 10)).join('');
}
