// @vitest-environment node
// Keeps features out of the pages that the oldest supported Safari lacks, going by MDN's compatibility data.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import type { CompatData, Identifier } from '@mdn/browser-compat-data';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { oldestSafari } from '../browsers.config';

/** Features that are used only where the browser has them, or whose absence does no harm. */
const optional: Record<string, string> = {
  'Uint8Array.fromHex': 'the libraries check for it',
  'Uint8Array.fromBase64': 'the libraries check for it',
  'Element.checkVisibility': 'the remote control checks for it',
  'ScreenOrientation.lock': 'full screen checks for it',
  'content-visibility': 'only delays the layout of text',
  'text-wrap': 'only balances lines',
  'scrollbar-width': 'only hides a scroll bar',
  resize: 'iOS has no handles to resize a field',
  '::-webkit-slider-thumb': 'only styles the thumb of a slider',
  '::-moz-range-thumb': 'for Firefox',
};

const web = join(import.meta.dirname, '..');
const data: CompatData = createRequire(import.meta.url)('@mdn/browser-compat-data');
const builtins: Record<string, Identifier | undefined> = { ...data.api, ...data.javascript.builtins };

/** Whether Safari on a Mac or an iPhone lacks a feature. Features that the data does not know pass. */
function isTooNew(feature: Identifier | undefined): boolean {
  const support = feature?.__compat?.support;
  if (!support) return false;
  return [support.safari, support.safari_ios].some((statements) => {
    const unprefixed = [statements ?? []].flat().filter((s) => !s.prefix && !s.alternative_name && !s.flags);
    const versions = unprefixed.map((s) => Number.parseFloat(String(s.version_added).replace('≤', '')));
    return !versions.some((version) => version <= Number(oldestSafari));
  });
}

const member = (type: string, name: string): Identifier | undefined =>
  builtins[type]?.[name] ?? builtins[type]?.[`${name}_static`];

/** The features that TypeScript sources use and Safari lacks. Types tell a method of the browser's from one of ours. */
function inSources(program: ts.Program, files: readonly string[]): [feature: string, file: string][] {
  const checker = program.getTypeChecker();
  const found: [string, string][] = [];
  const isBuiltin = (node: ts.Node): boolean =>
    !!checker
      .getSymbolAtLocation(node)
      ?.declarations?.some((d) => program.isSourceFileDefaultLibrary(d.getSourceFile()));
  const typeNames = (type: ts.Type): string[] => {
    if (type.isUnionOrIntersection()) return type.types.flatMap(typeNames);
    const apparent = checker.getApparentType(type);
    const declared = (apparent as ts.TypeReference).target ?? apparent;
    const bases = declared.isClassOrInterface() ? checker.getBaseTypes(declared) : [];
    return [apparent.getSymbol()?.name.replace(/^Readonly/, '') ?? '', ...bases.flatMap(typeNames)];
  };
  const check = (node: ts.Node): void => {
    const file = relative(web, node.getSourceFile().fileName);
    if (ts.isPropertyAccessExpression(node) && isBuiltin(node.name)) {
      const owners = [node.expression.getText(), ...typeNames(checker.getTypeAtLocation(node.expression))];
      const owner = owners.find((type) => member(type, node.name.text));
      if (owner && isTooNew(member(owner, node.name.text))) found.push([`${owner}.${node.name.text}`, file]);
    } else if (ts.isIdentifier(node) && !ts.isPartOfTypeNode(node) && !ts.isPropertyAccessExpression(node.parent)) {
      const feature = builtins[node.text] ?? data.api.Window?.[node.text];
      if (isTooNew(feature) && isBuiltin(node)) found.push([node.text, file]);
    }
    ts.forEachChild(node, check);
  };
  for (const file of files) check(program.getSourceFile(file) as ts.SourceFile);
  return found;
}

/** The same for static members in built code, which includes the libraries. */
function inScript(code: string): string[] {
  const uses = [...code.matchAll(/(?<![\w$.])([A-Z]\w+)\.(\w+)/g)];
  return uses.filter(([, type = '', name = '']) => isTooNew(member(type, name))).map(([use]) => use);
}

/** The same for properties, selectors, at-rules and functions of a style. */
function inStyle(css: string): string[] {
  const { properties, selectors, types } = data.css;
  const kinds: [RegExp, (name: string) => Identifier | undefined][] = [
    [
      /(?<=[{;]\s*)([a-z-]+)(?=:[^{}]*[;}])/g,
      (name) => (css.includes(`-webkit-${name}:`) ? undefined : properties?.[name]),
    ],
    [/::?([a-z-]+)(?=[^{};]*\{)/g, (name) => selectors?.[name]],
    [/@([a-z-]+)/g, (name) => data.css['at-rules']?.[name]],
    [/([a-z-]+)\(/g, (name) => types?.[name] ?? types?.color?.[name]],
  ];
  return kinds.flatMap(([pattern, feature]) =>
    [...css.matchAll(pattern)].filter(([, name = '']) => isTooNew(feature(name))).map(([use]) => use),
  );
}

function filesIn(folder: string, name: RegExp): string[] {
  const all = readdirSync(join(web, folder), { recursive: true }).map((file) => join(web, folder, String(file)));
  return all.filter((file) => name.test(file));
}

function programOf(files: string[]): ts.Program {
  const lib = ['lib.esnext.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts'];
  const { Bundler } = ts.ModuleResolutionKind;
  const jsx = { jsx: ts.JsxEmit.ReactJSX, jsxImportSource: 'preact' };
  return ts.createProgram(files, { lib, types: [], module: ts.ModuleKind.ESNext, moduleResolution: Bundler, ...jsx });
}

test(`the pages need nothing that Safari ${oldestSafari} lacks`, { timeout: 300_000 }, () => {
  const scan = (files: string[], find: (text: string) => string[]): [string, string][] =>
    files.flatMap((file) =>
      find(readFileSync(file, 'utf8')).map((use): [string, string] => [use, relative(web, file)]),
    );
  const sources = ['player/src', 'studio/src'].flatMap((folder) => filesIn(folder, /\.tsx?$/));
  const inlineStyles = filesIn('player/src', /\.css$/); // most of them end up inside scripts
  const found = [
    ...inSources(programOf(sources), sources),
    ...scan(filesIn('dist', /\.(js|html)$/), inScript),
    ...scan([...filesIn('dist', /\.css$/), ...inlineStyles], inStyle),
  ];
  const needed = found.filter(([feature]) => !(feature in optional));
  expect([...new Set(needed.map(([feature, file]) => `${feature} in ${file}`))]).toEqual([]);
  const unused = Object.keys(optional).filter((feature) => !found.some(([used]) => used === feature));
  expect(unused).toEqual([]);
});

test('the check finds newer features of each kind, and passes older ones', { timeout: 300_000 }, () => {
  const sample = join(import.meta.dirname, 'newer-features.ts');
  expect(inSources(programOf([sample]), [sample]).map(([feature]) => feature)).toEqual([
    'AbortSignal.any',
    'Element.checkVisibility',
    'Response.bytes',
    'requestIdleCallback',
  ]);
  expect(inScript('URL.canParse(a),Promise.withResolvers(),Object.hasOwn(a,b)')).toEqual([
    'URL.canParse',
    'Promise.withResolvers',
  ]);
  const css = 'a:has(b){text-wrap:balance;color:light-dark(red,tan)}a:popover-open{gap:0}@scope{a{color:red}}';
  expect(inStyle(css)).toEqual(['text-wrap', ':popover-open', '@scope', 'light-dark(']);
});
