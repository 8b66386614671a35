import type { LevelDetails, MediaFragment } from 'hls.js';
import { expect, test } from 'vitest';
import { withoutRepeat } from '../src/playback/network/switching';

const [small, source] = [0, 1];
const segment = (sn: number, level: number) => ({ sn, level, end: 2 * (sn + 1) }) as MediaFragment;
const firstPart = (sn: number, independent = true) => ({ fragment: segment(sn, source), independent });

/** Segment 9 lasts from 18 to 20 s. The viewer has it in the small rendition, and hls.js has chosen it in the source. */
function loadsNext(position: number, playlist: object = {}, previous = segment(9, small)): number | undefined {
  const details = { live: true, endSN: 9, partList: [firstPart(9), firstPart(10)], ...playlist } as LevelDetails;
  return withoutRepeat(segment(9, source), previous, position, details)?.sn;
}

test.each([19.989333, 19.973, 20])('a buffer that ends at %d s continues with the next segment', (position) => {
  expect(loadsNext(position)).toBe(10);
});

test('the player waits for the next segment if the playlist does not list it yet', () => {
  expect(loadsNext(19.989333, { partList: [firstPart(9)] })).toBeUndefined();
});

test.each([
  ['its last part is missing', 19.92, {}],
  ['it is still growing', 19.989333, { endSN: 8, partList: [firstPart(9)] }],
  ['the next one has no key frame', 19.989333, { partList: [firstPart(9), firstPart(10, false)] }],
  ['the next one is too old to have parts', 19.989333, { endSN: 14, partList: [firstPart(14)] }],
  ['the show has ended with it', 19.989333, { live: false, partList: [firstPart(9)] }],
])('the segment is loaded in the new rendition if %s', (_, position, playlist) => {
  expect(loadsNext(position, playlist)).toBe(9);
});

test('without a change of rendition, a last part of one frame is loaded', () => {
  expect(loadsNext(19.967, {}, segment(9, source))).toBe(9);
});
