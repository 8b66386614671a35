// Installs the client that an origin serves into an empty project, compiles the programs of this folder there and runs them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { extractPreviousClient } from '../../../web/client/compat/releases.mjs';
import { startDemo } from '../../browser/demo.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const folder = await mkdtemp(join(tmpdir(), 'streamgate-client-'));
const film = join(folder, 'film.mp4');
const run = (file, args, env = {}) => execFileSync(file, args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
const strict = ['--strict', '--module', 'nodenext', '--target', 'es2022', '--typeRoots', here('../../../web/node_modules/@types'), '--types', 'node'];
const compile = (...args) => execFileSync(here('../../../web/node_modules/.bin/tsc'), [...args, ...strict], { cwd: folder, stdio: 'inherit' });

/** What the programs that follow the manual of the previous release print. */
const existing = new Map([
  ['no-pin', 'prices 7000\ntwo cost 14000\norder 1001 Ada open\norder 1001 ended\ngifts are free\n'],
  ['pin-0.6', '7000 wei\n9000000 of a token\ncards are paid\n'],
  ['pin-latest', 'withdrawals 0\n9000000 of a token\n'],
]);

/** Compiles and runs each with the client of the previous release, and with today's. */
async function runExistingPrograms(env) {
  extractPreviousClient(join(folder, 'previous/node_modules/@streamgate/client'));

  for (const [name, want] of existing) {
    await cp(here(`${name}.ts`), join(folder, 'previous', `${name}.ts`));

    // A pin applies to all files of a compilation. The compiler would also take the two clients for one.
    for (const program of [join('previous', name), name]) {
      compile(`${program}.ts`, '--skipLibCheck');
      assert.equal(run(process.execPath, [`${program}.js`], env), want, program);
    }
  }
}

let demo;
try {
  demo = await startDemo();
  const { origin, ca, admin_token, chain_id, contract } = demo.facts;
  await writeFile(join(folder, 'package.json'), '{"type":"module"}');
  await cp(here('.'), folder, { recursive: true });
  // npm also asks its registry, so it must trust more than the demo.
  const trusted = [...rootCertificates, ...(await Promise.all([ca, process.env.NODE_EXTRA_CA_CERTS].filter(Boolean).map((f) => readFile(f, 'utf8'))))];
  await writeFile(join(folder, 'trusted.pem'), trusted.join('\n'));
  run('npm', ['install', '--no-audit', '--no-fund', '--loglevel=error', '--cafile=trusted.pem', `${origin}/client.tgz`]);
  compile('program.ts');

  run('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', 'testsrc=d=2:s=320x180', '-pix_fmt', 'yuv420p', film]);
  const env = { NODE_EXTRA_CA_CERTS: ca, ORIGIN: origin, KEY: admin_token, CHAIN: chain_id, CONTRACT: contract };
  const said = run(process.execPath, ['program.js', film], env);
  process.stdout.write(said);
  assert.match(said, /^100 %$/m);
  assert.match(said, /^video\.published$/m);
  assert.ok(said.includes(demo.facts.video) && said.includes('Making three oars'), 'the list has both videos, one on each page');
  assert.match(said, /^denied site /m);

  await runExistingPrograms({ ...env, PASS: run(process.execPath, ['sales.mjs'], env).trim() });
} finally {
  await demo?.stop();
  await rm(folder, { recursive: true, force: true });
}
