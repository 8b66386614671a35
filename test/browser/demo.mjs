// Runs the demo as a child process and computes the certificate hashes that a browser needs.
import { execFile, spawn } from 'node:child_process';
import { X509Certificate, createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');
export const program = process.env.STREAMGATE_BIN ?? join(root, 'bin/streamgate');
const readyBound = 180_000;
const stopBound = 30_000;
const episodes = '3';
const distantProvider = { STREAMGATE_DEVCHAIN_PROVIDER_DELAY: '150ms' };

// All blocks are below the kernel's ephemeral ports, so a restarted node finds its ports free.
const firstPort = 20_000;
const blockSize = 50;
const blocks = 200;
const demoPorts = 41; // a demo uses BASE to BASE+40

/**
 * Starts `streamgate demo --json` on reserved ports, with a copy of the prepared series or with `films`.
 * `variables` are added to its environment. SPARE_PORT in their values stands for `sparePort`.
 * `sparePort` is reserved too, for a server that must know its port before it starts.
 */
export async function startDemo(films = [], variables = {}) {
  const { base, release } = await reservePorts();
  const copy = films.length === 0 ? await copyDemo(base) : undefined;
  const content = copy ? ['--data', copy] : films;
  const args = ['demo', '--json', '--no-browser', '--episodes', episodes, '--ports', String(base), ...content];
  const sparePort = base + demoPorts;
  const env = { ...distantProvider, ...process.env };
  for (const [name, value] of Object.entries(variables)) env[name] = value.replace('SPARE_PORT', sparePort);

  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'], env });
  const ended = new Promise((done) => child.on('exit', (code, signal) => done(code ?? signal)));
  void ended.then(release);
  if (copy) void ended.then(() => rm(copy, { recursive: true, maxRetries: 3 }));
  const failed = new Promise((_, fail) => child.on('error', (e) => fail(new Error(`${e.message}: run 'make build' first`))));
  const late = timer(readyBound);
  try {
    const line = await Promise.race([
      firstLine(child.stdout),
      failed,
      ended.then((how) => Promise.reject(new Error(`the demo ended (${how}) before it was ready`))),
      late.then(() => Promise.reject(new Error(`the demo was not ready within ${readyBound} ms`))),
    ]);
    return { facts: JSON.parse(line), sparePort, stop: () => stop(child, ended) };
  } catch (e) {
    await stop(child, ended);
    throw e;
  }
}

/** Returns a new folder with the data of a demo that has published its series. */
async function copyDemo(ports) {
  const folder = await mkdtemp(join(tmpdir(), 'streamgate-demo-'));
  await promisify(execFile)(join(root, 'test/harness/copy_demo.sh'), [program, episodes, String(ports), folder]);
  return folder;
}

/** The demo that run.mjs started for this test file. */
export function runningDemo() {
  const facts = process.env.STREAMGATE_TEST_DEMO;
  if (!facts) throw new Error('no demo: run the tests with ./run.sh');
  return JSON.parse(facts);
}

/** The hashes by which Chromium can be told to trust the certificates of the edges and of the studio. */
export function spkiHashes(caFile, edges) {
  return ['origin-1', ...edges.map((_, i) => `edge-${i + 1}`)].map((node) => {
    const cert = new X509Certificate(readFileSync(join(dirname(caFile), `${node}-public.pem`)));
    return createHash('sha256').update(cert.publicKey.export({ type: 'spki', format: 'der' })).digest('base64');
  });
}

async function stop(child, ended) {
  child.kill('SIGTERM');
  const how = await Promise.race([ended, timer(stopBound)]);
  if (how === undefined) child.kill('SIGKILL');
}

function timer(ms) {
  return new Promise((done) => setTimeout(done, ms).unref());
}

async function firstLine(stream) {
  for await (const line of createInterface({ input: stream })) return line;
  return new Promise(() => undefined); // the process ended, which the caller detects
}

/**
 * Reserves a block of ports by listening on its last one until release() is called. The Go harness
 * (test/harness) does the same, so no two clusters get the same block.
 */
export async function reservePorts() {
  for (let i = 0; i < blocks; i++) {
    const base = firstPort + ((process.pid + i) % blocks) * blockSize;
    const sentinel = createServer((socket) => socket.destroy()).unref();
    try {
      await once(sentinel.listen(base + blockSize - 1, '127.0.0.1'), 'listening');
      return { base, release: () => sentinel.close() };
    } catch (e) {
      if (e.code !== 'EADDRINUSE') throw e;
    }
  }
  throw new Error(`all ${blocks} blocks of ports from ${firstPort} are reserved`);
}
