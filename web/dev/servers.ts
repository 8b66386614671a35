// Vite's development servers. Each serves pages from their sources and forwards the rest to a node of the demo.
import { readFileSync } from 'node:fs';
import { Agent } from 'node:https';
import { dirname, join } from 'node:path';
import { createServer, type InlineConfig, type Plugin, type ProxyOptions } from 'vite';
import type { Demo } from './demo.ts';

const web = join(import.meta.dirname, '..');

/** Serves HTML files at the paths at which a node does. */
function pagesAt(pages: [path: RegExp, file: string][]): Plugin {
  return {
    name: 'pages-at',
    configureServer(server) {
      server.middlewares.use((request, _, next) => {
        const [path = ''] = (request.url ?? '').split('?');
        request.url = pages.find(([at]) => at.test(path))?.[1] ?? request.url;
        next();
      });
    },
  };
}

/** Adds to the viewers' pages what the build (vite.config.ts) and the edge (edge/pages/watchpage) do. */
const asAtAnEdge: Plugin = {
  name: 'as-at-an-edge',
  transformIndexHtml(html, { path, originalUrl }) {
    if (originalUrl?.startsWith('/series/')) return html.replace('<body ', '<body data-page="series" ');
    const src = { '/index.html': '/src/watch/inline.ts', '/home.html': '/src/home/inline.ts' }[path];
    return src ? [{ tag: 'script', attrs: { type: 'module', src }, injectTo: 'head' }] : [];
  },
};

/** The servers use a node's certificate, because cookies, sign-in messages and sessions' URLs need HTTPS. */
function inFrontOf(demo: Demo, node: string, port: number, paths: string, proxy: ProxyOptions): InlineConfig {
  const secret = (ending: string) => readFileSync(join(dirname(demo.ca), `${node}-public.${ending}`));
  const agent = new Agent({ ca: readFileSync(demo.ca), keepAlive: true });
  return {
    appType: 'mpa',
    clearScreen: false,
    cacheDir: join(web, 'node_modules/.cache', `vite-${node}`),
    server: {
      host: '127.0.0.1',
      port,
      strictPort: true,
      cors: false, // the nodes decide
      https: { cert: secret('pem'), key: secret('key') },
      proxy: { [paths]: { ...proxy, agent } },
    },
  };
}

/** Serves the watch page, the home page, series and the page for phones. Embeds come from the edge, as built. */
export async function serveViewers(demo: Demo, port: number): Promise<void> {
  const server = await createServer({
    ...inFrontOf(demo, 'edge-1', port, '^/(v1/|play/|demo/|assets/|embed|oembed)', {
      target: demo.edges[0],
      headers: { host: `localhost:${port}` }, // for sign-in messages and sessions' URLs
    }),
    configFile: join(web, 'vite.config.ts'),
    root: join(web, 'player'),
    plugins: [
      pagesAt([
        [/^\/watch\//, '/index.html'],
        [/^\/($|series\/)/, '/home.html'],
      ]),
      asAtAnEdge,
    ],
  });
  await server.listen();
}

export async function serveStudio(demo: Demo, port: number): Promise<void> {
  const server = await createServer({
    ...inFrontOf(demo, 'origin-1', port, '^/(v1/|openapi.json|client.tgz)', {
      target: demo.origin,
      changeOrigin: true, // an origin issues sign-in messages only for its own host
    }),
    configFile: join(web, 'studio.config.ts'),
    root: join(web, 'studio'),
    base: '/',
  });
  await server.listen();
}
