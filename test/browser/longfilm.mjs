// A film for tests that need more than a player buffers. It is tiny, so that it is quick to transcode.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { gateOf, publish } from './edges.mjs';

/** Publishes one, by default with the gate of the demo's video. Returns the address of its watch page. */
export function longFilm(demo, seconds = 60, gate = gateOf(demo)) {
  const file = join(demo.data, 'long.mp4');
  const scene = 'testsrc=size=256x144:rate=10[out0];anoisesrc=sample_rate=48000[out1]';
  const options = `-v error -y -f lavfi -i ${scene} -t ${seconds} -preset ultrafast -pix_fmt yuv420p`;
  execFileSync('ffmpeg', [...options.split(' '), file]);
  return `${demo.edges[0]}/watch/${publish(demo, file, gate)}`;
}
