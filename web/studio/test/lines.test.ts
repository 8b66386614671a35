import { expect, it } from 'vitest';
import type { AccessEvent } from '../src/activity/events';
import { why } from '../src/activity/lines';
import { day, time } from '../src/format';

const names = new Map([
  ['0xaaaa…aaaa', 'Yoga Membership'],
  ['0xbbbb…bbbb', 'Yoga Course'],
]);
const ended = '2026-12-29T15:33:21Z';
const cutOff = (data: AccessEvent['data']): AccessEvent => ({
  id: '1',
  type: 'access.revoked',
  time: ended,
  video: 'v',
  wallet: `0x${'2'.repeat(40)}`,
  data,
});
const expired = `the subscription of 0x2222…2222 to 0xaaaa…aaaa ended at ${ended}`;
const local = `${day(ended)}, ${time(ended)}`;

it('the end of a membership has a name and a local time', () => {
  expect(why(cutOff({ sentence: expired }), names)).toBe(`Yoga Membership expired on ${local}.`);
  expect(why(cutOff({ sentence: `the right ended at ${ended}` }), names)).toBe(`The pass expired on ${local}.`);
});

it('a cut-off begins with the transfer that caused it', () => {
  const sentence = `${expired}; 0x2222…2222 holds no token of 0xbbbb…bbbb`;
  const transfer = { contract: `0x${'b'.repeat(40)}`, token_id: '7' };
  expect(why(cutOff({ sentence, transfer }), names)).toBe(
    `Yoga Course no. 7 went to another wallet. Yoga Membership expired on ${local}; holds no Yoga Course.`,
  );
  expect(why(cutOff({ transfer: { ...transfer, burned: true } }), names)).toContain('taken back');
});
