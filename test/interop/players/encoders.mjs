// Real encoders, which send a moving picture and sound to a show.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFilm } from './film.mjs';

/** OBS loops a film on a small canvas. Its output settings are the defaults. */
export function obs(show, home) {
  const film = join(home, 'film.mp4');
  makeFilm(film);
  const sources = [
    { id: 'ffmpeg_source', name: 'Film', mixers: 1, settings: { local_file: film, looping: true } },
    { id: 'scene', name: 'Scene', settings: { items: [{ name: 'Film', visible: true, scale: { x: 0.5, y: 0.5 } }] } },
  ];
  const service = { type: 'rtmp_custom', settings: { server: show.servers[0], key: show.stream_key } };
  const files = {
    'global.ini': '[General]\nFirstRun=true\n[BasicWindow]\nPreviewEnabled=false\n', // true skips the wizard
    'basic/profiles/Untitled/basic.ini': '[Video]\nBaseCX=320\nBaseCY=180\nOutputCX=320\nOutputCY=180\n',
    'basic/profiles/Untitled/service.json': JSON.stringify(service),
    'basic/scenes/Untitled.json': JSON.stringify({ current_scene: 'Scene', sources }),
  };
  for (const [name, text] of Object.entries(files)) {
    const file = join(home, '.config/obs-studio', name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  return ['xvfb-run', '--auto-servernum', 'obs', '--startstreaming'];
}

/** GStreamer sends a picture that is high enough for a second rendition, with key frames 2 s apart. */
export const gstreamer = (show) =>
  `gst-launch-1.0 flvmux name=mux streamable=true ! rtmp2sink location=${show.rtmp}
  videotestsrc is-live=true pattern=ball ! video/x-raw,format=I420,width=480,height=480,framerate=30/1
    ! x264enc speed-preset=ultrafast tune=zerolatency key-int-max=60 ! h264parse ! queue ! mux.
  audiotestsrc is-live=true ! audio/x-raw,rate=48000,channels=2 ! avenc_aac ! aacparse ! queue ! mux.`.split(/\s+/);

/** Runs a command until the test ends. Returns a function that stops it sooner, and gives its last output. */
export function startEncoder(t, command, home) {
  const box = ['--dev-bind', '/', '/', '--tmpfs', '/tmp', '--tmpfs', '/run', '--bind', home, home, '--proc', '/proc'];
  const env = { PATH: process.env.PATH, HOME: home };
  const encoder = spawn('bwrap', [...box, '--unshare-pid', '--die-with-parent', ...command], { env });
  const ended = once(encoder, 'close');
  let said = '';
  for (const out of [encoder.stdout, encoder.stderr]) out.on('data', (b) => (said = (said + b).slice(-4_000)));
  const stop = async () => {
    encoder.kill('SIGKILL');
    await ended;
    return said;
  };
  t.after(stop);
  return stop;
}
