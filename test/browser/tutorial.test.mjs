// Follows docs/tutorial.md word for word, in a shell and a browser. Only the nodes' ports are moved to free ones.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { chromium } from 'playwright-core';
import { launch } from './chromium.mjs';
import { giveWallet } from './customersite.mjs';
import { program, reservePorts, runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

/** Starts a shell that ends with the test. Returns a function that types commands and gives their output. */
function terminal(t, cwd) {
  const env = { PATH: `${dirname(program)}:${process.env.PATH}`, HOME: cwd };
  const shell = spawn('bash', ['-e', '-o', 'pipefail'], { cwd, env });
  const closed = once(shell, 'close');
  shell.stdin.write("exec 2>&1; trap 'kill $(jobs -p) || true; wait' EXIT\n");
  t.after(async () => {
    shell.kill();
    await closed;
    await rm(cwd, { recursive: true });
  });
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  return async (commands) => {
    shell.stdin.write(`${commands}\necho typed\n`);
    let said = '';
    for (let line = await lines.next(); line.value !== 'typed'; line = await lines.next()) {
      assert.ok(!line.done, `${commands}\nfailed:\n${said}`);
      said += `${line.value}\n`;
    }
    return said.trim();
  };
}

/** A command that returns once a program in the background answers. */
const until = (check) => `timeout 120 sh -c 'until ${check}; do sleep 0.2; done'`;
const ready = (node) => until(`streamgate cluster members | grep -E "^${node} .*  ready "`);

test('the tutorial leads to a gated video on a site, and can be continued', { timeout: 400_000 }, async (t) => {
  const { base } = await reservePorts();
  const manual = await readFile(new URL('../../docs/tutorial.md', import.meta.url), 'utf8');
  const text = manual.replace(/\b200(\d\d)\b/g, (_, n) => base + Number(n));
  const blocks = [...text.matchAll(/```sh\n(.*?)```/gs)].map((m) => m[1]);
  const [chain, origin, edge, pass, publish, site, sell, back, studio, stop, ...others] = blocks;
  assert.deepEqual(others, []);
  const folder = dirname(await makeFilm('film'));
  const type = terminal(t, folder);
  const start = () => type([chain, origin, ready('origin-1'), edge, ready('edge-1')].join('\n'));

  await start();
  await type(pass);
  const link = /^watch +(\S+)/m.exec(await type(publish))[1];
  const browser = await chromium.launch(launch({ ...runningDemo(), protocol: 'h2' }));
  t.after(() => browser.close());
  const context = await browser.newContext({ ignoreHTTPSErrors: true });
  const key = `0x${(await readFile(join(folder, 'viewer.key'), 'utf8')).trim()}`;
  await giveWallet(context, { chain_id: 1 }, { address: await type('echo $VIEWER'), key });
  const watch = new WatchPage(await context.newPage());
  await watch.open(link);
  await watch.press('wallet:wallet');
  await watch.awaitFrames(5);

  const { page } = watch;
  await type(`${site}\n${until(`bash -c ": </dev/tcp/127.0.0.1/${base + 40}"`)}`);
  await page.goto(/Open `(http:\S+)`/.exec(text)[1]);
  await watch.press('play');
  await watch.press('wallet:wallet');
  await watch.awaitFrames(5);
  await loop(page);
  await type(sell);
  await page.getByText(/Film Club.* left this wallet/).first().waitFor();
  await snapshot(page, 'tutorial-sold.png');
  await type(back);
  await watch.awaitFrames(5);

  await page.goto(/https:\S+/.exec(await type(studio))[0]);
  await page.getByRole('navigation').getByText('More').click();
  await page.getByRole('link', { name: 'Activity' }).click();
  await page.locator('.event[data-type="access.revoked"]').first().getByText('show proof').click();
  await page.getByText('signed this:').filter({ visible: true }).waitFor();
  await snapshot(page, 'tutorial-studio.png');

  await type(stop);
  await start();
  await page.goto(link);
  await watch.awaitFrames(5);
});
