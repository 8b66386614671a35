import { expect, test } from 'vitest';
import { pause, waitInWords } from '../src/claim/wait';

const afternoon = new Date(2027, 0, 1, 15, 0, 20); // local time

test.each([
  [{}, /^$/],
  [{ delayed: true }, /^It is taking longer than usual/],
  [{ wait_seconds: 4 }, /^This takes a few seconds\.$/],
  [{ wait_seconds: 24 }, /^This takes about 30 seconds\.$/],
  [{ wait_seconds: 55 }, /^This takes about 1 minute\. It is reserved/],
  [{ wait_seconds: 2_400, delayed: true }, /^This takes about 40 minutes\. It is reserved/],
  [{ wait_seconds: 4 * 3_600 - 21, delayed: true }, /^It should arrive today at about 7:00\sPM\. It is reserved/],
  [{ wait_seconds: 10 * 3_600 - 21, delayed: true }, /^It should arrive tomorrow at about 1:00\sAM\./],
])('a wait of %o is put into words', (claim, want) => {
  expect(waitInWords(claim, afternoon)).toMatch(want);
});

test('the longer the wait, the less often the page asks', () => {
  const claims = [{}, { wait_seconds: 4 }, { wait_seconds: 24 }, { delayed: true }, { wait_seconds: 36_000 }];
  expect(claims.map((c) => pause(c, 0.5))).toEqual([1_000, 1_000, 6_000, 15_000, 60_000]);
  expect(pause({}, 0)).toBeLessThan(pause({}, 0.9));
});
