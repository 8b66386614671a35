// Installs the client that an origin serves into an empty project, compiles program.ts there and runs it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { startDemo } from '../../browser/demo.mjs';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const folder = await mkdtemp(join(tmpdir(), 'streamgate-client-'));
const film = join(folder, 'film.mp4');
const run = (file, args, env = {}) => execFileSync(file, args, { cwd: folder, encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ...env } });
let demo;
try {
  demo = await startDemo();
  const { origin, ca, admin_token, chain_id, contract } = demo.facts;
  await writeFile(join(folder, 'package.json'), '{"type":"module"}');
  await cp(here('program.ts'), join(folder, 'program.ts'));
  // npm also asks its registry, so it must trust more than the demo.
  const trusted = [...rootCertificates, ...(await Promise.all([ca, process.env.NODE_EXTRA_CA_CERTS].filter(Boolean).map((f) => readFile(f, 'utf8'))))];
  await writeFile(join(folder, 'trusted.pem'), trusted.join('\n'));
  run('npm', ['install', '--no-audit', '--no-fund', '--loglevel=error', '--cafile=trusted.pem', `${origin}/client.tgz`]);
  const types = here('../../../web/node_modules/@types');
  run(here('../../../web/node_modules/.bin/tsc'), ['program.ts', '--strict', '--module', 'nodenext', '--target', 'es2022', '--typeRoots', types, '--types', 'node']);
  run('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', 'testsrc=d=2:s=320x180', '-pix_fmt', 'yuv420p', film]);
  const said = run(process.execPath, ['program.js', film], { NODE_EXTRA_CA_CERTS: ca, ORIGIN: origin, KEY: admin_token, CHAIN: chain_id, CONTRACT: contract });
  process.stdout.write(said);
  assert.match(said, /^100 %$/m);
  assert.match(said, /^video\.published$/m);
  assert.ok(said.includes(demo.facts.video) && said.includes('Making three oars'), 'the list has both videos, one on each page');
  assert.match(said, /^denied site /m);
} finally {
  await demo?.stop();
  await rm(folder, { recursive: true, force: true });
}
