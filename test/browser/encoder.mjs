// Feeds a show with ffmpeg.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** Starts an encoder that ends with the test, or with the function that it returns. */
export function startEncoder(t, url, size = '320x180', ...more) {
  const camera = `-f lavfi -i testsrc2=rate=25:size=${size}[out0];sine=sample_rate=48000[out1]`;
  const codecs = '-c:v libx264 -preset ultrafast -tune zerolatency -pix_fmt yuv420p -g 50 -c:a aac';
  const args = [...`-nostdin -v error -re ${camera} ${codecs}`.split(' '), ...more, '-f', 'flv', url];
  const ffmpeg = spawn('ffmpeg', args, { stdio: 'ignore' });
  const ended = once(ffmpeg, 'exit');
  const stop = () => {
    ffmpeg.kill('SIGKILL');
    return ended;
  };
  t.after(stop);
  return stop;
}
