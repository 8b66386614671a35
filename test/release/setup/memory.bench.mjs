// The peak memory of the service while it transcodes a film and viewers watch another; see docs/benchmarks.md.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { emptySite, execute, output, publish, server, siteURL } from './fixture.mjs';

const viewers = 50;
const limitMB = 1500;
const samplePeriod = 500; // ms

const ffmpeg = (options, file) =>
  execute('ffmpeg', '-v', 'error', ...options.split(' '), server.path(file)).then(output);
const sum = (list, field) => Math.round(list.reduce((total, item) => total + item[field], 0));

/** The name and memory, in MB, of a process in the service's control group. Any other gives an empty list. */
function usageOf(pid) {
  const read = (file) => readFileSync(`/proc/${pid}/${file}`, 'utf8');
  try {
    if (!read('cgroup').includes('/streamgate.service')) return [];

    const memory = read('smaps_rollup');
    const mb = (field) => (new RegExp(`^${field}: +(\\d+) kB`, 'm').exec(memory)[1] * 1024) / 1e6;
    return [{ name: read('comm').trim(), rss: mb('Rss'), pss: mb('Pss'), anonymous: mb('Anonymous') }];
  } catch (e) {
    if (['ENOENT', 'ESRCH'].includes(e.code)) return []; // it has just ended
    throw e;
  }
}

function sample() {
  const pids = readdirSync('/proc').filter(Number);
  const processes = pids.flatMap(usageOf);
  return { rss: sum(processes, 'rss'), pss: sum(processes, 'pss'), anonymous: sum(processes, 'anonymous'), processes };
}

/** Starts the viewers. The returned function stops them, and returns the averages since their start. */
function startAudience(t, video) {
  const began = Date.now();
  const running = promisify(execFile)(`${process.env.built}/audience`, [
    '-site',
    siteURL,
    '-video',
    video,
    '-n',
    viewers,
  ]);
  t.after(() => running.child.kill());

  return async () => {
    running.child.kill();
    const played = JSON.parse((await running).stdout);
    const seconds = (Date.now() - began) / 1000;
    return { seconds, speed: played.seconds / viewers / seconds, mbits: (played.bytes * 8) / 1e6 / seconds };
  };
}

test(`a site stays under ${limitMB} MB`, async (t) => {
  await emptySite();
  t.diagnostic(`empty: RSS ${sample().rss} MB`);

  // Noise nearly reaches the bit rate limit of 1080p even at one frame a second, which is quick to transcode.
  await ffmpeg(
    '-f lavfi -i testsrc2=s=1920x1080:r=1:d=240,noise=c0s=25:c0f=t -preset ultrafast -crf 32',
    '/test/noise.mp4',
  );
  await ffmpeg('-stream_loop -1 -i test/artifacts/footage/phone.mp4 -t 40 -c copy', '/test/phone.mp4');
  const stopAudience = startAudience(t, await publish('/test/noise.mp4'));

  const samples = [];
  const sampler = setInterval(() => samples.push(sample()), samplePeriod);
  await publish('/test/phone.mp4').finally(() => clearInterval(sampler));
  const { seconds, speed, mbits } = await stopAudience();
  const metrics = await server.run('curl --silent --fail http://127.0.0.1:9090/metrics');

  const highest = (field) => Math.max(...samples.map((s) => s[field]));
  const peak = samples.find((s) => s.rss === highest('rss'));
  t.diagnostic(`${viewers} viewers got ${mbits.toFixed()} Mbit/s for ${seconds.toFixed()} s`);
  t.diagnostic(
    metrics.match(/^(streamgate_cache_(\w+_bytes |evictions)|go_memstats_(next_gc|heap_inuse)).*/gm).join('\n'),
  );
  t.diagnostic(`peak: RSS ${peak.rss} MB (${peak.processes.map((p) => `${p.name} ${p.rss.toFixed()}`).join(', ')})`);
  t.diagnostic(`peak: PSS ${highest('pss')} MB, without mapped files ${highest('anonymous')} MB`);

  assert.match(metrics, /^streamgate_cache_evictions_total.*memory.* [1-9]/m, 'the cache was never full');
  assert.ok(speed >= 1, `the viewers played at ${speed.toFixed(2)} times the normal speed`);
  assert.ok(peak.rss < limitMB, `${peak.rss} MB`);
});
