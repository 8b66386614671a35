import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { outdatedNotice, target } from './browsers.config.ts';

/** Builds the studio into a folder of its own, because origins serve it and edges do not. */
export default defineConfig({
  root: 'studio',
  base: '/studio/',
  plugins: [outdatedNotice('/studio/')],
  build: {
    outDir: '../dist/studio',
    emptyOutDir: true,
    target,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the page's Content Security Policy allows no inline styles or scripts
    rollupOptions: {
      input: fileURLToPath(new URL('studio/index.html', import.meta.url)),
      // One script for the first page, instead of one for each part that it shares with the other pages.
      output: { codeSplitting: { groups: [{ name: 'frame', tags: ['$initial'] }] } },
    },
  },
});
