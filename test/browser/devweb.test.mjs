// `make dev-web`, run on a copy of the pages' sources.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, cp, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { after, before, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { program, reservePorts } from './demo.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { timed } from './tiers.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const web = join(import.meta.dirname, '../../web');
let copy, server, closed, browser;
let output = '';
const printed = (pattern) => output.match(pattern)[1];

before(async () => {
  copy = await mkdtemp(join(tmpdir(), 'streamgate-web-'));
  await cp(web, copy, { recursive: true, filter: (path) => !['node_modules', 'dist'].includes(basename(path)) });
  await symlink(join(web, 'node_modules'), join(copy, 'node_modules'));
  const env = { ...process.env, STREAMGATE_BIN: program };
  const { base } = await reservePorts();
  const flags = ['--ports', String(base), '--episodes', '1']; // others would be transcoded while edits are timed
  server = spawn(process.execPath, [join(copy, 'dev/main.ts'), ...flags], { env, stdio: ['pipe', 'pipe', 'inherit'] });
  closed = once(server, 'close');
  await new Promise((ready, fail) => {
    server.stdout.on('data', (text) => {
      output += text;
      if (output.includes('Ctrl-C')) ready();
    });
    closed.then(() => fail(new Error(`dev-web ended: ${output}`)), fail);
  });
  browser = await openBrowser({ ca: printed(/STREAMGATE_CA='(.+?)'/), edges: ['edge-1', 'edge-2'], protocol: 'h2' });
});

after(async () => {
  await browser?.close();
  server?.kill('SIGINT');
  await closed;
  await rm(copy, { recursive: true });
});

/** Gives an element a new colour in a style sheet, and waits until the page shows it. */
async function recolour(t, page, file, selector) {
  const began = performance.now();
  await appendFile(join(copy, file), `${selector} { color: rgb(1, 2, 3) !important; }\n`);
  await page.waitForFunction((s) => {
    const found = document.querySelector(s) ?? document.querySelector('streamgate-player')?.shadowRoot?.querySelector(s);
    return found && getComputedStyle(found).color === 'rgb(1, 2, 3)';
  }, selector);
  const took = Math.round(performance.now() - began);
  t.diagnostic(`${file}: ${took} ms`);
  if (timed) assert.ok(took <= 2000, `${file} took ${took} ms`);
}

test('the watch page shows edits, stays signed in, and follows the pass', async (t) => {
  const watch = new WatchPage(browser.page);
  await watch.open(printed(/Watch +(\S+)/));
  await watch.signInAs('alice');
  await loop(watch.page);
  await watch.awaitFrames(5);
  await recolour(t, watch.page, 'player/src/watch/watch.css', '#title');
  await recolour(t, watch.page, 'player/src/ui/screen.css', 'video'); // inside the player, so the page reloads
  await loop(watch.page);
  await watch.awaitFrames(5);
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await watch.sendPassTo('alice');
  await watch.awaitState('active');
  assert.deepEqual(watch.faults, []);

  await watch.page.locator('a.name').click();
  await watch.page.locator('a[href^="/series/"]').first().click();
  await watch.page.getByRole('heading', { name: 'Quiet Places', level: 1 }).waitFor();
});

test('the studio shows edits, stays signed in, and takes an upload', async (t) => {
  const studio = new StudioPage(await browser.context.newPage());
  const navigation = studio.page.getByRole('navigation', { name: 'Studio' });
  await studio.page.goto(printed(/Studio +(\S+)/));
  await navigation.waitFor();
  await recolour(t, studio.page, 'studio/src/css/studio.css', 'nav');
  await appendFile(join(copy, 'studio/src/main.tsx'), "document.body.dataset.edited = 'yes';\n");
  await studio.page.locator('body[data-edited]').waitFor();
  await navigation.waitFor();
  const stored = studio.page.waitForResponse((r) => r.request().method() === 'PATCH' && r.url().includes('/uploads/'));
  await studio.upload(await makeFilm('Through the proxy', 2));
  assert.equal((await stored).status(), 204);
  assert.deepEqual(studio.faults, []);
});
