import { expect, test } from 'vitest';
import { videoIdOf } from '../src/session/startup';

test('the video ID is the last path segment, whatever it contains', () => {
  const ids = {
    '/watch/hd2k4': 'hd2k4',
    '/watch/hd2k4/': 'hd2k4',
    '/watch/a%2F..%2Fb': 'a/../b',
    '/watch/%E5%BD%B1': '影',
    '/watch/%ff': '%ff',
    '/watch/100%': '100%',
  };
  for (const [path, id] of Object.entries(ids)) expect(videoIdOf(path), path).toBe(id);
});
