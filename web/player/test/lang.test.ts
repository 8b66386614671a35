import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { choose } from '../src/text/translator';

type Entry = string | Record<string, string>;
const src = join(__dirname, '../src');
const read = (file: string): Record<string, Entry> => JSON.parse(readFileSync(join(src, 'lang', file), 'utf8'));
const languages = readdirSync(join(src, 'lang')).filter((f) => f !== 'en.json');

const sources = readdirSync(src, { recursive: true }).map(String).filter((f) => f.endsWith('.ts')).map((f) => readFileSync(join(src, f), 'utf8')).join('\n');
const pages = readdirSync(join(src, '..')).filter((f) => f.endsWith('.html')).map((f) => readFileSync(join(src, '..', f), 'utf8')).join('\n');

/** The sentences that are certainly shown: t('…'), the labels of buttons, and marked elements of pages. */
const shown = [...sources.matchAll(/(?:\bt\(\s*|\blabel(?::| =) |\bretry\()'([^']+)'/g), ...pages.matchAll(/ data-t(?:="")?[^>]*>([^<]+)</g)].map((m) => (m[1] ?? '').trim());
const used = (english: string): boolean => sources.includes(`'${english}'`) || pages.includes(`>${english}<`);

const values = (text: string): string[] => [...text.matchAll(/\{\w+\}/g)].map(String).sort();

for (const file of languages) {
  it(`${file} has every sentence, and no other`, () => {
    const words = read(file);
    expect(shown.filter((s) => !(s in words))).toEqual([]);
    expect(Object.keys(words).filter((s) => !used(s))).toEqual([]);
    for (const [english, entry] of Object.entries(words)) {
      const forms = typeof entry === 'string' ? [entry] : Object.values(entry);
      for (const text of forms) {
        expect(text.trim(), english).not.toBe('');
        if (typeof entry === 'string') expect(values(text), english).toEqual(values(english));
      }
      // Plural forms as the language has them.
      if (typeof entry !== 'string') expect(Object.keys(entry).sort(), english).toEqual([...new Intl.PluralRules(file.slice(0, 2)).resolvedOptions().pluralCategories].sort());
    }
  });
}

/** Names that are the same in every language, a reason that only wallet apps read, and files that only the demo uses. */
const names = /^(BNB Chain|\w+ Wallet|User disconnected\.)$/;
const ofDemo = /^demo|\/omitted\//;

/** The texts of a file that read like English sentences or labels: they begin with a capital letter and have several words. */
function english(file: string): string[] {
  const out: string[] = [];
  const visit = (n: ts.Node): void => {
    const text = ts.isStringLiteralLike(n) ? n.text : ts.isTemplateExpression(n) ? [n.head, ...n.templateSpans.map((s) => s.literal)].map((part) => part.text).join('…') : '';
    if (/^…?\s?\p{Lu}\p{L}*,? .*\p{L}{2}/u.test(text) && !names.test(text)) out.push(text);
    ts.forEachChild(n, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(join(src, file), 'utf8'), ts.ScriptTarget.Latest));
  return out;
}

it('no sentence is shown in English only', () => {
  const words = read('de.json');
  const files = readdirSync(src, { recursive: true }).map(String).filter((f) => f.endsWith('.ts') && !ofDemo.test(f));
  expect(files.flatMap((f) => english(f).filter((s) => !(s in words)).map((s) => `${f}: ${s}`))).toEqual([]);
});

it('the first language that the player speaks is chosen', () => {
  expect(choose(['nl', 'pt-BR', 'en'], ['de', 'pt'])).toBe('pt');
  expect(choose(['en-GB', 'de'], ['de'])).toBe('en');
  expect(choose(['zh-Hant-TW'], ['zh'])).toBe('zh');
  expect(choose(['nl'], ['de'])).toBe('en');
});
