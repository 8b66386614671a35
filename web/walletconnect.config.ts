import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { target } from './browsers.config.ts';

/** Builds the script that edges add to their pages if the operator has set a project id of WalletConnect. */
export default defineConfig({
  root: 'player',
  base: '/',
  build: {
    outDir: '../dist',
    emptyOutDir: false,
    target,
    modulePreload: false,
    rollupOptions: {
      input: { walletconnect: fileURLToPath(new URL('player/src/walletconnect/announce.ts', import.meta.url)) },
      output: { entryFileNames: 'assets/[name]-[hash].js' },
    },
  },
});
