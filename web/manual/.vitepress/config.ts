// The manual as a site: `make docs-site`.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitepress';
import { checkLinks } from '../src/links';
import { redirectScript } from '../src/moved';
import { anchorOf, collectPages } from '../src/pages';
import { search } from '../src/search';
import { sidebar } from '../src/sidebar';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const srcDir = fileURLToPath(new URL('../pages', import.meta.url));
const base = `/${process.env.BASE ?? ''}/`.replace(/\/+/g, '/');
collectPages(root, srcDir);

export default defineConfig({
  title: 'StreamGate',
  description: 'The manual of StreamGate: token-gated video',
  lang: 'en',
  base,
  srcDir,
  outDir: `${root}dist/docs-site`,
  metaChunk: true, // the sidebar is loaded once, instead of with each page
  head: [
    ['link', { rel: 'icon', href: 'data:,' }],
    ['script', {}, redirectScript(root, base)],
  ],
  markdown: {
    anchor: { slugify: anchorOf },
    attrs: { disable: true }, // it would take the {video} of a route for an attribute
    linkify: false,
    // The highlighter does not know these proxies' formats, whose comments and values look like nginx's.
    shikiSetup: (shiki) => shiki.loadLanguage('nginx'),
    languageAlias: { caddyfile: 'nginx', haproxy: 'nginx' },
  },
  vite: { build: { chunkSizeWarningLimit: 2_000 } }, // the search index, which loads on demand
  themeConfig: {
    sidebar: sidebar(root),
    outline: [2, 3],
    search: { provider: 'local', options: search },
  },
  buildEnd: ({ outDir, site }) => checkLinks(outDir, site.base),
});
