// The client of StreamGate's API for creators, for Node 18 and newer and for browsers.
import { call, each } from './calls.js';
import { follow } from './events.js';
import { answerPlayer } from './player.js';
import { routes } from './routes.js';
import { upload } from './upload.js';
/** Makes a client for an origin. */
export function createClient(o) {
    const calls = Object.fromEntries(Object.keys(routes).map((name) => [name, (args, options) => call(o, name, args, options)]));
    return {
        ...calls,
        each: (list, args, options) => each(o, list, args, options),
        follow: (filter, signal) => follow(o, filter, signal),
        async upload(file, { video, onProgress, onStart, resume, signal, filename, ...about } = {}) {
            const title = about.title ?? filename ?? file.name ?? 'Untitled';
            const into = video ?? (resume ? undefined : (await calls.createVideo({ ...about, title }, signal && { signal })).id);
            return upload(file, { to: new URL('/v1/uploads', o.url).href, key: o.key, ...(into && { video: into }), ...Object.fromEntries(Object.entries({ onProgress, onStart, resume, signal, filename }).filter(([, v]) => v !== undefined)) });
        },
        answerPlayer: (request, viewer) => answerPlayer(o, request, viewer),
    };
}
export { etagOf } from './calls.js';
export { Problem } from './http.js';
export { upload } from './upload.js';
export { verifyWebhook, WebhookError } from './webhook.js';
