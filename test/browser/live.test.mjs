// Shows on the watch page, in an embed and in the studio.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { command, keepDown, signal } from './edges.mjs';
import { startEncoder } from './encoder.mjs';
import { snapshot } from './screenshots.mjs';
import { StudioPage } from './studiopage.mjs';
import { main, timed } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge] = demo.edges;

async function browse(t) {
  const browser = await openBrowser(demo);
  t.after(() => browser.close());
  return browser.page;
}

async function check(page, name) {
  await snapshot(page, `live-${name}.png`, { fullPage: true });
  await assertAccessible(page, name);
}

/** Opens the waiting room of a show as alice. */
async function wait(t, link) {
  const watch = new WatchPage(await browse(t));
  await watch.open(link);
  await watch.press('sign-in-early');
  await watch.signInAs('alice');
  await watch.page.getByText('You are signed in, and may watch.').waitFor();
  return watch;
}

/** Waits until the picture is this near to the newest part, in seconds. */
async function atLiveEdge(watch, within = timed ? 2 : 6) {
  await watch.awaitFrames(10);
  const video = await watch.page.locator('video').elementHandle();
  await watch.page.waitForFunction(([v, most]) => v.duration - v.currentTime < most, [video, within]);
  await watch.page.locator('#live.on').waitFor({ state: 'attached' });
}

/** Selects an entry of the quality menu, and waits for a picture of this height. */
async function chooseQuality(watch, entry, height) {
  const video = watch.page.locator('video');
  await video.hover();
  await watch.press('settings');
  await watch.page.locator('#quality').selectOption(entry);
  await watch.page.keyboard.press('Escape');
  await watch.page.waitForFunction(([v, h]) => v.videoHeight === h, [await video.elementHandle(), height]);
}

const interrupted = (watch) => watch.page.getByText('The show is paused.');

