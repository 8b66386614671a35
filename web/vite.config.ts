import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import hls from 'hls.js/package.json' with { type: 'json' };
import { outdatedNotice, standalone, target } from './browsers.config.ts';

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/**
 * Inserts the small script that sends the first requests (inline.ts in watch/ and home/) into the page, where it
 * runs before anything else has loaded. It is not a module and shares no code with the page's.
 */
function inline(script: string): Plugin {
  return {
    name: 'inline',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      async handler(html) {
        const code = await standalone(script, target);
        if (code.includes('</script')) throw new Error(`${script} cannot be inlined`);
        // Before the style sheet, which would block it.
        return html.replace('</title>', () => `</title>\n    <script>${code}</script>`);
      },
    },
  };
}

/**
 * hls.js is built from source without the features that our videos do not use, so that less code
 * is loaded and parsed before the first frame. Captions and foreign CMAF would need more of it.
 */
const parts = {
  __VERSION__: JSON.stringify(hls.version),
  __USE_ALT_AUDIO__: true,
  __USE_CMCD__: false,
  __USE_CONTENT_STEERING__: true,
  __USE_EME_DRM__: false,
  __USE_IFRAMES__: false,
  __USE_INTERSTITIALS__: false,
  __USE_M2TS_ADVANCED_CODECS__: false,
  __USE_MEDIA_CAPABILITIES__: false,
  __USE_SUBTITLES__: false,
  __USE_VARIABLE_SUBSTITUTION__: false,
  __IN_WORKER__: false,
  __HLS_WORKER_BUNDLE__: null,
};

/**
 * Modules of hls.js to omit that have no build flag, by importing file: containers other than
 * CMAF, decryption without WebCrypto, the loader for `progressive`, captions, getMediaDecodingInfo, and
 * controllers that the player's settings disable (player.ts).
 */
const absent: Record<string, string[]> = {
  'demux/transmuxer.ts': ['./audio/aacdemuxer', './audio/ac3-demuxer', './audio/mp3demuxer', '../demux/tsdemuxer', '../remux/mp4-remuxer'],
  'remux/mp4-remuxer.ts': ['./mp4-generator'],
  'crypt/decrypter.ts': ['./aes-decryptor'],
  'config.ts': ['./controller/cap-level-controller', './controller/content-steering-controller', './controller/fps-controller', './controller/id3-track-controller', './utils/cues', './utils/fetch-loader'],
  'hls.ts': ['./utils/mediacapabilities-helper'],
};

/** Omits these modules from the build. The files of hls.js stay unchanged. */
function leaveOut(): Plugin {
  const sources = here('node_modules/hls.js/src/');
  const left = new Set<string>();
  return {
    name: 'leave-out',
    apply: 'build',
    enforce: 'pre',
    resolveId(source, importer) {
      const from = importer?.startsWith(sources) ? importer.slice(sources.length) : '';
      if (!absent[from]?.includes(source)) return null;
      left.add(`${from} ${source}`);
      return here(`player/src/playback/omitted/${{ 'config.ts': 'controller', 'hls.ts': 'controller', 'crypt/decrypter.ts': 'aes' }[from] ?? 'container'}.ts`);
    },
    buildEnd(error) {
      const all = Object.entries(absent).flatMap(([from, sources]) => sources.map((s) => `${from} ${s}`));
      const gone = all.filter((a) => !left.has(a));
      if (!error && gone.length > 0) throw new Error(`hls.js ${hls.version} does not import ${gone.join(', ')}: update "absent"`);
    },
  };
}

/**
 * hls.js takes the sequence number 0 for a missing one. So it forgets a show's first segment as soon as it has loaded
 * all of its parts, and loads them again without end.
 */
function keepFirstSegment(): Plugin {
  const faulty = 'appendedPart?.fragment.sn || -1';
  return {
    name: 'keep-first-segment',
    apply: 'build',
    enforce: 'pre',
    transform(code, id) {
      if (!id.endsWith('/hls.js/src/controller/fragment-tracker.ts')) return null;
      if (!code.includes(faulty)) throw new Error(`hls.js ${hls.version} has changed: is keepFirstSegment still needed?`);
      return code.replace(faulty, faulty.replace('||', '??'));
    },
  };
}

