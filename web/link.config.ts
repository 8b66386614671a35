import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { outdatedNotice, target } from './browsers.config.ts';

/** Builds the page for phones by itself, so that the watch page shares no file with it and stays a single script. */
export default defineConfig({
  root: 'player',
  base: '/',
  plugins: [outdatedNotice('/')],
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    target,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the page's Content Security Policy allows no inline styles or scripts
    rollupOptions: { input: fileURLToPath(new URL('player/link.html', import.meta.url)) },
  },
});
