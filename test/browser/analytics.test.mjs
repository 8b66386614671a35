// Analytics and Activity, after two viewers have tried a video.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { artifact, snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = await makeFilm('Sums', 4);
const title = '=1+1, "<b>explained</b>"';
const phone = 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Mobile Safari/537.36';
const browsers = await Promise.all([{}, { userAgent: phone }, {}].map((context) => openBrowser({ ...demo, context })));
after(async () => {
  await Promise.all(browsers.map((b) => b.close()));
  await rm(dirname(film), { recursive: true });
});

async function cli(...args) {
  const bin = process.env.STREAMGATE_BIN ?? new URL('../../bin/streamgate', import.meta.url).pathname;
  const env = { ...process.env, STREAMGATE_SERVER: demo.origin, STREAMGATE_CA: demo.ca, STREAMGATE_TOKEN: demo.admin_token };
  return JSON.parse((await promisify(execFile)(bin, [...args, '--json'], { env })).stdout);
}

/** Calls the API as the page does. */
const api = (page, method, path, body) => page.evaluate(async ([method, path, body]) => {
  const answer = await fetch(path, { method, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.status === 204 ? null : answer.json();
}, [method, path, body]);

/** Checks and photographs a page in light, in dark and on a phone. */
async function look(page, name) {
  const wide = page.viewportSize();
  for (const [as, colorScheme, size] of [['dark', 'dark', wide], ['phone', 'light', { width: 375, height: 812 }], ['light', 'light', wide]]) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(size);
    await snapshot(page, `${name}-${as}.png`, { fullPage: true });
    await assertNoAxeFindings(page, `${name}, ${as}`);
    await assertNoSidewaysScrolling(page, `${name}, ${as}`);
  }
}

test('the pages agree on who watched, who waited and who was cut off', async (t) => {
  const studio = new StudioPage(browsers[0].page, demo);
  const { page } = studio;
  await studio.signIn();
  const allow = (...wallets) => ({ allow: wallets.map((w) => w.address) });
  const { video: id } = await cli('video', 'upload', film, '--title', title);
  t.after(() => api(page, 'DELETE', `/v1/videos/${id}`));
  await api(page, 'PUT', `/v1/videos/${id}/gate`, allow(demo.wallets[0]));
  await api(page, 'POST', `/v1/videos/${id}:publish`, {});
  await page.goto(`${demo.origin}/#/video/${id}`);
  await page.getByText('Nobody watched in this period.').waitFor();
  await page.getByRole('button', { name: 'Unpublish' }).waitFor();
  await look(page, 'analytics-empty');

  const [alice, bob] = browsers.slice(1).map((b) => new WatchPage(b.page));
  for (const [viewer, name, state] of [[alice, 'alice', 'active'], [bob, 'bob', 'denied']]) {
    await viewer.open(`${demo.edges[0]}/watch/${id}`);
    await viewer.signInAs(name);
    await viewer.awaitState(state);
  }
  await bob.page.reload();
  await bob.awaitState('denied');
  await alice.page.reload();
  await alice.awaitState('active');
  await loop(alice.page);

  await page.reload();
  const totals = async () => {
    await page.locator('[data-metric="plays"] b', { hasText: /^2$/ }).waitFor();
    return page.locator('[data-metric="viewers"] b').innerText();
  };
  assert.equal(await totals(), '1');
  await page.getByText('1 person is watching now.').waitFor();
  await look(page, 'analytics-section');

  const cells = (table, name) => page.getByRole('region', { name: table }).getByRole('row').filter({ hasText: name }).getByRole('cell').allInnerTexts();
  await page.getByRole('link', { name: 'Regions, devices and export' }).click();
  await page.getByRole('region', { name: 'Devices' }).waitFor();
  assert.equal(await totals(), '1');
  assert.deepEqual((await cells('Devices', 'Phone')).slice(0, 2), ['1', '2']);
  await page.getByLabel('Period').selectOption('Custom');
  await page.getByLabel('First day').fill('2001-01-01');
  await page.getByText('Analytics are kept for 400 days.').waitFor();
  await page.getByLabel('Period').selectOption('Last 7 days');

  await studio.goTo('Analytics');
  await page.getByRole('link', { name: title }).waitFor();
  assert.deepEqual((await cells('Top videos', title)).slice(0, 2), ['1', '2']);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'Export CSV: Top videos' }).click()]);
  const saved = await artifact('top-videos.csv');
  await download.saveAs(saved);
  const csv = await readFile(saved, 'utf8');
  assert.ok(csv.startsWith('\ufefftitle,video,viewers,plays,watch_seconds\r\n') && csv.includes(`\r\n"'=1+1, ""<b>explained</b>""","${id}",1,2,`), csv);
  await look(page, 'analytics');

  await page.goto(`${demo.origin}/#/live`);
  await page.locator('nav [aria-current]', { hasText: 'Activity' }).waitFor({ state: 'attached' });
  const lines = (type) => page.locator(`.event[data-type="access.${type}"]`, { hasText: title });
  await lines('denied').waitFor();
  assert.equal((await api(page, 'GET', `/v1/events?video=${id}&type=access.denied`)).events.length, 1);
  await bob.page.close();
  await api(page, 'PUT', `/v1/videos/${id}/gate`, allow({ address: demo.contract })); // not bob, whose request may still wait
  await lines('revoked').getByText('The rule changed.').waitFor();
  await page.getByText('because the rule changed.').waitFor();
  const { today, watching, curve } = await api(page, 'GET', `/v1/activity?video=${id}`);
  assert.deepEqual([today.revoked, today.revoked_by_rule, watching, await lines('revoked').count()], [1, 1, 0, 1]);
  assert.ok(curve.some((point) => point.watching > 0), 'the peak is gone');
  await look(page, 'activity');

  await page.goto(`${demo.origin}/#/analytics/${id}`);
  await page.locator('[data-access="cut_off"] b', { hasText: /^1$/ }).waitFor();
  assert.deepEqual(await page.locator('[data-access] b').allInnerTexts(), ['1', '0', '1']);

  // A demo has no past, so the answer for a year is made up.
  const year = await api(page, 'GET', '/v1/statistics?days=365');
  year.by_day = year.by_day.map(({ day }, i) => ({ day, viewers: 20 * i, plays: 30 * i, watch_seconds: 9000 * i }));
  year.totals = { viewers: 250_000, plays: 1_992_900, watch_seconds: 597_870_000 };
  year.access = { refused: 123_456, came_back: 23_456, cut_off: 3456 };
  await page.route(/\/v1\/statistics\?/, (route) => route.fulfill({ json: year }));
  await page.goto(`${demo.origin}/#/analytics`);
  await page.getByRole('button', { name: 'Show all days' }).waitFor();
  await look(page, 'analytics-year');
  assert.deepEqual(studio.faults, []);
});
