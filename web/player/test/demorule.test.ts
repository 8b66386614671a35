import { expect, test } from 'vitest';
import { readRule } from '../src/demo/rule';

const pass = (contract: string, more = {}) => ({ erc721: { chain: 5, contract, ...more } });

test.each([
  ['an open video', { public: true }, { open: true, passes: [], simple: false }],
  ['an unknown rule', undefined, { open: false, passes: [], simple: false }],
  ['a list of wallets', { any: [{ allow: ['0x0'] }] }, { open: false, passes: [], simple: false }],
  [
    'one token',
    { any: [pass('0xA', { token_ids: ['1'], min: 1 })] },
    { open: false, passes: [{ contract: '0xA', ids: ['1'] }], simple: true },
  ],
  ['two of a kind', pass('0xA', { min: 2 }), { open: false, passes: [{ contract: '0xA' }], simple: false }],
  [
    'another chain',
    { all: [pass('0xA', { chain: 1 }), { any: [pass('0xB')] }] },
    { open: false, passes: [{ contract: '0xB' }], simple: false },
  ],
  [
    'a contract twice',
    { any: [pass('0xA', { token_ids: ['1'] }), pass('0xa', { token_ids: ['2'] })] },
    { open: false, passes: [{ contract: '0xa', ids: ['1', '2'] }], simple: false },
  ],
  [
    'any token, then one',
    { any: [pass('0xA'), pass('0xA', { token_ids: ['2'] })] },
    { open: false, passes: [{ contract: '0xA' }], simple: false },
  ],
])('the panel reads %s', (_, rule, want) => {
  expect(readRule(rule, 5)).toEqual(want);
});
