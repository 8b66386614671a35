// The releases that have a client, from deploy/releases.txt.
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';

const root = new URL('../../..', import.meta.url);
const ask = (...question) => execFileSync('deploy/release.sh', question, { cwd: root, encoding: 'utf8' }).trim();

/** Names such as 0.4, oldest first. Release 0.1 had no client. */
export const released = [...ask('older').split(' '), ask('previous')].filter((name) => name !== '0.1');

/** The release in development. */
export const next = ask('next').replace(/\.0$/, '');

/** Copies the client of a release, or of a commit, from the repository's history into a folder. */
export function extractClient(release, folder) {
  const archive = execFileSync('git', ['archive', `${ask('commit', release)}:web/client/package`], {
    cwd: root,
    maxBuffer: 64 << 20,
  });
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-x', '-C', folder], { input: archive });
  return folder;
}
