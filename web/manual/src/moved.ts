// Leads links to headings that have moved to their new place. A server never sees the part after #, so the page does it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the script for each page's head, with the moves in docs/moved.txt. `base` is the site's path. */
export function redirectScript(root: string, base: string): string {
  const addressOf = (link: string): string => base + link.replace('README.md', '').replace('.md', '.html');
  const lines = readFileSync(join(root, 'docs/moved.txt'), 'utf8').split('\n');
  const moves = lines.filter((line) => /^\w/.test(line)).map((line) => line.split(' ').map(addressOf));

  return `{
    const to = ${JSON.stringify(Object.fromEntries(moves))}[location.pathname + decodeURI(location.hash)];
    if (to) location.replace(to);
  }`;
}
