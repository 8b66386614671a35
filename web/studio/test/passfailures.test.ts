import { expect, test } from 'vitest';
import type { PassFailure } from '../src/activity/events';
import { whatFailed, withoutRepeats } from '../src/activity/lines';

const failure = (step: string): PassFailure => ({
  id: step,
  type: 'pass.failed',
  time: '2026-01-31T12:00:00Z',
  data: { chain_id: 1, contract: `0x${'1'.repeat(40)}`, step, token_id: '1007' },
});

test.each([
  ['deploy', 'Crew could not be created'],
  ['sell', 'A sale of Crew could not be started'],
  ['mint', 'Crew no. 1007 could not be delivered'],
  ['renew', 'Crew no. 1007 could not be renewed'],
  ['move', 'Crew no. 1007 could not be moved'],
  ['take_back', 'Crew no. 1007 could not be taken back'],
  ['unknown', 'Crew has a problem'],
])('a failure of the step %s is put into words', (step, want) => {
  expect(whatFailed(failure(step), 'Crew')).toBe(want);
});

test('failures without a wallet are not taken for repeats', () => {
  const events = [failure('sell'), failure('deploy')];
  expect(withoutRepeats(events)).toEqual(events);
});
