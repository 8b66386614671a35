import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { growing } from './declarations.mjs';
import { extractPreviousClient, previous } from './releases.mjs';
import { breaksBetween } from './surface.mjs';

const work = mkdtempSync(join(tmpdir(), 'streamgate-compat-'));
after(() => rmSync(work, { recursive: true }));

const today = join(work, 'today');
cpSync(new URL('../package', import.meta.url), today, { recursive: true });
const released = extractPreviousClient(join(work, 'released'));

/** Breaks that are intended, as the comparison words them. The changelog has each under "Required actions". */
const intended = new Set([
  'Args.finishUpgrade is gone',
  'Answer.finishUpgrade is gone',
  'Calls.finishUpgrade is gone',
  'createClient().finishUpgrade is gone',
  'components.schemas.FinishUpgradeRequest is gone',
  'operations.finishUpgrade is gone',
  'paths./v1/cluster:finishUpgrade is gone',
  'Name can no longer be "finishUpgrade"',
]);

/** pin/latest asks for new values. The test of the release's own pin checks that only the growing enums get any. */
const addsValues = (line) => / can now be "[^"]+"(, "[^"]+")*$/.test(line);

for (const pin of [undefined, previous, 'latest']) {
  test(`programs for ${previous} compile with today's client and ${pin ? `pin/${pin}` : 'no pin'}`, () => {
    const isAccepted = (line) => intended.has(line) || (pin === 'latest' && addsValues(line));
    const breaks = breaksBetween(released, today, pin, pin).filter((line) => !isAccepted(line));
    assert.ok(
      breaks.length === 0,
      `${breaks.join('\n')}\nAdd an optional member instead. The enums that may grow are in declarations.mjs.`,
    );
  });
}

test('the manual names each enum that may grow', () => {
  const manual = readFileSync(new URL('../../../docs/integration.md', import.meta.url), 'utf8');
  for (const name of Object.keys(growing)) assert.ok(manual.includes(`\`${name}\``), name);
});

test('the check finds the breaks that the pins prevent', () => {
  const breaks = breaksBetween(released, today, undefined, 'latest').join('\n');
  assert.match(breaks, /\.price_wei can now be undefined/);
  assert.match(breaks, /listGrants\.grants\.kind can now be .*"royalty"/);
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
