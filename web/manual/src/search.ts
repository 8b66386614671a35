// What the search finds first. It runs in the reader's browser, on an index of the pages' sections.
import type { DefaultTheme } from 'vitepress';
import { repositoryFolder } from './pages';

export const search: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  _render(text, page, markdown) {
    const isSource = page.relativePath.startsWith(`${repositoryFolder}/`);
    return isSource ? '' : markdown.render(text, page);
  },
  miniSearch: {
    searchOptions: {
      combineWith: 'AND',
      // The generator sends these functions to the browser as text, so they can use nothing from outside.
      fuzzy: (word) => (word.length > 4 ? 0.2 : false), // or "OBS" would find "jobs"
      // Guides come before the long pages that mention everything.
      boostDocument: (address: string) => {
        const isReference = /\/(decisions\/|(benchmarks|commands|testing|security|formats|routes)\.html)/.test(address);
        return isReference ? 0.4 : 1;
      },
    },
  },
};
