import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { growing } from './declarations.mjs';
import { extractClient, released } from './releases.mjs';
import { breaksBetween } from './surface.mjs';

const work = mkdtempSync(join(tmpdir(), 'streamgate-compat-'));
after(() => rmSync(work, { recursive: true }));

const today = join(work, 'today');
cpSync(new URL('../package', import.meta.url), today, { recursive: true });
const clientOf = (release) => extractClient(release, join(work, release));

for (const release of released) {
  test(`programs for ${release} compile with today's client and their pin`, () => {
    const breaks = breaksBetween(clientOf(release), today, release);
    assert.ok(
      breaks.length === 0,
      `${breaks.join('\n')}\nAdd an optional member instead. The enums that may grow are in declarations.mjs.`,
    );
  });
}

test('programs for the previous release need no pin', () => {
  assert.deepEqual(breaksBetween(clientOf(released.at(-1)), today), []);
});

test('the manual names each enum that may grow', () => {
  const manual = readFileSync(new URL('../../../docs/integration.md', import.meta.url), 'utf8');
  for (const name of Object.keys(growing)) assert.ok(manual.includes(`\`${name}\``), name);
});

test('the check finds what 0.5 broke', () => {
  const breaks = breaksBetween(clientOf('0.4'), clientOf('0.5')).join('\n');
  assert.match(breaks, /listPassSales\.sales\.price_wei can now be undefined/);
  assert.match(breaks, /listGrants\.grants\.kind can now be "recovered_passkey"/);
});

// A name, its type before and after a change, and what the check says.
const changes = [
  ['lostMember', '() => { a?: string }', '() => { b?: string }', '().a is gone'],
  ['lostValue', '() => "a" | "b"', '() => "a"', '() can no longer be "b"'],
  ['otherType', '() => Promise<{ a: string }[]>', '() => Promise<{ a: number }[]>', '().a can now be number'],
  ['otherEntry', '() => Record<string, string>', '() => Record<string, string | null>', '()[key] can now be null'],
  ['otherShape', '() => { a: 1 }', '() => { a: 1 } | { b: 1 }', '() has a new shape'],
  ['newRequired', '(x: { a: 1 }) => void', '(x: { a: 1; b: 1 }) => void', '(x).b is new and required'],
  ['nowRequired', '(x: { a?: 1 }) => void', '(x: { a: 1 }) => void', '(x).a can no longer be undefined'],
  ['newParameter', '() => void', '(x: 1) => void', ' needs more arguments'],
  ['narrowerMethod', '{ m(x: 1 | 2): void }', '{ m(x: 1): void }', '.m(x) can no longer be 2'],
  ['widerCallback', '(f: (x: 1) => void) => void', '(f: (x: 1 | 2) => void) => void', '(f)(x) can now be 2'],
  ['harmless', '(x: { a: 1 }) => { a?: 1 }', '(x?: { a?: 1 | 2; b?: 1 }) => { a: 1; b: 1 }'],
];

function clientWith(name, types) {
  const folder = join(work, name);
  const generics = ['Args<N>', 'Answer<N>', 'Item<N>', 'Name', 'Client', 'Lists'].map(
    (type) => `export type ${type} = any;`,
  );
  const constants = types.map(([constant, type]) => `export declare const ${constant}: ${type};`);

  mkdirSync(folder);
  writeFileSync(join(folder, 'routes.d.ts'), '');
  writeFileSync(join(folder, 'index.d.ts'), [...generics, ...constants].join('\n'));
  return folder;
}

test('the check tells each kind of break from a harmless change', () => {
  const old = clientWith('old', [...changes, ['lostExport', '1']]);
  const changed = changes.map(([name, , type]) => [name, type]);
  const want = changes.flatMap(([name, , , says]) => (says ? [name + says] : []));
  assert.deepEqual(breaksBetween(old, clientWith('new', changed)), [...want, 'lostExport is gone']);
});
