// Acts on the demo's edges: operator commands, signals, metrics.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

/** Runs a streamgate command and returns its output. */
export function command(demo, args, input = '') {
  const bin = process.env.STREAMGATE_BIN ?? join(root, 'bin/streamgate');
  const env = { ...process.env, STREAMGATE_TOKEN: demo.admin_token };
  return execFileSync(bin, [...args, '--server', demo.origin, '--ca', demo.ca], { env, input, stdio: ['pipe', 'pipe', 'ignore'] }).toString();
}

/** Drains or undrains an edge. */
export const operate = (demo, verb, name = 'edge-1') => command(demo, ['cluster', verb, name]);

/** The gate of the demo's video, as JSON. */
export const gateOf = (demo) => command(demo, ['gate', 'show', demo.video, '--json']);

/** Replaces the gate of the demo's video. */
export const setGate = (demo, gate) => command(demo, ['gate', 'set', demo.video, '-'], gate);

/** The wallets that viewers have linked to their accounts at other sites. */
export const linkedWallets = (demo) => JSON.parse(command(demo, ['viewer', 'list', '--json'])).links;

export const endLink = (demo, id) => command(demo, ['viewer', 'end', id]);

/** The process of a node, to send it signals. */
export const pidOf = (demo, name) => Number(execFileSync('pgrep', ['-f', `${demo.data}/.*/?${name}.yaml`]).toString().trim().split('\n')[0]);

/** Sends a signal to an edge's process. The demo restarts the process if it ends. */
export const signal = (demo, name, what) => process.kill(pidOf(demo, name), what);

const every = 100; // ms
const upBound = 60_000;

/** Kills an edge each time the demo restarts it. Returns a function that lets it run again. */
export function keepDown(demo, name) {
  const kill = () => {
    try {
      signal(demo, name, 'SIGKILL');
    } catch {
      // not running at the moment
    }
  };
  kill();
  const timer = setInterval(kill, every);
  return async () => {
    clearInterval(timer);
    await awaitUp(demo, name);
  };
}

/** Waits until an edge is ready. */
export async function awaitUp(demo, name) {
  const late = AbortSignal.timeout(upBound);
  const ready = async () => (await fetch(`${demo.admin[name]}/readyz`)).ok;
  while (!(await ready().catch(() => false))) {
    if (late.aborted) throw new Error(`${name} is not ready again after ${upBound} ms`);
    await new Promise((again) => setTimeout(again, every));
  }
}

/**
 * Restarts an edge with other settings: `change` gets its configuration file. Returns a function that
 * restores them.
 */
export async function reconfigure(demo, name, change) {
  const file = join(demo.data, `${name}.yaml`);
  const before = readFileSync(file, 'utf8');
  const restart = async (text) => {
    writeFileSync(file, text);
    signal(demo, name, 'SIGKILL');
    while (await fetch(`${demo.admin[name]}/readyz`).then(() => true, () => false)); // the old process still answers
    await awaitUp(demo, name);
  };
  const after = change(before);
  if (after === before) throw new Error(`${file} is unchanged`);
  await restart(after);
  return () => restart(before);
}

/** Metrics with a prefix, summed over the edges: { 'name{labels}': value }. */
export async function metrics(demo, prefix) {
  const sums = {};
  for (const [node, admin] of Object.entries(demo.admin)) {
    if (!node.startsWith('edge')) continue;
    const text = await (await fetch(`${admin}/metrics`)).text();
    for (const [, name, value] of text.matchAll(/^([^#\s]\S*) (\S+)$/gm)) {
      if (name.startsWith(prefix)) sums[name] = (sums[name] ?? 0) + Number(value);
    }
  }
  return sums;
}

/** Changes the sites whose pages may show the demo's video: `--add` or `--remove`. */
export const changeSites = (demo, how, site) => command(demo, ['video', 'sites', demo.video, how, site]);

/** Uploads a film that is to be published with this gate. Returns its id. */
export function upload(demo, film, gate, ...flags) {
  const id = command(demo, ['video', 'upload', film, ...flags]).trim();
  command(demo, ['gate', 'set', id, '-'], gate);
  command(demo, ['video', 'publish', id]);
  return id;
}

/** The same, but returns when the video is published. */
export const publish = (demo, film, gate) => upload(demo, film, gate, '--wait');
