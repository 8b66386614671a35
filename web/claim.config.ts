import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { outdatedNotice, target } from './browsers.config.ts';

/** Builds the page of claim links beside the studio, because origins serve it and edges do not. */
export default defineConfig({
  root: 'player',
  base: '/studio/',
  plugins: [outdatedNotice('/studio/')],
  build: {
    outDir: '../dist/studio',
    emptyOutDir: false,
    target,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0, // the page's Content Security Policy allows no inline styles or scripts
    rollupOptions: { input: fileURLToPath(new URL('player/claim.html', import.meta.url)) },
  },
});
