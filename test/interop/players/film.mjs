// The film for the player tests.
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';

export const seconds = 30;
export const frames = 24 * seconds;

/** Makes the film if it is missing: large enough for two renditions, with a beep each second and captions. */
export function makeFilm(path) {
  if (existsSync(path)) return;
  writeFileSync(`${path}.srt`, '1\n00:00:01,000 --> 00:00:25,000\nHello\n');
  execFileSync('ffmpeg', [
    '-nostdin', '-v', 'error', '-f', 'lavfi', '-i', `testsrc2=s=640x360:r=24:d=${seconds}`,
    '-f', 'lavfi', '-i', `aevalsrc='if(lt(mod(t,1),0.1),sin(2*PI*1000*t),0.05*sin(2*PI*300*t))':s=48000:d=${seconds}`,
    '-i', `${path}.srt`, '-map', '0', '-map', '1', '-map', '2', '-c:s', 'mov_text', '-metadata:s:s:0', 'language=eng',
    '-c:v', 'libx264', '-preset', 'ultrafast', '-pix_fmt', 'yuv420p', '-c:a', 'aac', path,
  ]);
}
