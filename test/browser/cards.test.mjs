// What viewers read, and where they can go on, without a wallet, without an invitation, and when a video is unpublished.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { command, publish } from './edges.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { review } from './review.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [edge] = demo.edges;
const film = await makeFilm('The launch');
const video = publish(demo, film, JSON.stringify({ allow: [demo.wallets[0].address] }));
const link = `${edge}/watch/${video}`;
const site = await startSite(demo);
command(demo, ['video', 'sites', video, '--add', site.url]);
after(async () => {
  site.stop();
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});

async function ready(t, browser) {
  t.after(() => browser.close());
  return new WatchPage(browser.page);
}
const withDemoWallets = async (t) => ready(t, await openBrowser(demo));
const withoutWallet = async (t, context) => ready(t, (await openWithWallet(demo, undefined, {}, context)).browser);
const says = ({ page }, name) => page.getByRole('heading', { name, exact: true }).waitFor();

for (const [device, context, main] of [
  ['computer', {}, 'Use the wallet on your phone'],
  ['iphone', { userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X)', hasTouch: true }, 'MetaMask'],
]) {
  test(`without a wallet, there is one way in and a way to get a wallet: ${device}`, async (t) => {
    const watch = await withoutWallet(t, context);
    await watch.open(demo.play);
    await watch.page.locator('#overlay-teaser img').evaluate((poster) => poster.decode());
    await watch.page.getByRole('link', { name: 'Get a wallet' }).waitFor();
    await review(watch.page, `no-wallet-${device}`, main);
  });
}

const embeds = {
  element: `<streamgate-player video="${video}"></streamgate-player><script type="module" src="${edge}/embed.js"></script>`,
  frame: `<iframe title="Video" src="${edge}/embed/${video}"></iframe>`,
};
for (const [kind, html] of Object.entries(embeds)) {
  test(`an embedded ${kind} plays with the wallet on a phone`, async (t) => {
    const { page } = await withoutWallet(t);
    await page.goto(pageOf(site, html));
    const player = kind === 'frame' ? page.frameLocator('iframe') : page;
    await player.locator('[data-action="play"]').click();
    await player.locator('#overlay-teaser', { hasText: 'For invited viewers' }).waitFor();
    await snapshot(page, `no-wallet-${kind}.png`);
    await page.setViewportSize({ width: 375, height: 667 });
    await snapshot(page, `no-wallet-${kind}-phone.png`);
    const bottom = await player.locator('#overlay .main').evaluate((e) => e.getBoundingClientRect().bottom - innerHeight);
    assert.ok(bottom <= 0, `the main button is ${bottom} px out of sight`);
    await player.locator('[data-action="phone"]').click();
    const code = await player.locator('#code .letters').textContent();
    await snapshot(page, `no-wallet-${kind}-code.png`);

    const phone = await withDemoWallets(t);
    await phone.page.goto(`${edge}/link`);
    await phone.page.getByLabel('Code').fill('AAA111');
    await phone.press('go');
    await phone.page.getByText('No screen shows this code.').waitFor();
    await assertNoAxeFindings(phone.page, 'a wrong code');
    await phone.page.getByLabel('Code').fill(code);
    await phone.press('go');
    await phone.signInAs('alice');
    await player.locator('#bar').waitFor();
  });
}

test('a viewer who is refused in a frame can sign in with another account', async (t) => {
  const { page } = await withDemoWallets(t);
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto(pageOf(site, embeds.frame));
  const player = page.frameLocator('iframe');
  const signInAs = async (name) => {
    const [popup] = await Promise.all([page.waitForEvent('popup'), player.locator('#overlay .main').click()]);
    await popup.getByRole('button', { name: `Sign in as ${name}` }).click();
  };
  await player.locator('[data-action="play"]').click();
  await signInAs('bob');
  await player.getByText('This wallet is not on the list').waitFor();
  await snapshot(page, 'frame-refused-phone.png');
  await signInAs('alice');
  await player.locator('#bar').waitFor();
});

test('first visits, a refusal and playback log no error and no warning', async (t) => {
  const watch = await withDemoWallets(t);
  const { page } = watch;
  const logged = [];
  page.on('console', (m) => ['error', 'warning'].includes(m.type()) && logged.push(`${m.text()} ${m.location().url}`));
  await page.goto(edge);
  await page.locator('a[href^="/series/"]').first().click();
  await says(watch, '3 episodes');
  await watch.open(link);
  await watch.signInAs('bob');
  await says(watch, 'This wallet is not on the list');
  await page.reload();
  await page.locator('#who', { hasText: 'bob' }).waitFor();
  await watch.signInAs('alice');
  await watch.awaitFrames(5);
  await page.reload();
  await page.locator('#who', { hasText: 'alice' }).waitFor();
  assert.deepEqual(logged, []);
});

test('viewers who watch, wait or sign in learn that a video was unpublished, and can watch when it is back', async (t) => {
  const viewers = await Promise.all([1, 2, 3].map(() => withDemoWallets(t)));
  const [watching, waiting, late] = viewers;
  await Promise.all(viewers.map((v) => v.open(link)));
  // On a busy machine the film would end meanwhile, and a finished video does not start by itself.
  await watching.page.locator('video').evaluate((element) => element.setAttribute('loop', ''));
  await watching.signInAs('alice');
  await watching.awaitFrames(5);
  await waiting.signInAs('bob');
  await waiting.awaitState('denied');
  await late.page.locator('[data-action="wallet:alice"]').waitFor();

  command(demo, ['video', 'unpublish', video]);
  const gone = 'This video is no longer published';
  await says(watching, gone);
  await Promise.all([watching.page.waitForResponse(/\/sessions\?details=quick$/), watching.press('retry')]);
  await late.signInAs('alice');
  for (const viewer of viewers) await says(viewer, gone);
  await snapshot(watching.page, 'unpublished.png');
  await assertNoAxeFindings(watching.page, 'unpublished');

  command(demo, ['video', 'publish', video]);
  for (let tries = 0; (await watching.state()) === 'closed' && tries < 200; tries++) {
    await watching.press('retry'); // until the edge has heard of it
    await watching.page.locator('body:is([data-state="closed"], [data-state="active"])').waitFor();
  }
  await watching.awaitFrames(5);
});
