// One typed function for each route of the API. All parameters of a call, from its path, its query and its body, are
// members of one argument.
import { send } from './http.js';
import { routes } from './routes.js';
const etags = new WeakMap();
/** The ETag that came with an answer, if any. */
export const etagOf = (answer) => etags.get(answer);
function withETag(answer, headers) {
    const etag = headers.get('etag');
    if (etag)
        etags.set(answer, etag);
    return answer;
}
/** Frees the caller's signal from the body of a file that nobody reads any more. */
const bodies = new FinalizationRegistry((free) => free());
/** Calls a route by its name. */
export async function call(o, name, args = {}, options = {}) {
    const { method, path, query = [], once, harmless } = routes[name];
    const rest = { ...args };
    const take = (key) => {
        const value = rest[key];
        delete rest[key];
        return value;
    };
    const at = path.replace(/\{(\w+)\}/g, (_, key) => {
        const value = take(key);
        if (value === undefined || value === '')
            throw new TypeError(`${name}: "${key}" is missing`);
        return encodeURIComponent(String(value));
    });
    const search = String(new URLSearchParams(query.flatMap((key) => [take(key)].flat().map((value) => [key, value])).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]]))));
    const headers = once ? { 'Idempotency-Key': options.idempotencyKey ?? random() } : {};
    if (options.ifMatch)
        headers['If-Match'] = options.ifMatch;
    const file = rest.body;
    let body;
    if (file !== undefined) {
        body = file;
        headers['Content-Type'] = typeof rest.type === 'string' ? rest.type : file.type || 'application/octet-stream';
    }
    else if (method !== 'GET' && method !== 'DELETE') {
        body = JSON.stringify(rest);
        headers['Content-Type'] = 'application/json';
    }
    const { signal } = options;
    const end = new AbortController(); // of this call, so that nothing of it stays at a signal that many calls have
    const stop = () => end.abort(signal?.reason);
    const free = () => signal?.removeEventListener('abort', stop);
    if (signal?.aborted)
        stop();
    signal?.addEventListener('abort', stop);
    let unread = false;
    try {
        const answer = await send(o, { method, path: `${at}${search && `?${search}`}`, headers, ...(body !== undefined && { body }), signal: end.signal, repeatable: once === true || harmless === true || method === 'GET' || method === 'PUT' });
        if (answer.status === 204)
            return undefined;
        if (answer.headers.get('content-type')?.startsWith('application/json'))
            return withETag(await answer.json(), answer.headers);
        if (answer.body) {
            unread = true; // the signal still ends it
            bodies.register(answer.body, free); // callers may keep the body alone
        }
        return withETag(answer, answer.headers);
    }
    finally {
        if (!unread)
            free();
    }
}
/** Goes through all items of a list, page by page. */
export async function* each(o, name, args = {}, options = {}) {
    for (let token;;) {
        const page = (await call(o, name, token ? { ...args, page_token: token } : args, options));
        yield* page[routes[name].items ?? ''];
        token = page.next_page_token;
        if (!token)
            return;
    }
}
/** A key that no other call has. */
function random() {
    return Array.from({ length: 4 }, () => Math.random().toString(36).slice(2, 10)).join('');
}