/** Lets the minifier drop the log messages of hls.js, which the player never enables. They are 8 % of the script. */
function withoutLogs(): Plugin {
  const logCall = /^ +(?=(this|(this\.)?(hls\??\.)?logger)\??\.(log|info|warn|error|trace|debug)\()/gm;
  return {
    name: 'without-logs',
    apply: 'build',
    enforce: 'pre',
    transform: (code, id) => (id.includes('/hls.js/src/') ? code.replace(logCall, '$&false && ') : null),
  };
}

/** Tells embed.js the name of the file with the code that plays. */
function nameOfCode(): Plugin {
  return {
    name: 'name-of-code',
    apply: 'build',
    generateBundle(_, bundle) {
      const all = Object.values(bundle).filter((f) => f.type === 'chunk');
      const code = all.find((c) => c.name === 'viewing');
      const script = all.find((c) => c.fileName === 'embed.js');
      if (!code || !script?.code.includes('__viewing__')) throw new Error('embed.js does not name the code that plays');
      script.code = script.code.replaceAll('__viewing__', code.fileName);
    },
  };
}

/**
 * Adds the page for frames. Vite does not build it: its only script is embed.js, and with a second page, Vite would move most
 * of that script into further files, which load one after the other.
 */
function framePage(): Plugin {
  return {
    name: 'frame-page',
    apply: 'build',
    generateBundle(_, bundle) {
      const first = Object.keys(bundle).find((f) => f.startsWith('assets/base-')); // embed.js needs it at once
      if (!first) throw new Error('embed.js has no base');
      const html = readFileSync(here('player/frame.html'), 'utf8').replace('</head>', `  <link rel="modulepreload" href="/${first}">\n  </head>`);
      this.emitFile({ type: 'asset', fileName: 'frame.html', source: html });
    },
  };
}

/**
 * Each page is a build of its own (`vite build --mode home`): chunks that several pages share would
 * be further requests before the first frame.
 */
const pages: Record<string, { input: string[]; plugins: Plugin[] }> = {
  production: { input: ['index.html'], plugins: [inline('watch/inline.ts'), leaveOut()] },
  home: { input: ['home.html'], plugins: [inline('home/inline.ts'), leaveOut()] },
  embed: { input: ['src/embed/embed.ts'], plugins: [leaveOut(), nameOfCode(), framePage()] },
};

/**
 * What chunks that are loaded later share with the start. Left alone, the bundler makes a file for each combination of chunks
 * that share a module, and the start waits for all of them.
 */
const base = {
  name: 'base',
  test: /preload-helper|player\/src\/(\w+\/)?(account|api|dom|errors|known|lang|outdated|patiently|rule|short|standins|translator|walleterror|way|words)\.ts|lang\/en\.json/,
};

/** Other sites load embed.js, so its name stays the same, and it finds its chunks from its own address. */
const embed = {
  output: { codeSplitting: { groups: [base] }, entryFileNames: (c: { name: string }) => (c.name === 'embed' ? 'embed.js' : 'assets/[name]-[hash].js') },
  experimental: { renderBuiltUrl: (_: string, { hostType }: { hostType: string }) => (hostType === 'html' ? undefined : { relative: true }) },
};

export default defineConfig(({ command, mode }) => ({
  root: 'player',
  base: '/',
  plugins: [...(pages[mode]?.plugins ?? []), keepFirstSegment(), withoutLogs(), outdatedNotice('/')],
  ...(mode === 'embed' && { experimental: embed.experimental }),
  ...(command === 'build' && { define: parts, resolve: { alias: { 'hls.js': here('node_modules/hls.js/src/hls.ts') } } }),
  build: {
    outDir: '../dist',
    emptyOutDir: false, // keep the files that are not part of the build
    target,
    modulePreload: mode === 'embed' ? false : { polyfill: false },
    rollupOptions: { input: (pages[mode]?.input ?? ['index.html']).map((f) => here(`player/${f}`)), output: mode === 'embed' ? embed.output : { codeSplitting: { groups: [base] } } },
    assetsInlineLimit: 0, // the page's Content Security Policy allows only the inline script above
    chunkSizeWarningLimit: 500,
  },
  // The timeouts only end tests that hang, so they leave room for a busy machine.
  test: {
    environment: 'jsdom',
    include: ['{player,studio,client}/test/**/*.test.ts', 'test/*.test.ts'],
    root: here('.'),
    testTimeout: 60_000,
    hookTimeout: 60_000,
    expect: { poll: { timeout: 30_000 } },
  },
}));
