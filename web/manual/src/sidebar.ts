// Makes the sidebar from docs/README.md: a group for each of its headings, with the pages in the order of their links.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { DefaultTheme } from 'vitepress';
import { placeOf } from './pages';

type Item = DefaultTheme.SidebarItem;

export function sidebar(root: string): Item[] {
  const read = (page: string): string => readFileSync(join(root, page), 'utf8');
  const listed = new Set<string>();

  /** Returns an item for each page in `folder` that `text` links to, unless an earlier group has it. */
  function itemsOf(text: string, folder: string): Item[] {
    const items: Item[] = [];
    for (const [, link = ''] of text.matchAll(/\]\(([^)#\s]+\.md)[)#]/g)) {
      const page = posix.join(folder, link);
      if (!page.startsWith(`${folder}/`) || listed.has(page)) continue;
      listed.add(page);
      items.push(itemOf(page));
    }
    return items;
  }

  function itemOf(page: string): Item {
    const text = read(page);
    const title = /^# (?:\d+\. )?(.*)/.exec(text)?.[1] ?? page; // without a decision's number
    const item = { text: title, link: `/${placeOf(page).replace(/(index)?\.md$/, '')}` };
    if (posix.basename(page) !== 'README.md') return item;
    return { ...item, collapsed: true, items: itemsOf(text, posix.dirname(page)) };
  }

  const [, ...sections] = read('docs/README.md').split(/^## /m);
  return sections.map((section, i) => ({
    text: section.slice(0, section.indexOf('\n')),
    collapsed: i > 2, // newcomers' and creators' pages are open
    items: itemsOf(section, 'docs'),
  }));
}
