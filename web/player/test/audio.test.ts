import type { MediaPlaylist } from 'hls.js';
import { afterEach, expect, it, vi } from 'vitest';
import { audioName } from '../src/bar/tracknames';
import { withViewersAudio } from '../src/playback/audio';
import { inViewersLanguage } from '../src/text/language';

const speak = (...languages: string[]) => vi.spyOn(navigator, 'languages', 'get').mockReturnValue(languages);
afterEach(() => vi.restoreAllMocks());

it.each([
  [['de-AT', 'en'], '', 2],
  [['it', 'en-GB', 'de'], '', 1],
  [['nb-NO'], '', 4],
  [['sw'], '', 5],
  [['de'], 'en', 1],
  [['de'], 'ja', 2],
  [['ja'], '', -1],
])('a browser that speaks %j, where "%s" was chosen, gets track %i', (languages, chosen, want) => {
  speak(...languages);
  expect(inViewersLanguage([undefined, 'en', 'ger', 'de', 'no', 'swa', 'und'], chosen)).toBe(want);
});

it('the first files are those of the track that will play', () => {
  const master = `#EXTM3U
#EXT-X-MEDIA:TYPE=AUDIO,NAME="English",LANGUAGE="en",DEFAULT=YES,URI="audio/index.m3u8"
#EXT-X-MEDIA:TYPE=AUDIO,NAME="Deutsch",LANGUAGE="de",DEFAULT=NO,URI="audio-2/index.m3u8"`;
  const paths = ['audio/index.m3u8', 'key/3', '720p/7.m4s', 'audio/7.m4s'];
  speak('fr');
  expect(withViewersAudio(paths, master)).toEqual(paths);
  speak('de');
  expect(withViewersAudio(paths, '')).toEqual(paths);
  expect(withViewersAudio(paths, master).join(' ')).toBe(
    'audio-2/index.m3u8 audio-2/init.mp4 key/3 720p/7.m4s audio-2/7.m4s',
  );
});

it.each([
  ['Deutsch (2)', 'de', 'Deutsch (2)'],
  ['cat', 'cat', 'Catalan'],
  ['cat (2)', 'cat', 'Catalan (2)'],
  ['und', 'und', 'Track 2'],
  ['audio-2', undefined, 'Track 2'],
])('the track "%s" in %s is called "%s"', (name, lang, want) => {
  const track = { name, lang, attrs: { 'STABLE-RENDITION-ID': 'audio-2' } };
  expect(audioName(track as unknown as MediaPlaylist, 1)).toBe(want);
});
