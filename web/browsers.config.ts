// Which browsers the pages are built for, and the notice that older ones get. test/safari.test.ts checks the rest.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'vite';
import { outdatedText } from './player/src/browser/outdated.ts';

export const oldestSafari = '16.4';

/** Newer syntax in scripts and styles is rewritten. */
export const target = ['es2022', `safari${oldestSafari}`, `ios${oldestSafari}`, 'chrome111', 'firefox121'];

const source = (path: string): string => fileURLToPath(new URL(`player/src/${path}`, import.meta.url));

/** Builds a script that needs no other file. */
export async function standalone(
  script: string,
  target: string | string[],
  define: Record<string, string> = {},
): Promise<string> {
  const rollupOptions = { input: source(script), output: { format: 'iife' } } as const;
  const made = await build({
    configFile: false,
    logLevel: 'warn',
    define,
    build: { write: false, target, modulePreload: false, rollupOptions },
  });
  const output = ([made].flat() as { output: { code?: string }[] }[]).flatMap((m) => m.output);
  const code = output[0]?.code?.trim();
  if (output.length !== 1 || !code) throw new Error(`${script} is not a single script`);
  return code;
}

function outdatedTexts(): Record<string, string> {
  const textIn = (file: string): string => JSON.parse(readFileSync(source(`lang/${file}`), 'utf8'))[outdatedText];
  const files = readdirSync(source('lang')).sort();
  return Object.fromEntries(files.map((file) => [basename(file, '.json'), textIn(file)]));
}

/** Adds the notice for outdated browsers to each page of a build that is served under `base`. */
export function outdatedNotice(base: string): Plugin {
  return {
    name: 'outdated-notice',
    apply: 'build',
    enforce: 'post',
    async generateBundle(_, bundle) {
      const define = { __outdatedTexts__: JSON.stringify(outdatedTexts()) };
      const code = await standalone('browser/notice.ts', 'es2015', define);
      const name = base === '/' ? 'outdated.js' : 'outdated-studio.js'; // the size budgets tell files by their names
      const file = this.getFileName(this.emitFile({ type: 'asset', name, source: code }));
      const tag = `<script async fetchpriority="low" src="${base}${file}"></script>`;
      for (const page of Object.values(bundle)) {
        if (page.type !== 'asset' || !page.fileName.endsWith('.html')) continue;
        page.source = String(page.source).replace('</body>', `  ${tag}\n  </body>`);
      }
    },
  };
}
