// What the player loads, and when: at the start, after a skip and without contact. make bench-playback has the times.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { openBrowser } from './chromium.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { command, metrics, publish, signal } from './edges.mjs';
import { longFilm } from './longfilm.mjs';
import { makeFilm } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge] = demo.edges;
const everybody = '{"public":true}';

const gated = longFilm(demo, 200);
const open = longFilm(demo, 60, everybody);
const short = publish(demo, await makeFilm('ladder', 12, '854x480'), everybody);

async function visit(t, context = {}) {
  const { page, close } = await openBrowser({ ...demo, context });
  t.after(close);
  const requests = [];
  page.on('request', (request) => requests.push(...(request.url().match(/(?<=\/play\/[^/]+\/).*/) ?? [])));
  return { page, requests, watch: new WatchPage(page), video: page.locator('video').first() };
}

/** The address of another site's page with a player. */
async function embedded(t, attributes) {
  const site = await startSite(demo);
  t.after(() => site.stop());
  command(demo, ['video', 'sites', short, '--add', site.url]);

  const player = `<streamgate-player ${attributes} video="${short}"></streamgate-player>`;
  return pageOf(site, `<script type="module" src="${edge}/embed.js"></script>${player}`);
}

async function until(what, condition) {
  const late = AbortSignal.timeout(120_000);
  while (!(await condition())) {
    assert.ok(!late.aborted, `gave up waiting until ${what}`);
    await sleep(100);
  }
}

const ahead = (video) => video.evaluate((v) => v.buffered.end(v.buffered.length - 1) - v.currentTime);
const total = async (name) => Object.values(await metrics(demo, name)).reduce((sum, n) => sum + n, 0);

for (const where of ['the watch page', 'another site']) {
  test(`${where} loads the first segment once, for the screen, and then raises the quality`, async (t) => {
    const size = { width: 320, height: 568 };
    const { page, requests } = await visit(t, { viewport: size, screen: size });

    await page.goto(where === 'another site' ? await embedded(t, 'autoplay') : `${edge}/watch/${short}`);
    await until('480p loads', () => requests.some((path) => /^480p\/\d/.test(path)));

    assert.deepEqual(
      requests.filter((path) => /p\/0\.m4s/.test(path)),
      ['240p/0.m4s'],
    );
  });
}

test('skips get their keys at once, and a series of them takes only those of the last', async (t) => {
  const { watch, video, requests } = await visit(t);
  await watch.open(gated);
  await watch.signInAs('alice');
  await watch.awaitMediaTime(2);

  for (const window of [10, 17, 24]) {
    await video.evaluate((v, to) => (v.currentTime = to), 4 * window + 1);
    await watch.awaitMediaTime(4 * window + 2);
    assert.ok(requests.includes(`key/${window}?urgent=`), `${requests}`);
  }

  await video.evaluate(async (v) => {
    for (let to = 133; to <= 181; to += 4) {
      v.currentTime = to;
      await new Promise((resolve) => v.addEventListener('seeking', resolve, { once: true }));
    }
  });
  await watch.awaitMediaTime(182);
  const passed = requests.filter((path) => /^key\/(3[3-9]|4[0-4])\b/.test(path));
  assert.ok(passed.length < 6, `${passed}`);
  assert.deepEqual(watch.faults, []);
});

test('both kinds of video play on without contact, but a gated one only while it is confirmed', async (t) => {
  const [holder, anybody] = [await visit(t), await visit(t)];
  await holder.watch.open(gated);
  await holder.watch.signInAs('alice');
  await anybody.watch.open(open);
  for (const { watch, video } of [holder, anybody]) {
    await watch.awaitMediaTime(1);
    await video.evaluate((v) => (v.playbackRate = 0.25)); // so that the buffers outlast the test
  }
  await until(
    'the buffers are full',
    async () => (await ahead(holder.video)) > 27.5 && (await ahead(anybody.video)) > 30,
  );
  assert.ok((await ahead(holder.video)) <= 30);

  const errors = await total('streamgate_viewer_errors_total');
  const signalEdges = (what) => demo.edges.map((_, i) => signal(demo, `edge-${i + 1}`, what));
  const before = (await holder.watch.lastFrame()).mediaTime;
  signalEdges('SIGSTOP');
  try {
    await holder.watch.awaitState('lost');
    assert.equal((await holder.watch.element()).buffered, 0);
    const played = (await holder.watch.lastFrame()).mediaTime - before;
    t.diagnostic(`the gated video played on for ${4 * played} s`);
    await anybody.watch.awaitFrames(10);
    assert.equal(await anybody.watch.state(), 'active');
  } finally {
    signalEdges('SIGCONT');
  }

  await holder.watch.awaitState('active');
  await holder.watch.awaitFrames(3);
  await until('the error is counted', async () => (await total('streamgate_viewer_errors_total')) > errors);
});

for (const [what, file] of Object.entries({ script: '*/assets/index-*.js', segment: '*.m4s*' })) {
  test(`a viewer who leaves while the first ${what} loads is counted`, async (t) => {
    const exits = await total('streamgate_viewer_exits_total');
    const { page, requests } = await visit(t);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Fetch.enable', { patterns: [{ urlPattern: file }] }); // holds these requests, and no others

    await page.goto(`${edge}/watch/${short}`, { waitUntil: 'commit' });
    await until('the session is open', () => requests.length > 0);
    if (what === 'segment') await page.locator('body[data-state="active"]').waitFor();
    await page.goto('about:blank');
    await until('the exit is counted', async () => (await total('streamgate_viewer_exits_total')) === exits + 1);
  });
}

/** Fails the first request that matches `from`, and all others for some seconds. */
async function tunnel(page, from) {
  let exit;
  await page.route('**', (route) => {
    if (from.test(route.request().url())) exit ??= AbortSignal.timeout(6_000);
    return exit && !exit.aborted ? route.abort('connectionreset') : route.continue();
  });
}

for (const [when, from] of Object.entries({ before: /\/play\/.*\.m4s/, after: /\/assets\/bar-/ })) {
  test(`a tunnel just ${when} the first frame costs neither the position nor the controls`, async (t) => {
    const { page, watch } = await visit(t);
    await tunnel(page, from);
    await watch.open(`${edge}/watch/${short}?t=6`);
    await watch.awaitMediaTime(9);

    assert.ok((await watch.frames())[0].mediaTime > 5);
    await page.locator('[data-action="settings"]').waitFor({ state: 'attached' });
  });
}

test('an embedded player that is started in a tunnel plays after it', async (t) => {
  const { page, video } = await visit(t);
  await tunnel(page, /\/assets\/viewing-/);
  await page.goto(await embedded(t, ''));
  await page.locator('[data-action="play"]').click();
  await until('it plays', () => video.evaluate((v) => v.currentTime > 1));
});