test('a creator schedules, rehearses, pauses and ends a show in the studio, and schedules the next', async (t) => {
  const studio = new StudioPage(await browse(t), demo);
  const { page } = studio;
  await studio.signIn();
  await page.getByRole('link', { name: 'Go live' }).click();
  await page.getByLabel('Title').fill('Launch day');
  await page.getByLabel('Start time').fill(new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 16));
  await check(page, 'studio-new');
  await studio.press('Create the show');
  await page.getByLabel('Your pass').fill(demo.contract);
  await studio.press('Look it up');
  await studio.press('Save', false);
  await studio.press('Show the key');
  const copies = page.locator('.show .copy code');
  const oldKey = await copies.last().innerText();
  await studio.press('Reset the key');
  await studio.press('Reset');
  await page.getByText(oldKey).waitFor({ state: 'detached' });
  const [server, key] = await copies.allInnerTexts();
  startEncoder(t, `${server}/${oldKey}`);
  await page.getByText('wrong or old stream key').waitFor();
  await check(page, 'studio-waiting');

  const watch = await wait(t, await page.locator('.side .copy code').first().innerText());
  await watch.page.getByRole('timer').waitFor();
  await check(watch.page, 'waiting-room');
  const address = `${server}/${key}`;
  const preview = page.frameLocator('.try iframe');

  // The sound check, in another format than the show.
  const stopSoundCheck = startEncoder(t, address, '128x128', '-an');
  await page.getByText('Rehearsal, for your team only').waitFor();
  await preview.locator('#live.on', { hasText: 'Rehearsal' }).waitFor({ state: 'attached' });
  await page.getByText('128 × 128, 25 fps').waitFor();
  await check(page, 'studio-rehearsal');
  await stopSoundCheck();
  await preview.getByText('The rehearsal is over.').waitFor();
  await page.getByText('Waiting for your encoder').waitFor();
  await check(page, 'studio-rehearsed');
  await page.reload();
  await preview.locator('#bar').waitFor({ state: 'attached' });
  const playedBack = await preview.locator('video').elementHandle();
  await (await playedBack.ownerFrame()).waitForFunction((v) => v.currentTime > 1 && v.videoWidth === 128, playedBack);
  await watch.page.getByRole('timer').waitFor();

  // The encoder stays connected from the second rehearsal into the show.
  const stopFirstHalf = startEncoder(t, address, '320x180', '-g', '125');
  await page.getByText('Key frames are 5 s apart').waitFor();
  await preview.locator('#live.on', { hasText: 'Rehearsal' }).waitFor({ state: 'attached' });
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await atLiveEdge(watch, 8);
  assert.equal(await watch.page.locator('video').evaluate((v) => v.videoWidth), 320);
  await preview.locator('#live.on', { hasText: 'Live' }).waitFor({ state: 'attached' });
  await page.locator('.show .facts').getByText('1', { exact: true }).waitFor();
  await page.getByText('320 × 180, 25 fps').waitFor();
  await page.getByLabel('Longest intermission').selectOption({ label: '30 minutes' });
  await check(page, 'studio-running');

  // The interval. Somebody who arrives during it is told too.
  await stopFirstHalf();
  await page.getByText(/The show ends in (29:\d\d|30:00) unless/).waitFor();
  await studio.press('Wait 15 minutes longer');
  await page.getByText(/The show ends in (4[34]:\d\d|45:00) unless/).waitFor();
  await interrupted(watch).waitFor();
  await check(page, 'studio-interval');
  await watch.page.reload();
  await interrupted(watch).waitFor();
  await check(watch.page, 'interval');
  startEncoder(t, address);
  await interrupted(watch).waitFor({ state: 'detached' });
  await atLiveEdge(watch, 8);
  await page.getByText('The show ends in').waitFor({ state: 'detached' });

  await studio.press('End the show');
  await studio.press('End');
  await watch.page.getByText('The show has ended.').waitFor();
  await check(watch.page, 'ended');
  await watch.press('big-play');
  assert.ok((await watch.awaitFrames(5)).mediaTime < 4, 'the recording starts at its beginning');
  await studio.heading('Captions').waitFor();
  startEncoder(t, address); // as OBS does when it is disconnected
  await page.getByText('stop the encoder, or schedule the next show with the same key').waitFor();
  await check(page, 'studio-ended');
  await watch.page.reload();
  await watch.awaitFrames(5);

  // Next week: the same key and rule, under a new link.
  await page.getByRole('link', { name: 'Schedule the next show' }).click();
  await page.getByLabel('Title').fill('Week two');
  await check(page, 'studio-next');
  await studio.press('Create the show');
  await page.getByText('This show has the key of your earlier show').waitFor();
  assert.equal(await page.getByLabel('Longest intermission').inputValue(), String(45 * 60));
  await watch.page.goto(await page.locator('.side .copy code').first().innerText());
  await watch.page.getByText('You are signed in, and may watch.').waitFor();
  startEncoder(t, address);
  await page.getByText('Rehearsal, for your team only').waitFor();
  await check(page, 'studio-next-rehearsal');
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await atLiveEdge(watch);
  assert.deepEqual([...studio.faults, ...watch.faults], []);
});

test('the next show of a series has its rule, and a show without a start time can rehearse first', async (t) => {
  const json = (...args) => JSON.parse(command(demo, [...args, '--json']));
  const series = JSON.parse(command(demo, ['series', 'create', 'Tuesdays', '--gate', '-', '--json'], '{"public":true}'));
  const first = json('live', 'create', 'Tuesday 1');
  command(demo, ['video', 'set', first.id, '--series', series.id]);
  command(demo, ['video', 'sites', first.id, '--add', 'https://club.example']);
  const studio = new StudioPage(await browse(t), demo);
  const { page } = studio;
  await studio.signIn();
  await page.goto(`${demo.studio}#/video/${first.id}`);
  await studio.press('Rehearse first');
  await page.getByText('Viewers wait there until you go live.').waitFor();
  const stop = startEncoder(t, first.rtmp);
  await page.getByText('Rehearsal, for your team only').waitFor();
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await studio.press('End the show');
  await studio.press('End');
  await stop();
  await page.getByRole('link', { name: 'Schedule the next show' }).click();
  await studio.press('Create the show');
  await page.getByText('This show has the key of your earlier show').waitFor();
  const next = json('video', 'show', page.url().split('/').pop());
  assert.deepEqual([next.series, next.gate.public, next.sites], [series.id, true, ['https://club.example']]);

  await studio.press('Call off the show');
  await check(page, 'studio-call-off');
  await studio.press('Call it off');
  await studio.heading('The show was called off').waitFor();
  assert.equal(json('live', 'show', next.id).state, 'ended');

  await page.goto(`${demo.studio}#/show`);
  await page.getByLabel('Title').fill('Tuesday 3');
  await studio.press('Create the show');
  await studio.heading('Who may watch?').waitFor();
  const [third] = (await studio.api('GET', '/v1/shows')).shows;
  assert.deepEqual([third.title, third.rehearse, third.pause_limit_seconds], ['Tuesday 3', true, 6 * 3600]);
  assert.deepEqual(studio.faults, []);
});

