// Collects the site's pages: those of docs/, and whatever else in the repository they link to. The repository has no
// public address, so the site brings the linked samples and sources along.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, posix } from 'node:path';

/** The site's folder for files from outside docs/. */
export const repositoryFolder = 'repository';

// Code is matched too, so that what looks like a link inside it is skipped.
const codeOrLink = /```[\s\S]*?```|`[^`\n]*`|\]\(([^)\s]+)\)/g;

const languages: Record<string, string> = { '.go': 'go', '.json': 'json', '.mjs': 'js', '.sh': 'sh', '.yaml': 'yaml' };

const isPicture = (file: string): boolean => ['.png', '.jpg'].includes(extname(file));
export const isExternal = (link: string): boolean => /^[a-z]+:/.test(link);

/** Returns where a file or folder of the repository is in the site's sources. */
export function placeOf(file: string): string {
  const place = file.startsWith('docs/') ? file.slice('docs/'.length) : `${repositoryFolder}/${file}`;
  if (isPicture(file)) return place;
  if (extname(file) !== '.md') return `${place}.md`;
  return place.replace(/README\.md$/, 'index.md');
}

/** Returns a Markdown file as it is, any other file as code, and a folder as a list of links. */
function markdownOf(root: string, file: string): string {
  const path = join(root, file);
  if (statSync(path).isDirectory()) {
    const entries = readdirSync(path).filter((name) => !name.startsWith('.'));
    const links = entries.map((name) => `* [\`${name}\`](${posix.basename(file)}/${name})`);
    return `# \`${file}\`\n\n${links.join('\n')}\n`;
  }
  const text = readFileSync(path, 'utf8');
  if (extname(file) === '.md') return text;
  const language = languages[extname(file)] ?? 'text';
  return `# \`${file}\`\n\n\`\`\`\`${language}\n${text}\n\`\`\`\`\n`;
}

/** Copies the manual into `folder`, with links that lead to the copies. It throws if a linked file is missing. */
export function collectPages(root: string, folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  const files = new Set(['docs/README.md']);
  // The loop also visits the files that it adds.
  for (const file of files) {
    const copy = join(folder, placeOf(file));
    mkdirSync(dirname(copy), { recursive: true });
    if (isPicture(file)) {
      copyFileSync(join(root, file), copy);
      continue;
    }
    const relink = (whole: string, link?: string): string => {
      if (!link || link.startsWith('#') || isExternal(link)) return whole;
      const [path = '', anchor] = link.split('#');
      const target = posix.join(posix.dirname(file), path).replace(/\/$/, '');
      if (!statSync(join(root, target), { throwIfNoEntry: false })) {
        throw new Error(`${file} links to ${link}, which does not exist`);
      }
      files.add(target);
      const relative = posix.relative(posix.dirname(placeOf(file)), placeOf(target));
      return anchor ? `](./${relative}#${anchor})` : `](./${relative})`;
    };
    writeFileSync(copy, markdownOf(root, file).replace(codeOrLink, relink));
  }
}

/** Names a heading's anchor as GitHub does, so that the same links work in the repository and on the site. */
export function anchorOf(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/ /g, '-');
}
