// Sends gated shows from OBS and GStreamer, and follows each in Shaka and VLC until the viewer's pass is sold.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { openBrowser } from '../../browser/chromium.mjs';
import { startDemo } from '../../browser/demo.mjs';
import { command } from '../../browser/edges.mjs';
import { deployPass } from '../../browser/passes.mjs';
import { gstreamer, obs, startEncoder } from './encoders.mjs';
import { makeFilm } from './film.mjs';
import { followInVLC } from './native.mjs';
import { openSession, signIn } from './viewer.mjs';
import { WebPlayer } from './web.mjs';

assert.deepEqual(Object.keys(networkInterfaces()), ['lo'], 'OBS calls its makers: start this with `run.sh live`');

const frameRate = 30;
const patience = 45; // seconds
const encoders = {
  OBS: { make: obs, keyInterval: 8.3, watch: 30, warnings: /^key frames are 8\.3 s apart.*Keyframe Interval\)$/ },
  // After 30 s, its playlists begin to drop segments.
  GStreamer: { make: gstreamer, keyInterval: 2, watch: 45, warnings: /^$/ },
};

const dir = mkdtempSync(join(tmpdir(), 'streamgate-players-'));
process.on('exit', () => rmSync(dir, { recursive: true, force: true }));
const film = join(dir, 'film.mp4');
makeFilm(film);
const { facts: demo, stop } = await startDemo([film]);
after(stop);
const [alice, bob] = demo.wallets;
const login = await signIn(demo);
const live = (...args) => JSON.parse(command(demo, ['live', ...args, '--json']));

/** Polls `read` until its result satisfies `holds`, and returns that result. */
async function until(read, holds, seconds = patience) {
  for (const late = AbortSignal.timeout(1000 * seconds); ; await setTimeout(1000)) {
    const value = await read();
    if (holds(value)) return value;
    assert.ok(!late.aborted, `after ${seconds} s: ${JSON.stringify(value)}`);
  }
}

async function followInShaka(browser, url) {
  const player = new WebPlayer(await browser.context.newPage(), 'Shaka 5.3');
  let [parts, reached] = [0, 0];
  player.page.on('response', (r) => (parts += r.ok() && r.url().includes('/part-')));
  await player.play(url);
  // When starved, Shaka moves its position along with the clock, so only the buffer shows how far it got.
  const bufferEnd = ({ buffered }) => (buffered.length > 0 ? buffered.end(buffered.length - 1) : 0);
  return async () => {
    reached = Math.max(reached, await player.page.$eval('video', bufferEnd));
    return { ...(await player.seen()), parts, reached };
  };
}

/** Sends a new show to Shaka and VLC. `look` returns what each has played, and `send` starts the encoder again. */
async function startShow(t, encoder, { withParts }) {
  const pass = await deployPass(demo, alice, 'Pass');
  await pass.call('mint', alice.address, 1n);
  writeFileSync(join(dir, 'gate.json'), pass.gate);
  const show = live('create', 'Show', '--gate', join(dir, 'gate.json'));
  const status = () => live('show', show.id);
  const browser = await openBrowser({ ...demo, protocol: 'h2' });
  t.after(() => browser.close());
  const send = () => startEncoder(t, encoder(show, dir), dir);
  const stopEncoder = send();
  await until(status, (s) => s.state === 'live').catch(async (e) => assert.fail(`${e}\n${await stopEncoder()}`));

  const session = async () => (await openSession({ ...demo, video: show.id }, login)).hls;
  const players = {
    shaka: await followInShaka(browser, await session()),
    vlc: followInVLC(t, { url: await session(), ca: demo.ca, dir }),
  };
  if (withParts) players.shakaWithParts = await followInShaka(browser, `${await session()}?parts`);
  const look = async () => {
    const seen = {};
    for (const [player, read] of Object.entries(players)) seen[player] = await read();
    return seen;
  };
  return { pass, status, send, stopEncoder, look };
}

const all = (holds) => (seen) => Object.entries(seen).every(([player, facts]) => holds(facts, player));

/** Tests whether all players have played this many more seconds of pictures, and more sound. */
const advanced = (from, seconds) =>
  all((p, player) => p.frames >= from[player].frames + seconds * frameRate && p.sound > from[player].sound);

/** Waits until no picture has changed for so many seconds of a clock, and returns what the players have played. */
function standstill(look, clock, seconds) {
  let last = {};
  const isStill = (seen) => {
    const [frames, at] = [Object.values(seen).map((p) => p.frames).join(), clock()];
    if (frames !== last.frames) last = { frames, at };
    return at - last.at >= seconds;
  };
  return until(look, isStill, 2 * patience);
}

for (const [name, { make, keyInterval, watch, warnings }] of Object.entries(encoders)) {
  test(`a show from ${name} plays in Shaka and VLC until the pass is sold`, async (t) => {
    const { pass, status, look } = await startShow(t, make, { withParts: true });
    const earlier = await until(look, all((p) => p.frames >= watch * frameRate), watch + patience);
    const playing = await until(look, advanced(earlier, 1));
    t.diagnostic(JSON.stringify(playing));
    assert.deepEqual([...playing.shaka.errors, ...playing.shakaWithParts.errors], []);
    assert.equal(playing.shaka.parts, 0);
    assert.ok(playing.shakaWithParts.parts > watch, 'Shaka loads most of the show in parts');
    const sent = status();
    assert.equal(sent.encoder.key_frame_seconds, keyInterval);
    assert.equal(sent.encoder.frame_rate, frameRate);
    assert.match((sent.warnings ?? []).join('\n'), warnings);

    // Players may use up their buffers. Then no picture may change while the show grows by two segments.
    await pass.call('transferFrom', alice.address, bob.address, 1n);
    const sold = status().duration_seconds;
    const stopped = await standstill(look, () => status().duration_seconds, 2 * keyInterval);
    for (const [player, { frames, reached = frames / frameRate }] of Object.entries(stopped)) {
      t.diagnostic(`${player} played ${((frames - playing[player].frames) / frameRate).toFixed(1)} s after the sale`);
      assert.ok(reached <= sold + keyInterval, `${player} got ${reached} s, and ${sold} s were stored at the sale`);
    }
  });
}

// With parts, Shaka has to be reloaded.
test('Shaka and VLC continue when the encoder reconnects', async (t) => {
  const { send, stopEncoder, look } = await startShow(t, gstreamer, { withParts: false });
  await until(look, all((p) => p.frames >= 5 * frameRate));
  await stopEncoder();
  const interrupted = await standstill(look, process.uptime, 5);
  send();
  const { shaka } = await until(look, advanced(interrupted, 15));
  assert.deepEqual(shaka.errors, []);
});
