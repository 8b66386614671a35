// The client of StreamGate's API for creators, for Node 18 and newer and for browsers.
import { type Answer, type Args, call, type CallOptions, type Calls, each, type Item } from './calls.js';
import { type Event, type Follow, follow } from './events.js';
import type { Options } from './http.js';
import { answerPlayer, type PlayerAnswer, type Viewer } from './player.js';
import { type Lists, type Name, routes } from './routes.js';
import { type Source, type Upload, upload } from './upload.js';

export interface UploadArgs extends Omit<Upload, 'to' | 'key' | 'title'>, Partial<Args<'createVideo'>> {}

/** A function for each route, such as createVideo({ title: 'My film' }), and what takes more than one request. */
export interface Client extends Calls {
  /** Goes through all items of a list: `for await (const video of gate.each('listVideos')) …` */
  each<N extends keyof Lists>(list: N, args?: Args<N>, options?: CallOptions): AsyncGenerator<Item<N>, void, undefined>;
  /** Yields events as they happen, and resumes after interruptions. */
  follow(filter?: Follow, signal?: AbortSignal): AsyncGenerator<Event, void, undefined>;
  /** Uploads a file. Without `video`, it makes one with the title and the gate. Resolves with the id of the video. */
  upload(file: Source, args?: UploadArgs): Promise<string>;
  /** Answers `<streamgate-player session="…">` on a page of yours. */
  answerPlayer(request: unknown, viewer: Viewer): Promise<PlayerAnswer>;
}

/** Makes a client for an origin. */
export function createClient(o: Options): Client {
  const calls = Object.fromEntries(Object.keys(routes).map((name) => [name, (args?: Record<string, unknown>, options?: CallOptions) => call(o, name as Name, args, options)])) as unknown as Calls;
  return {
    ...calls,
    each: (list, args, options) => each(o, list, args as Record<string, unknown>, options),
    follow: (filter, signal) => follow(o, filter, signal),
    async upload(file, { video, onProgress, onStart, resume, signal, filename, ...about } = {}) {
      const title = about.title ?? filename ?? (file as { name?: string }).name ?? 'Untitled';
      const into = video ?? (resume ? undefined : (await calls.createVideo({ ...about, title }, signal && { signal })).id);
      return upload(file, { to: new URL('/v1/uploads', o.url).href, key: o.key, ...(into && { video: into }), ...Object.fromEntries(Object.entries({ onProgress, onStart, resume, signal, filename }).filter(([, v]) => v !== undefined)) });
    },
    answerPlayer: (request, viewer) => answerPlayer(o, request, viewer),
  };
}

export { etagOf } from './calls.js';
export { type Options, Problem, type ProblemBody } from './http.js';
export { upload, type Source, type Upload } from './upload.js';
export { verifyWebhook, WebhookError, type WebhookEvent } from './webhook.js';
export type { components, operations, paths } from './schema.js';
export type { Answer, Args, Calls, CallOptions, Event, Follow, Item, Lists, Name, PlayerAnswer, Viewer };
