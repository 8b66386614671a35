// Runs test files one after another, each with a demo of its own, and always stops the demos.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { startDemo } from './demo.mjs';
import { main } from './tiers.mjs';

const hangBound = 25 * 60_000; // for one file; payonce.test.mjs makes over 70 purchases

// MAIN=yes runs the tests that are marked `main`: in these files, unless others are named.
const withMain = ['revocation.test.mjs', 'embed.test.mjs', 'studio.test.mjs'];

// The settings of a file's demo.
const variables = {
  'buying.test.mjs': { STREAMGATE_DEVCHAIN_BLOCK_TIME: '2s' },
  'generatedcaptions.test.mjs': { STREAMGATE_ORIGIN_TRANSCRIPTION_URL: 'http://127.0.0.1:SPARE_PORT/inference' },
  'newcomer.test.mjs': { STREAMGATE_DEVCHAIN_BLOCK_TIME: '1s' },
  'outage.test.mjs': { STREAMGATE_EDGE_ORIGIN_GRACE: '2s' },
  'plans.test.mjs': { STREAMGATE_DEVCHAIN_PROVIDER_DELAY: '300ms' },
  'renewal.test.mjs': { STREAMGATE_EDGE_SESSION_TTL: '4s' },
  'stablecoin.test.mjs': { STREAMGATE_DEVCHAIN_BLOCK_TIME: '2s' },
  'ticketed.test.mjs': { STREAMGATE_ORIGIN_AV1: 'true' },
  'trailer.test.mjs': { STREAMGATE_ORIGIN_FETCH_NETWORKS: '127.0.0.1/32' },
};

const given = process.argv.slice(2);
const chosen = given.filter((a) => a.endsWith('.mjs'));
const options = [...(main.only ? ['--test-only'] : []), ...given.filter((a) => !chosen.includes(a))];
const all = main.only ? withMain : (await readdir('.')).filter((f) => f.endsWith('.test.mjs'));

let tests;
let stopped = false;
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.on(signal, () => {
    stopped = true;
    process.exitCode = 1;
    tests?.kill(signal);
  });
}

async function run(file) {
  const demo = await startDemo([], variables[file]);
  try {
    if (stopped) return;

    const facts = { ...demo.facts, sparePort: demo.sparePort, sharesBrowser: true };
    const env = { ...process.env, STREAMGATE_TEST_DEMO: JSON.stringify(facts) };
    const args = ['--test', '--test-reporter=spec', `--test-timeout=${hangBound}`, ...options, file];
    tests = spawn(process.execPath, args, { stdio: 'inherit', env });
    const [code] = await once(tests, 'exit');
    if (code !== 0) process.exitCode = 1;
  } finally {
    await demo.stop();
  }
}

for (const file of chosen.length > 0 ? chosen : all) {
  if (!stopped) await run(file.replace(/^.*browser\//, ''));
}
