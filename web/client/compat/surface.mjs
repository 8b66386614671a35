// Compares everything that two builds of the client export.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { Comparison, READ, WRITE } from './compare.mjs';

const options = { strict: true, module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ES2022, types: [] };

/** The exported types that programs only fill in. */
const written = new Set([
  'Args',
  'CallOptions',
  'Follow',
  'Name',
  'Options',
  'Source',
  'Upload',
  'UploadArgs',
  'Viewer',
]);

/** Writes a module with the client's exports, in which each generic one is replaced by all its instances. */
function writeSurface(folder) {
  const lists = [...readFileSync(join(folder, 'routes.d.ts'), 'utf8').matchAll(/^ {2}(\w+): '/gm)].map(
    (match) => match[1],
  );
  const file = join(folder, 'surface.d.ts');
  writeFileSync(
    file,
    `import type * as api from './index.js';
    export * from './index.js';
    declare const client: api.Client;
    export type Args = { [N in api.Name]?: api.Args<N> };
    export type Answer = { [N in api.Name]: api.Answer<N> };
    export type Item = { [N in keyof api.Lists]: api.Item<N> };
    export type each = { ${lists.map((name) => `${name}: typeof client.each<'${name}'>`).join(';')} };`,
  );
  return file;
}

function exportsOf(program, file) {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const [error] = program.getSemanticDiagnostics(source);
  if (error) throw new Error(`${file}: ${ts.flattenDiagnosticMessageText(error.messageText, '\n')}`);

  const types = new Map();
  for (const exported of checker.getExportsOfModule(checker.getSymbolAtLocation(source))) {
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    types.set(
      exported.name,
      symbol.flags & ts.SymbolFlags.Value ? checker.getTypeOfSymbol(symbol) : checker.getDeclaredTypeOfSymbol(symbol),
    );
  }
  return types;
}

const pinFiles = (folder, pin) => (pin ? [join(folder, `pin-${pin}.d.ts`)] : []);

/** Lists what compiles with the client in one folder and its pin, but not with another. It writes a file into each folder. */
export function breaksBetween(oldFolder, newFolder, oldPin, newPin) {
  const surfaces = [oldFolder, newFolder].map(writeSurface);
  const pins = [...pinFiles(oldFolder, oldPin), ...pinFiles(newFolder, newPin)];
  const program = ts.createProgram([...surfaces, ...pins], options);
  const [old, now] = surfaces.map((file) => exportsOf(program, file));

  const comparison = new Comparison(program);
  for (const [name, type] of old) {
    if (now.has(name)) comparison.compare(name, type, now.get(name), written.has(name) ? WRITE : READ);
    else comparison.breaks.push(`${name} is gone`);
  }
  return comparison.breaks;
}
