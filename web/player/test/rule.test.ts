import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import type { Refusal, Requirement } from '../src/api/api';
import type { Needs } from '../src/pass/rule';
import { blank } from '../src/state';
import { textOf } from '../src/card/texts';

const json = (path: string) => JSON.parse(readFileSync(join(__dirname, path), 'utf8'));
const edge = '../../../edge/pages/gateinfo';
const cases: { needs: Needs; says: Record<string, string> }[] = json(`${edge}/testdata/sentences.json`);
const phrases: Record<string, Record<string, string>> = json(`${edge}/phrases.json`);

afterEach(() => vi.restoreAllMocks());

for (const language of readdirSync(join(__dirname, '../src/lang')).map((f) => f.slice(0, 2))) {
  it(`pages and link previews say the same in ${language}`, async () => {
    vi.resetModules();
    vi.spyOn(navigator, 'languages', 'get').mockReturnValue([language]);
    await import(`../src/lang/${language}.json`); // a slow first load would leave the page in English
    await (await import('../src/lang')).translated();
    const { audienceText } = await import('../src/pass/rule');
    for (const { needs, says } of cases.filter((c) => c.says[language]))
      expect(audienceText({ words: '', needs })).toBe(says[language]);
    if (language === 'en') return;
    const words = json(`../src/lang/${language}.json`);
    expect(phrases[language]).toEqual(
      Object.fromEntries(Object.keys(phrases.de ?? {}).map((english) => [english, words[english]])),
    );
  });
}

it('a refusal says what the wallet lacks', () => {
  const title = (refusal: Refusal): string => textOf({ ...blank, phase: 'denied', refusal }).title;
  const lacks = (r: Partial<Requirement>): string =>
    title({ rules: [{ rule: 'erc721', name: 'Workshop Pass', held: '0', needed: '1', enough: false, ...r }] });
  expect(lacks({})).toBe('This wallet has no Workshop Pass');
  expect(lacks({ name: 'The Night Club' })).toBe('This wallet has no Night Club');
  expect(lacks({ name: '' })).toBe('This wallet has no pass');
  expect(lacks({ held: '1', token_ids: ['7'] })).toBe('This wallet has a different Workshop Pass');
  expect(lacks({ rule: 'erc20', symbol: 'YH', held: '12', needed: '50' })).toBe('This wallet does not have enough YH');
  expect(lacks({ rule: 'erc5643', held: '1' })).toBe('This wallet has no valid Workshop Pass');
  expect(lacks({ rule: 'allow' })).toBe('This wallet is not on the list');
  expect(title({})).toBe('This wallet may not watch');
});

it('a cut-off says whether the pass moved or the rule changed', () => {
  const needs: Needs = { kind: 'pass', chain: 1, contract: '0xAB', name: 'Workshop Pass' };
  const transfer = { chain: 1, contract: '0xab', token_id: '212', to: '0xb0', block_number: 9, took_ms: 4 };
  expect(textOf({ ...blank, phase: 'revoked', transfer }, { needs, at: 767 }).text).toMatch(
    /^Workshop Pass no\. 212 left this wallet at .+ continues from 12:47\.$/,
  );
  expect(textOf({ ...blank, phase: 'revoked', reason: 'gate-changed' }, { needs }).title).toBe(
    'The creator changed who may watch',
  );
});
