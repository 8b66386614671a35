// Feeds a show with ffmpeg.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Returns ffmpeg's options for a test picture with a tone. Later options override them. */
export function camera(size) {
  const sources = `-f lavfi -i testsrc2=rate=25:size=${size}[out0];sine=sample_rate=48000[out1]`;
  const codecs = '-c:v libx264 -preset ultrafast -tune zerolatency -pix_fmt yuv420p -g 50 -c:a aac';
  return `-nostdin -v error ${sources} ${codecs}`.split(' ');
}

/** Starts an encoder that ends with the test, or with the function that it returns. */
export function startEncoder(t, url, size = '320x180', ...more) {
  return startFFmpeg(t, url, ['-re', ...camera(size), ...more]);
}

/** Like startEncoder, with any input. The function also has the promise `ended`. */
export function startFFmpeg(t, url, options) {
  const ffmpeg = spawn('ffmpeg', [...options, '-f', 'flv', url], { stdio: 'ignore' });
  const ended = once(ffmpeg, 'exit');
  const stop = () => {
    ffmpeg.kill('SIGKILL');
    return ended;
  };
  t.after(stop);
  return Object.assign(stop, { ended });
}
