// Writes what the client knows about the API into a folder: the types of all routes, and a table with which it calls
// them. Both come from origin/api/openapi.json.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import openapiTS, { astToString } from 'openapi-typescript';
import { compatible, writePins } from './compat/declarations.mjs';

const out = process.argv[2] ?? new URL('package', import.meta.url).pathname;
const source = new URL('../../origin/api/openapi.json', import.meta.url);
const api = JSON.parse(readFileSync(source, 'utf8'));

/** Routes that are no calls with an answer: uploads are in upload.ts, and pages are for browsers. */
const leftOut = (path) => path.startsWith('/v1/uploads') || path.startsWith('/studio/') || path === '/' || path === '/openapi.json' || path === '/client.tgz' || path.startsWith('/v1/login/') || path === '/v1/logout';

const follow = (x) => (x?.$ref ? follow(x.$ref.slice(2).split('/').reduce((at, key) => at[key], api)) : x);
const json = (x) => follow(follow(x)?.content?.['application/json']?.schema);

/** Calls that change nothing, though they have a body, and sessions, which begin when a player uses them. */
const harmless = (path) => /^\/v1\/(gates:\w+|\w+:prepare|viewer_sessions)$/.test(path);

const routes = {};
for (const [path, methods] of Object.entries(api.paths)) {
  for (const [method, op] of Object.entries(methods)) {
    if (leftOut(path)) continue;
    const parameters = (op.parameters ?? []).map(follow);
    const query = parameters.filter((p) => p.in === 'query').map((p) => p.name);
    const clash = Object.keys(json(op.requestBody)?.properties ?? {}).find((name) => parameters.some((p) => p.name === name));
    if (clash) throw new Error(`${op.operationId}: "${clash}" is in the body and a parameter`);
    const answer = query.includes('page_token') ? json(op.responses['200']).properties : {};
    const items = Object.entries(answer).find(([, schema]) => follow(schema).type === 'array')?.[0];
    const once = parameters.some((p) => p.name === 'Idempotency-Key');
    routes[op.operationId] = { method: method.toUpperCase(), path, ...(query.length > 0 && { query }), ...(once && { once }), ...(harmless(path) && { harmless: true }), ...(items && { items }) };
  }
}

const note = '// Made by generate.mjs from the description of the API. Do not edit.\n';
const names = Object.keys(routes).sort();
const lists = names.filter((n) => routes[n].items);
const declarations = astToString(await openapiTS(source, { emptyObjectsUnknown: true }));
writeFileSync(join(out, 'schema.d.ts'), note + compatible(api, declarations));
writePins(out, note);
writeFileSync(join(out, 'routes.js'), `${note}export const routes = {\n${names.map((n) => `  ${n}: ${JSON.stringify(routes[n])},\n`).join('')}};\n`);
writeFileSync(
  join(out, 'routes.d.ts'),
  `${note}export interface Route {
  method: string;
  path: string;
  /** The parameters of the query. */
  query?: readonly string[];
  /** A repeated Idempotency-Key does not repeat the call. */
  once?: boolean;
  /** Repeating the call does no harm. */
  harmless?: boolean;
  /** The member of the answer with a page's items. */
  items?: string;
}
export type Name =
${names.map((n) => `  | '${n}'\n`).join('')};
/** The calls that answer with a page of a list, and the member with its items. */
export interface Lists {
${lists.map((n) => `  ${n}: '${routes[n].items}';\n`).join('')}}
export declare const routes: Record<Name, Route>;
`,
);
