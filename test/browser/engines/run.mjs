// Starts a demo, and runs the test files in one browser after the other.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { startDemo } from '../demo.mjs';
import { command, gateOf, publish } from '../edges.mjs';
import { makeFilm } from '../studiopage.mjs';

const given = process.argv.slice(2);
const chosen = given.filter((a) => a.endsWith('.mjs'));
const options = given.filter((a) => !chosen.includes(a));
const files = chosen.length > 0 ? chosen : (await readdir('.')).filter((f) => f.endsWith('.test.mjs'));

let tests;
let stopped = false;
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.on(signal, () => {
    stopped = true;
    process.exitCode = 1;
    tests?.kill(signal);
  });
}

/** Publishes a film for the demo's pass that outlasts a test, even on a busy machine. Returns its id. */
async function publishLongFilm(demo) {
  const film = await makeFilm('A long film', 150, '854x480');
  const id = publish(demo, film, gateOf(demo));
  const captions = join(dirname(film), 'long.en.srt');
  await writeFile(captions, '1\n00:00:00,000 --> 00:02:30,000\nThese two lines\nmust stay readable\n');
  command(demo, ['captions', 'add', id, captions, '--language', 'en']);
  await rm(dirname(film), { recursive: true });
  return id;
}

const demo = await startDemo();
try {
  const facts = { ...demo.facts, longFilm: await publishLongFilm(demo.facts) };
  for (const engine of process.env.ENGINES.split(',')) {
    if (stopped) break;
    console.log(`# ${engine}`);
    const env = { ...process.env, ENGINE: engine, STREAMGATE_TEST_DEMO: JSON.stringify(facts) };
    const args = ['--test', '--test-concurrency=1', '--test-reporter=spec', ...options, ...files];
    tests = spawn(process.execPath, args, { stdio: 'inherit', env });
    const [code] = await once(tests, 'exit');
    if (code !== 0) process.exitCode = 1;
  }
} finally {
  await demo.stop();
}
