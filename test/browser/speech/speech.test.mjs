// Real speech becomes captions, and a viewer finds a word in them. Run it with `make test-captions`.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { openBrowser } from '../chromium.mjs';
import { runningDemo } from '../demo.mjs';
import { command, gateOf, reconfigure } from '../edges.mjs';
import { snapshot } from '../screenshots.mjs';
import { openTranscript, pressMatch, searchTranscript } from '../transcript.mjs';
import { WatchPage } from '../watchpage.mjs';
import { startRecognizer } from './recognizer.mjs';

const demo = runningDemo();
const folder = mkdtempSync(join(tmpdir(), 'speech-'));
const recognizer = await startRecognizer(folder);
const browser = await openBrowser(demo);
const watch = new WatchPage(browser.page);

const pieceSeconds = 15;
const trimmedSeconds = 4;
const bytesPerSecond = 32_000;
// Each word is a recording of its own, so its time is known. It follows a sentence without a pause, far into its caption.
const script = [
  ['conf-onlyperson'],
  ['conf-getchannel', 'digits/mon-10', 'november'],
  ['dir-nomore'],
  ['conf-invalid'],
  ['conf-waitforleader', 'digits/day-6', 'saturday'],
  ['confbridge-pin-bad'],
  ['conf-getconfno'],
  ['confbridge-lock-no-join', 'digits/mon-8', 'september'],
];
const saidAt = {};
let id;

const ffmpeg = (args, input) => execFileSync('ffmpeg', ['-v', 'error', ...args], { input, maxBuffer: 1 << 26 });
const raw = ['-f', 's16le', '-ar', '16000', '-ac', '1'];

function recording(name) {
  const trim = 'silenceremove=start_periods=1:start_threshold=-45dB,areverse';
  return ffmpeg([
    '-i',
    `/usr/share/asterisk/sounds/en_US_f_Allison/${name}.g722`,
    '-af',
    `${trim},${trim}`,
    ...raw,
    '-',
  ]);
}

function makeFilm() {
  const pause = Buffer.alloc(bytesPerSecond);
  let sound = pause;
  for (const [sentence, name, word] of script) {
    sound = Buffer.concat([sound, recording(sentence)]);
    if (word) saidAt[word] = sound.length / bytesPerSecond;
    sound = Buffer.concat([sound, word ? recording(name) : Buffer.alloc(0), pause]);
  }

  const film = join(folder, 'lesson.mp4');
  const seconds = String(sound.length / bytesPerSecond + 3);
  ffmpeg(
    [
      ...raw,
      '-i',
      '-',
      '-f',
      'lavfi',
      '-i',
      'testsrc=s=320x180:r=10',
      '-af',
      'apad',
      '-t',
      seconds,
      '-pix_fmt',
      'yuv420p',
      film,
    ],
    sound,
  );
  return film;
}

const json = (...args) => JSON.parse(command(demo, [...args, '--json']));

/** Polls, because a command that waits would block the recognizer in this process. */
async function until(isDone) {
  while (!isDone()) await watch.page.waitForTimeout(250);
}

const awaitPackaged = () => until(() => !json('video', 'show', id).captions_pending);

async function assertFound(words, shift) {
  await openTranscript(watch.page);
  for (const word of words) {
    assert.equal(await searchTranscript(watch.page, word.toUpperCase()), '1 of 1', word);
    const { start, landed } = await pressMatch(watch.page);
    const said = saidAt[word] - shift;

    console.log(
      `"${word}" is said at ${said.toFixed(2)} s; its caption starts at ${start}, and the press lands at ${landed}`,
    );
    assert.ok(Math.abs(landed - said) < 1, `"${word}" is said at ${said} s, and the press landed at ${landed} s`);
  }
}

before(async () => {
  const settings = `transcription: {url: "${recognizer.url}", piece_length: ${pieceSeconds}s}`;
  await reconfigure(demo, 'origin-1', (yaml) => yaml.replace(/^origin:\n( +)/m, `$&${settings}\n$1`));

  id = json('video', 'upload', makeFilm(), '--wait').video;
  command(demo, ['gate', 'set', id, '-'], gateOf(demo));
  command(demo, ['captions', 'generate', id, '--language', 'en-US']);
  await until(() => ['done', 'failed'].includes(json('captions', 'status', id).state));
  await awaitPackaged();
  command(demo, ['video', 'publish', id]);
});

after(async () => {
  await browser.close();
  recognizer.stop();
  rmSync(folder, { recursive: true });
});

test('a press on a spoken word lands within a second of it, also past the cuts between pieces', async () => {
  assert.ok(recognizer.pieces >= 3 && saidAt.september > 2 * pieceSeconds, `${recognizer.pieces} pieces`);
  await watch.open(json('video', 'show', id).watch_url);
  await watch.signInAs('alice');
  await watch.awaitState('active');

  await assertFound(['november', 'saturday', 'september'], 0);
  await snapshot(watch.page, 'speech.png');
});

test('and after a trim', async () => {
  command(demo, ['video', 'trim', id, '--from', String(trimmedSeconds), '--wait']);
  await awaitPackaged();
  await watch.page.reload();
  await watch.awaitState('active');

  await assertFound(['saturday', 'september'], trimmedSeconds);
});
