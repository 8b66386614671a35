// The releases of the client, from deploy/releases.txt.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';

const root = new URL('../../..', import.meta.url);
const ask = (...question) => execFileSync('deploy/release.sh', question, { cwd: root, encoding: 'utf8' }).trim();

const firstPin = '0.6';
const names = [...new Set(readFileSync(new URL('deploy/releases.txt', root), 'utf8').match(/^\d+\.\d+/gm))];

/** The releases that have a pin, oldest first. The last one is in development. */
export const pinned = names.slice(names.indexOf(firstPin));

/** The name of the newest release. */
export const previous = ask('previous');

/** Copies the client of the previous release from the repository's history into a folder. */
export function extractPreviousClient(folder) {
  const archive = execFileSync('git', ['archive', `${ask('commit', previous)}:web/client/package`], {
    cwd: root,
    maxBuffer: 64 << 20,
  });
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-x', '-C', folder], { input: archive });
  return folder;
}
