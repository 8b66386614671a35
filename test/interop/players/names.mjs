// Gives each edge of a demo its own host name, as in a real cluster. Some players distinguish
// edges only by host.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { awaitUp, signal } from '../../browser/edges.mjs';

/** Renames and restarts the edges. Returns their URLs and Chromium's resolver rules for them. */
export async function nameEdges(demo) {
  const edges = [];
  const rules = [];
  for (const [i, old] of demo.edges.entries()) {
    const name = `edge-${i + 1}`;
    const file = join(dirname(dirname(demo.ca)), `${name}.yaml`);
    const text = readFileSync(file, 'utf8');
    const [before, after] = text.split(/^edge:$/m);
    writeFileSync(file, `${before}edge:${after.replace(/public_url: .*/, `public_url: https://${name}.test`)}`);
    edges.push(`https://${name}.test`);
    rules.push(`MAP ${name}.test:443 127.0.0.1:${new URL(old).port}`);
    signal(demo, name, 'SIGKILL');
  }
  for (const i of demo.edges.keys()) await awaitUp(demo, `edge-${i + 1}`);
  return { edges, rules };
}
