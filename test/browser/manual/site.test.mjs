// The rendered manual, from a plain file server: `make test-docs-site`.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { after, test } from 'node:test';
import { chromium } from 'playwright-core';
import { assertNoSidewaysScrolling } from '../accessible.mjs';
import { executablePath } from '../chromium.mjs';
import { artifact } from '../screenshots.mjs';
import { phone } from '../shop.mjs';

const folder = new URL('../../../dist/docs-site/', import.meta.url);
const types = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

const server = createServer(async (request, response) => {
  const path = new URL(request.url, 'http://localhost').pathname.replace(/\/$/, '/index.html');
  const file = await readFile(new URL(`.${path}`, folder)).catch(() => undefined);
  response.writeHead(file ? 200 : 404, { 'Content-Type': types[extname(path)] ?? 'application/octet-stream' }).end(file);
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const site = `http://127.0.0.1:${server.address().port}`;
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
after(async () => {
  await browser.close();
  server.close();
});

/** Opens a page that fails the test if a script fails, a file is missing, or anything is loaded from elsewhere. */
async function open(t, path, context = { viewport: { width: 1400, height: 900 } }) {
  const page = await browser.newPage(context);
  const faults = [];
  page.on('pageerror', (e) => faults.push(String(e)));
  page.on('console', (m) => m.type() === 'error' && faults.push(m.text()));
  await page.route((url) => url.origin !== site, (route) => route.abort());
  t.after(async () => {
    await page.close();
    assert.deepEqual(faults, []);
  });
  await page.goto(site + path, { waitUntil: 'networkidle' });
  return page;
}

const pagesOf = async (url) => (await readdir(url, { recursive: true })).filter((name) => name.endsWith('.md'));
const manual = (await pagesOf(new URL('../../../docs/', import.meta.url))).map((name) =>
  `/${name}`.replace('README.md', '').replace('.md', '.html'),
);

test('the sidebar has every page once', async (t) => {
  const page = await open(t, '/');
  const links = await page.locator('.VPSidebar a').evaluateAll((all) => all.map((a) => a.getAttribute('href')));
  assert.deepEqual(['/', ...links].sort(), manual.toSorted());
  await page.screenshot({ path: await artifact('manual-home.png') });
  await page.locator('.VPSidebar').getByRole('link', { name: 'Selling on-chain' }).click();
  await page.getByRole('img', { name: 'The terms of a sale' }).evaluate((picture) => picture.decode());
  await page.screenshot({ path: await artifact('manual-selling.png') });
});

const searches = {
  refund: '/cards.html#refunds-and-chargebacks',
  OBS: '/live.html#go-live-with-obs',
  rollback: '/upgrading.html#rollback',
  subtitles: '/captions.html',
  'claim link': '/claim-links.html',
  backup: '/runbooks/restore.html',
  watermark: '/tracing.html',
  chargeback: '/cards.html#refunds-and-chargebacks',
  subscription: '/memberships.html',
  'live stream': '/live.html',
  VPS: '/one-server.html',
};

for (const [words, want] of Object.entries(searches)) {
  test(`a search for “${words}” finds ${want} first`, async (t) => {
    const page = await open(t, '/', phone);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill(words);
    const results = page.locator('a.result');
    await results.first().waitFor();
    await page.screenshot({ path: await artifact(`manual-search-${words}.png`) });
    const found = await results.evaluateAll((all) => all.slice(0, 5).map((a) => a.getAttribute('href')));
    assert.ok(found[0].startsWith(want), found.join(' '));
    await results.first().click();
    await page.waitForURL(site + found[0]);
  });
}

test('a link to a heading that has moved leads to its new place', async (t) => {
  const page = await open(t, '/mail.html#the-daily-limit');
  await page.waitForURL(`${site}/mail-server.html#the-daily-limit`);
  await page.getByRole('heading', { name: 'The daily limit' }).waitFor();
});

test('every page fits a phone, whose menu leads to the others', async (t) => {
  const page = await open(t, '/claim-links.html', phone);
  await page.screenshot({ path: await artifact('manual-phone.png') });
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.locator('.VPSidebar').getByRole('link', { name: 'Live streams', exact: true }).click();
  await page.getByRole('heading', { name: 'Go live with OBS' }).waitFor();
  for (const path of manual) {
    await page.goto(site + path);
    await assertNoSidewaysScrolling(page, path);
  }
});
