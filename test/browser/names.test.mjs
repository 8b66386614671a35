// The name of a pass on each page for viewers: in their language, and harmless whatever the contract calls itself.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openVisitor, pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { command, publish } from './edges.mjs';
import { deployPass } from './passes.mjs';
import { review, technical } from './review.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const [alice, bob] = demo.wallets;
const [edge] = demo.edges;
const film = await makeFilm('Bending the ribs');
const video = publish(demo, film, '{"public":true}');
const site = await startSite(demo);
command(demo, ['video', 'set', video, '--listed']);
command(demo, ['video', 'sites', video, '--add', site.url]);
after(async () => {
  site.stop();
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});

/** Opens a browser once the edge's list says `sentence` about the video. Edges keep that list for some seconds. */
async function visit(t, sentence, options) {
  const visitor = await openVisitor(demo, bob, options);
  t.after(() => visitor.close());
  const { page } = visitor;
  await page.goto(edge);
  for (let tries = 0; ; tries++) {
    const { videos } = await page.evaluate(async () => (await fetch('/v1/videos', { cache: 'no-store' })).json());
    const summary = videos.find((v) => v.id === video)?.gate.summary;
    if (summary === sentence) return visitor;
    assert.ok(tries < 240, `the list says ${summary}`);
    await page.waitForTimeout(250);
  }
}

/** Reads the sentence on the home page, in both embeds, in the link preview, and last on the watch page. */
async function assertEverywhere(page, sentence, name) {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto(edge);
  assert.equal(await page.locator(`.tile[href$="${video}"] p`).innerText(), sentence);
  assert.doesNotMatch(await page.locator('main').innerText(), technical);
  await snapshot(page, `${name}-home.png`, { fullPage: true });
  await assertNoSidewaysScrolling(page, 'home');
  await assertNoAxeFindings(page, 'home');

  const element = `<streamgate-player video="${video}"></streamgate-player>`;
  const frame = `<iframe title="Video" src="${edge}/embed/${video}"></iframe>`;
  await page.goto(pageOf(site, `${element}${frame}<script type="module" src="${edge}/embed.js"></script>`));
  for (const embed of [page, page.frameLocator('iframe')]) {
    assert.equal(await embed.locator('#cover span').innerText(), sentence);
  }
  await snapshot(page, `${name}-embeds.png`);
  await assertNoSidewaysScrolling(page, 'embeds');

  const watch = new WatchPage(page);
  await watch.open(`${edge}/watch/${video}`);
  assert.equal(await page.locator('meta[property="og:description"]').getAttribute('content'), sentence);
  await page.locator('#overlay-teaser').getByText(sentence, { exact: true }).waitFor();
  assert.equal(await page.locator('#rule').textContent(), sentence);
  return watch;
}

const markup = `"><img src=x onerror=alert(1)></title>&lt;{name}$&`;
const names = {
  plain: ['Workshop Pass', 'Workshop Pass'],
  markup: [markup, markup],
  long: ['W'.repeat(10_000), `${'W'.repeat(59)}…`],
  direction: ['\u202eGold\u2067 \u200fPass\u061c', 'Gold Pass'],
};

for (const [kind, [given, shown]] of Object.entries(names)) {
  test(`a pass is named from the home page to the cut-off: ${kind}`, async (t) => {
    const pass = await deployPass(demo, bob, given);
    command(demo, ['gate', 'set', video, '-'], pass.gate);
    const sentence = `For holders of the ${shown}`;
    const { page, context, faults } = await visit(t, sentence);
    const watch = await assertEverywhere(page, sentence, kind);
    await review(page, `${kind}-sign-in`, 'Wallet');

    await watch.press('wallet:wallet');
    await page.getByRole('heading', { name: `This wallet has no ${shown}`, exact: true }).waitFor();
    await review(page, `${kind}-refused`, 'Try another account of Wallet');

    await pass.call('mint', bob.address, 7n);
    await watch.awaitFrames(5);
    await loop(page);
    const home = await context.newPage();
    await home.goto(edge);
    await home.locator('#text', { hasText: shown }).waitFor();
    await home.close();

    await pass.call('transferFrom', bob.address, alice.address, 7n);
    await page.locator('#overlay-text', { hasText: `${shown} no. 7 left this wallet at` }).waitFor();
    await review(page, `${kind}-cut-off`, 'Try another account');
    assert.equal(await page.locator('img[src="x"]').count(), 0);
    assert.deepEqual(faults, []);
  });
}

test('a German viewer reads German everywhere, also when refused again after a reload', async (t) => {
  command(demo, ['gate', 'set', video, '-'], (await deployPass(demo, bob, 'Werkstattpass')).gate);
  const { page } = await visit(t, 'For holders of the Werkstattpass', { locale: 'de-DE' });
  const watch = await assertEverywhere(page, 'Für Inhaber von „Werkstattpass“', 'german');
  await watch.press('wallet:wallet');
  await watch.awaitState('denied');
  await page.reload();
  await page.locator('#overlay .main').waitFor();
  await review(page, 'german-refused', 'Anderes Konto von Wallet nehmen');
  await watch.press('sign-out');
  await watch.awaitState('signed-out');
});
