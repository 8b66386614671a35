import { expect, test } from 'vitest';
import { type Holding, keptIn } from '../src/customers/words';
import { type ListAnswer, queryOf } from '../src/passes/listchoices';
import { summaryOf } from '../src/passes/listedpeople';
import { sentenceFor } from '../src/passes/onelink';
import type { Schemas } from '../src/passes/pass';

test.each([
  [{ passkey: true, in_account: true }, 'Email account'],
  [{ passkey: true }, 'Passkey'],
  [{}, ''],
])('a pass with %o is kept in “%s”', (holding, want) => {
  expect(keptIn(holding as Holding)).toBe(want);
});

test('a list is delivered only if the creator has asked for that', () => {
  expect(queryOf({}, false).get('deliver')).toBe('link');
  expect(queryOf({ deliver: true }, true).get('deliver')).toBe('email');
});

test('the summary of a list counts the passes for accounts, before and after the import', () => {
  const answer = {
    orders: [{ order_id: '1', email: 'ida@yard.example' }],
    notes: [],
    accounts: 1,
  } as unknown as ListAnswer;
  expect(summaryOf(answer)).toContain('1 pass will go to an email account.');
  expect(summaryOf({ ...answer, csv: 'name' })).toContain('1 pass is being delivered to an email account.');
});

test.each([
  ['claiming', 'Ida has the pass, or gets it in a moment.'],
  ['open', 'Send this link to Ida.'],
  ['cancelled', 'The order of Ida was cancelled.'],
])('a delivery that leaves an order %s says so', (state, want) => {
  expect(sentenceFor({ order_id: 'Ida', state } as Schemas['ClaimLink'], true)).toBe(want);
});
