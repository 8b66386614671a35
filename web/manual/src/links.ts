// Checks the links of the finished site. The generator checks only that pages exist, not their headings or pictures.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isExternal } from './pages';

/** Throws if a page in `folder` links to a file or heading that the site lacks. `base` is the site's path. */
export function checkLinks(folder: string, base: string): void {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.html'));
  const pages = new Map(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));

  function leadsSomewhere(from: string, link: string): boolean {
    const url = new URL(link, `https://site.invalid${base}${from}`);
    if (!url.pathname.startsWith(base)) return false;
    const file = decodeURIComponent(url.pathname.replace(/\/$/, '/index.html').slice(base.length));
    if (!url.hash) return existsSync(join(folder, file));
    return pages.get(file)?.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`) ?? false;
  }

  const broken: string[] = [];
  let count = 0;
  for (const [name, html] of pages) {
    for (const [, link = ''] of html.matchAll(/<(?:a|img)\b[^>]* (?:href|src)="([^"]+)"/g)) {
      if (isExternal(link)) continue;
      count++;
      if (!leadsSomewhere(name, link)) broken.push(`${name}: ${link}`);
    }
  }
  if (broken.length > 0) throw new Error(`broken links:\n${broken.join('\n')}`);
  console.log(`${pages.size} pages with ${count} links; none is broken`);
}