// On a busy machine, the player would stay with the small rendition.
test('a show rises to its source without loading a segment again', { skip: !timed }, async (t) => {
  const show = JSON.parse(command(demo, ['live', 'create', 'Rising', '--gate', '-', '--json'], '{"public":true}'));
  const watch = new WatchPage(await browse(t));
  startEncoder(t, show.rtmp, '854x480');
  await watch.open(`${edge}/watch/${show.id}`);
  await atLiveEdge(watch);
  await chooseQuality(watch, { label: '360p' }, 360);

  const loaded = { small: [], source: [] };
  watch.page.on('response', (response) => {
    const [, rendition, part] = /(small|source)\/part-(\d+)\.m4s/.exec(response.url()) ?? [];
    loaded[rendition]?.push(Number(part));
  });
  await watch.awaitFrames(50);
  await chooseQuality(watch, { index: 0 }, 480);

  // The first part of the next segment may have been requested ahead.
  const [lastSmall, firstSource] = [Math.max(...loaded.small), Math.min(...loaded.source)];
  assert.ok(firstSource === lastSmall + 1 || firstSource === lastSmall, JSON.stringify(loaded));
  assert.deepEqual(watch.faults, []);
});

test('a viewer follows a show through a sale, a pause and faults, without reloading', main, async (t) => {
  const { video, rtmp } = demo.live;
  const watch = await wait(t, `${edge}/watch/${video}`);
  const { page } = watch;
  const element = page.locator('video');
  const stop = startEncoder(t, rtmp, '854x480');
  await atLiveEdge(watch);
  for (const height of [360, 480]) await chooseQuality(watch, { label: `${height}p` }, height);
  await element.hover();
  await check(page, 'playing');

  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  assert.equal(await element.evaluate((v) => v.readyState), 0);
  await check(page, 'revoked');
  await watch.sendPassTo('alice');
  await atLiveEdge(watch);

  await watch.awaitMediaTime(20);
  await element.hover();
  await watch.press('play-pause');
  await page.getByRole('button', { name: 'Back to live' }).waitFor();
  await element.evaluate((v) => (v.currentTime = 1));
  await watch.press('play-pause');
  assert.ok((await watch.awaitFrames(50)).mediaTime < 12, 'the viewer stays behind');
  await element.hover();
  await check(page, 'behind');
  await watch.press('live');
  await atLiveEdge(watch);

  const continues = async () => {
    await interrupted(watch).waitFor({ state: 'detached' });
    await atLiveEdge(watch);
  };
  await stop();
  await interrupted(watch).waitFor();
  await check(page, 'interrupted');
  startEncoder(t, rtmp, '640x360');
  await continues();

  const restart = keepDown(demo, 'origin-1');
  await interrupted(watch).waitFor();
  await restart();
  startEncoder(t, rtmp);
  await continues();

  const { mediaTime } = await watch.lastFrame();
  const killed = Date.now();
  signal(demo, 'edge-1', 'SIGSTOP');
  try {
    await watch.awaitMediaTime(mediaTime + 4);
  } finally {
    signal(demo, 'edge-1', 'SIGCONT');
  }
  t.diagnostic(`4 s more were shown ${Date.now() - killed} ms after the edge fell silent`);
  await atLiveEdge(watch, 6);

  const site = await startSite(demo);
  t.after(site.stop);
  command(demo, ['video', 'sites', video, '--add', site.url]);
  const visitor = await openVisitor(demo, demo.wallets[0]);
  t.after(() => visitor.close());
  const script = `<script type="module" src="${demo.edges[1]}/embed.js"></script>`;
  await visitor.page.goto(pageOf(site, `<streamgate-player video="${video}"></streamgate-player>${script}`));
  for (const action of ['play', 'wallet:wallet']) await visitor.page.locator(`[data-action="${action}"]`).click();
  await visitor.page.locator('#live.on').waitFor({ state: 'attached' });
  assert.deepEqual([...watch.faults, ...visitor.faults], []);
});
