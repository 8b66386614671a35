// Calls the API of the origin that served this page.
import { anySignal } from '../../player/src/browser/standins';
import { t } from './lang';

/** An answer that says why a request failed. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly kind: string,
    detail: string,
    /** The input at fault, such as /title. */
    readonly field = '',
  ) {
    super(detail);
  }
}

/** The most that one request of an upload carries, because proxies limit request bodies. */
export const partBytes = 32 << 20;

/** Explains a 413 that is not the origin's. */
export const proxyLimit = (): string =>
  t('A proxy in front of the studio limits the size of requests. Ask the operator to raise its limit to at least {size} MiB (client_max_body_size in nginx).', { size: partBytes >> 20 });

const within = 30_000; // ms

/** Called when the origin no longer knows who asks. It resolves to whether the request is to be sent again. */
let signedOut = async (): Promise<boolean> => false;
export const onSignedOut = (then: typeof signedOut): void => {
  signedOut = then;
};

interface Options {
  signal?: AbortSignal;
  token?: string;
  headers?: Record<string, string>;
  /** The answer that a change is based on. The origin refuses the change if it would replace anything newer. */
  seen?: object | undefined;
}

const etags = new WeakMap<object, string>();

/** The window gets this event when the origin refuses a change for that reason, so that the page loads what is stored. */
export const conflictEvent = 'streamgate-conflict';

/** What `call` returns for captions. */
export interface TextFile {
  text: string;
}

/** Sends a request with a JSON body, or with a file, and returns the answer's JSON or WebVTT. A cookie says who asks, or `token`. */
export async function call<T>(method: string, path: string, body?: unknown, options: Options = {}): Promise<T> {
  const { signal, token, seen } = options;
  const etag = seen && etags.get(seen);
  const headers = { ...options.headers, ...(etag && { 'If-Match': etag }) };
  const file = body instanceof Blob;
  const late = AbortSignal.timeout(file ? 20 * within : within);
  const resp = await fetch(path, {
    method,
    headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }), ...(body !== undefined && !file && { 'Content-Type': 'application/json' }) },
    body: body === undefined ? null : file ? body : JSON.stringify(body),
    cache: 'no-store',
    signal: signal ? anySignal([signal, late]) : late,
  });
  if (!resp.ok) {
    const p = await problemOf(resp);
    const expired = p.status === 401 && !/^\/v1\/log(in|out)/.test(path);
    if (expired && (await signedOut())) return call(method, path, body, options);
    if (isConflict(p)) dispatchEvent(new Event(conflictEvent));
    throw p;
  }

  const answer = await bodyOf(resp);
  if (answer) etags.set(answer, resp.headers.get('etag') ?? '');
  return answer as T;
}

async function bodyOf(resp: Response): Promise<object | undefined> {
  const text = await resp.text();
  const type = resp.headers.get('content-type') ?? '';
  if (type.startsWith('text/vtt')) return { text };
  return text && type.includes('json') ? JSON.parse(text) : undefined;
}

async function problemOf(resp: Response): Promise<Problem> {
  const p = ((await resp.json().catch(() => ({}))) ?? {}) as Record<string, unknown>;
  if (resp.status === 413 && !p.detail) p.detail = proxyLimit();
  return new Problem(resp.status, String(p.type ?? '').split('/').pop() ?? '', String(p.detail ?? p.title ?? resp.statusText), String(p.field ?? ''));
}

/** Whether the origin does not have what was asked for. */
export const absent = (e: unknown): boolean => e instanceof Problem && e.status === 404;

/** Whether a change was refused because what it would replace has changed since it was `seen`. */
export const isConflict = (e: unknown): boolean => e instanceof Problem && e.status === 412;

/** Whether that is because the video has another file. */
export const isAboutOldFile = (e: unknown): boolean => e instanceof Problem && isConflict(e) && e.field === 'file';
