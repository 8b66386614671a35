// Viewers who wait for a start with a session, on the watch page and in an embed.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { startEncoder } from './encoder.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge, otherEdge] = demo.edges;
const inMinutes = (n) => new Date(Date.now() + n * 60_000).toISOString();

async function browse(t) {
  const browser = await openBrowser(demo);
  t.after(() => browser.close());
  return browser.page;
}

async function check(page, name) {
  await snapshot(page, `waiting-${name}.png`, { fullPage: true });
  await assertAccessible(page, name);
}

async function creator(t) {
  const studio = new StudioPage(await browse(t), demo);
  await studio.signIn();
  return studio;
}

/** Opens a waiting room. Its `asked` lists the queries of the page's requests for a session. */
async function visit(t, at, id, prepare = async () => undefined) {
  const watch = Object.assign(new WatchPage(await browse(t)), { asked: [] });
  watch.page.on('request', (r) => r.url().includes('/sessions?') && watch.asked.push(new URL(r.url()).search));
  await prepare(watch.page);
  await watch.observe();
  await watch.page.goto(`${at}/watch/${id}`);
  await watch.page.getByRole('timer').waitFor();
  return watch;
}

const admitted = (watch) => watch.page.getByText('You are signed in, and may watch.').waitFor();

async function signIn(watch) {
  await watch.press('sign-in-early');
  await watch.signInAs('alice');
  await admitted(watch);
}

const figure = (studio, name, n) =>
  studio.page.locator('.show .facts div', { hasText: new RegExp(`^${name}${n}$`) }).waitFor();

test('a ticket holder waits on two devices, loses the pass meanwhile, and starts without asking again', async (t) => {
  const studio = await creator(t);
  const gate = { erc721: { chain: demo.chain_id, contract: demo.contract }, seats_per_token: 1 };
  const show = await studio.api('POST', '/v1/shows', { title: 'Gala', gate, publish_at: inMinutes(30) });
  await studio.goTo('Videos');
  await studio.page.reload();
  await studio.page.getByRole('link', { name: 'Gala' }).click();
  await figure(studio, 'Waiting now', 0);

  const laptop = await visit(t, edge, show.id);
  await signIn(laptop);
  await figure(studio, 'Waiting now', 1);
  await check(studio.page, 'studio');

  const phone = await visit(t, otherEdge, show.id);
  await signIn(phone);
  await laptop.page.getByText('All seats of your pass are taken').waitFor();
  await check(laptop.page, 'seat-taken');
  await laptop.page.getByRole('button', { name: 'Watch here' }).click();
  await admitted(laptop);
  await phone.page.getByText('All seats of your pass are taken').waitFor();
  await phone.page.close();

  const seller = new WatchPage(await browse(t));
  await seller.open(`${edge}/watch/${demo.video}`);
  await seller.sendPassTo('bob');
  await laptop.page.getByText('Your pass has moved on').waitFor();
  await check(laptop.page, 'pass-lost');
  await figure(studio, 'Waiting now', 0);
  await seller.sendPassTo('alice');
  await admitted(laptop);

  const before = laptop.asked.length;
  startEncoder(t, show.rtmp);
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await laptop.awaitFrames(10);
  await laptop.page.locator('#live.on').waitFor({ state: 'attached' });
  assert.deepEqual(laptop.asked.slice(before), []);
  await figure(studio, 'Watching now', 1);
});

test('an announced film starts on a waiting page, in an embed, and on a page that found no room', async (t) => {
  const site = await startSite(demo);
  t.after(() => site.stop());
  const studio = await creator(t);
  await studio.upload(await makeFilm('Announced'));
  await studio.page.waitForURL(/new\/\w+/);
  const [, id] = /new\/(\w+)/.exec(studio.page.url());
  for (let tries = 0; (await studio.api('GET', `/v1/videos/${id}`)).state !== 'packaged'; tries++) {
    assert.ok(tries < 600, 'the film is not transcoded');
    await studio.page.waitForTimeout(200);
  }
  await studio.api('PUT', `/v1/videos/${id}/gate`, { public: true });
  await studio.api('PATCH', `/v1/videos/${id}`, { publish_at: inMinutes(30), announce: true });
  await studio.api('PUT', `/v1/videos/${id}/sites`, { sites: [site.url] });

  const waiting = await visit(t, edge, id);
  const full = { status: 503, contentType: 'application/problem+json', body: '{"type":"unavailable"}' };
  const turnedAway = await visit(t, edge, id, (page) => page.route(/early=session/, (route) => route.fulfill(full)));
  const visitor = await browse(t);
  const element = `<streamgate-player video="${id}" autoplay muted></streamgate-player>`;
  await visitor.goto(pageOf(site, `<script type="module" src="${edge}/embed.js"></script>${element}`));
  await studio.goTo('Videos');
  await studio.page.getByRole('link', { name: 'Announced' }).click();
  await studio.page.getByText('2 people are waiting for the start.').waitFor();

  const before = waiting.asked.length;
  await studio.api('POST', `/v1/videos/${id}:publish`);
  await waiting.awaitFrames(10);
  await turnedAway.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange'))); // hastens its next poll
  await turnedAway.awaitFrames(10);
  const embedded = await visitor.locator('video').elementHandle();
  await visitor.waitForFunction((v) => v.played.length > 0, embedded); // the short film may be over by now
  assert.deepEqual(waiting.asked.slice(before), []);
  await waiting.page.locator('#bar').waitFor({ state: 'attached' });
});

test('a show that is cancelled tells those who wait', async (t) => {
  const studio = await creator(t);
  const show = await studio.api('POST', '/v1/shows', { title: 'Rain', gate: { public: true }, publish_at: inMinutes(30) });
  let follows;
  const watch = await visit(t, edge, show.id, async (page) => {
    follows = page.waitForResponse(/\/events\?ticket=/);
  });
  await follows;
  await studio.api('DELETE', `/v1/videos/${show.id}`);
  await watch.page.getByText('This video is not available').waitFor();
});
