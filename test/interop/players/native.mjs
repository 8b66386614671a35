// Native players. Their output goes to files, from which the tests count frames and seconds of
// sound. Each runs as an unprivileged user who trusts only the demo's CA.
import { spawn } from 'node:child_process';
import { createReadStream, existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';

const bound = 60; // seconds, for a film of 30
const rate = 48_000; // samples a second
const picture = 16; // pixels a side, of what GStreamer writes

/** The result of a player without output. */
const nothing = { frames: 0, sound: 0 };

const size = (file) => (existsSync(file) ? statSync(file).size : 0);
const wavSeconds = (file) => Math.max(0, size(`${file}.wav`) - 44) / (rate * 2 * 2);

/** Parses ffmpeg's framecrc format: the time base of each stream, then a line per packet. */
function packets(file) {
  if (!existsSync(file)) return nothing;
  const text = readFileSync(file, 'latin1');
  const bases = Object.fromEntries([...text.matchAll(/^#tb (\d): (\d+)\/(\d+)$/gm)].map(([, stream, num, den]) => [stream, num / den]));
  const kinds = Object.fromEntries([...text.matchAll(/^#media_type (\d): (\w+)$/gm)].map(([, stream, kind]) => [stream, kind]));
  const of = (kind) => lines.filter(([stream]) => kinds[stream] === kind);
  const lines = text.split('\n').filter((l) => /^\d,/.test(l)).map((l) => l.split(',').map(Number));
  const last = of('audio').at(-1);
  return { frames: of('video').length, sound: last ? (last[2] + last[3]) * bases[last[0]] : 0 };
}

const vlc = (file, from) => ({
  command: [
    'vlc', '--intf=dummy', '--no-osd', '--play-and-exit', '--no-drop-late-frames', '--no-skip-frames', `--start-time=${from}`, '--gnutls-dir-trust=/etc/ssl/certs', '--aout=afile', `--audiofile-file=${file}.wav`,
    '--adaptive-logic=lowest', '--vout=yuv', '--yuv-yuv4mpeg2', `--yuv-file=${file}.y4m`,
  ],
  read: () => {
    let frames = 0;
    const film = existsSync(`${file}.y4m`) ? readFileSync(`${file}.y4m`) : Buffer.alloc(0);
    for (let at = film.indexOf('FRAME\n'); at >= 0; at = film.indexOf('FRAME\n', at + 6)) frames++;
    return { frames, sound: wavSeconds(file) };
  },
});

const gstreamer = (file, from, playbin3) => ({
  command: [
    'gst-play-1.0', '--no-interactive', `--start-position=${from}`, ...(playbin3 ? ['--use-playbin3'] : []),
    `--audiosink=audioconvert ! audioresample ! audio/x-raw,format=S16LE,rate=${rate},channels=1 ! filesink sync=true location=${file}.pcm`,
    `--videosink=videoconvert ! videoscale ! video/x-raw,format=GRAY8,width=${picture},height=${picture} ! filesink sync=true location=${file}.gray`,
  ],
  read: () => ({ frames: size(`${file}.gray`) / picture ** 2, sound: size(`${file}.pcm`) / (rate * 2) }),
});

const ffmpeg = (file, from) => ({
  command: ['ffmpeg', '-nostdin', '-v', 'error', '-xerror', '-y', '-tls_verify', '1', '-ca_file', '/etc/ssl/certs/ca-certificates.crt', ...(from ? ['-ss', String(from)] : [])],
  output: ['-map', '0:v:0', '-map', '0:a:0', '-c:v', 'rawvideo', '-c:a', 'pcm_s16le', '-f', 'framecrc', `${file}.crc`],
  input: '-i',
  read: () => packets(`${file}.crc`),
});

const mpv = (file, from) => ({
  command: ['mpv', '--no-config', '--tls-verify=yes', '--tls-ca-file=/etc/ssl/certs/ca-certificates.crt', ...(from ? [`--start=${from}`] : []), '--of=framecrc', '--ovc=rawvideo', '--oac=pcm_s16le', `--o=${file}.crc`],
  read: () => packets(`${file}.crc`),
});

/**
 * The players by name. `suite` is a Debian release other than this machine's. ffmpeg and mpv
 * cannot seek in HLS with fragmented MP4, encrypted or not. `loses` is how many seconds of sound
 * a player may drop when it changes the rendition.
 */
export const nativePlayers = {
  'VLC 3.0': { make: vlc, seeks: true },
  'GStreamer 1.22, playbin3': { make: (file, from) => gstreamer(file, from, true), seeks: true },
  'GStreamer 1.22, playbin': { make: (file, from) => gstreamer(file, from, false), seeks: true, loses: 2 },
  'GStreamer 1.26, playbin3': { make: (file, from) => gstreamer(file, from, true), suite: 'trixie', seeks: true },
  'ffmpeg 5.1': { make: ffmpeg },
  'ffmpeg 7.1': { make: ffmpeg, suite: 'trixie' },
  'ffmpeg, newest': { make: ffmpeg, suite: 'sid' },
  'mpv 0.35': { make: mpv },
};

/** Starts a player, for at most `seconds` unless that is 0. Its output files begin with `file`. */
function start(name, { url, ca, dir, root, from = 0 }, seconds) {
  const { make, suite } = nativePlayers[name];
  const file = join(dir, name.replace(/[^\w]+/g, '-'));
  for (const kind of ['wav', 'y4m', 'pcm', 'gray', 'crc']) rmSync(`${file}.${kind}`, { force: true });
  const { command, input, output = [], read } = make(file, from);
  const box = [
    ...(suite ? ['--bind', join(root, suite), '/', '--dev', '/dev', '--tmpfs', '/tmp', '--ro-bind', '/etc/hosts', '/etc/hosts'] : ['--dev-bind', '/', '/']),
    '--proc', '/proc', '--bind', dir, dir, '--tmpfs', '/etc/ssl/certs', '--ro-bind', ca, '/etc/ssl/certs/ca-certificates.crt',
    '--unshare-user', '--uid', '65534', '--gid', '65534', '--unshare-pid', '--die-with-parent',
  ];
  const env = { PATH: process.env.PATH, HOME: dir, GIO_USE_PROXY_RESOLVER: 'dummy', GSETTINGS_BACKEND: 'memory' };
  const args = [...box, 'timeout', String(seconds), ...command, ...(input ? [input] : []), url, ...output];
  const player = spawn('bwrap', args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let said = '';
  for (const out of [player.stdout, player.stderr]) out.on('data', (b) => {
    said = (said + b).slice(-4_000);
  });
  const ended = new Promise((done, fail) => player.on('error', fail).on('close', done));
  return { player, file, read, ended, said: () => said };
}

/** Plays url from a time to the end, and returns the frames and seconds of sound. */
export async function play(name, options) {
  const { read, ended, said } = start(name, options, bound);
  const code = await ended;
  return { ...read(), code, said: said() };
}

/**
 * Plays a show until the test ends. Returns a function that gives the frames and seconds of sound so far.
 * VLC repeats its picture while it waits, so only frames that differ from the previous one count.
 */
export function followInVLC(t, options) {
  const { player, file, ended, said } = start('VLC 3.0', options, 0);
  t.after(() => {
    player.kill('SIGKILL');
    return ended;
  });
  let [frames, offset, previous] = [0, 0, Buffer.alloc(0)];
  return async () => {
    if (size(`${file}.y4m`) === 0) return { ...nothing, said: said() };
    let rest = await buffer(createReadStream(`${file}.y4m`, { start: offset }));
    for (let end = rest.indexOf('FRAME\n', 1); end > 0; end = rest.indexOf('FRAME\n', 1)) {
      const frame = rest.subarray(0, end);
      if (offset > 0 && !frame.equals(previous)) frames++;
      [offset, previous, rest] = [offset + end, frame, rest.subarray(end)];
    }
    return { frames, sound: wavSeconds(file) };
  };
}
