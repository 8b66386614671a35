// The studio as a new creator uses it, by what is on its pages alone.
import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import { rm } from 'node:fs/promises';
import { after, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { looks, makeFilm, StudioPage } from './studiopage.mjs';
import { main } from './tiers.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const film = await makeFilm('Steaming the ribs');
const open = [];
after(async () => {
  await Promise.all(open.map((b) => b.close()));
  await rm(dirname(film), { recursive: true });
});

async function signedIn(context = {}) {
  const browser = await openBrowser({ ...demo, context });
  open.push(browser);
  const studio = new StudioPage(browser.page, demo);
  await studio.signIn();
  return { studio, browser };
}

test('the operator signs in and opens the page of a video', main, async () => {
  const { studio } = await signedIn();
  await studio.heading('Videos').waitFor();
  await studio.page.getByRole('navigation', { name: 'Series' }).waitFor();
  await studio.page.locator(`.row h2 a[href*="${demo.video}"]`).click();
  await studio.heading('Share').waitFor();
  await snapshot(studio.page, 'studio-video.png');
  assert.deepEqual(studio.faults, []);
});

test('a file becomes a gated link, and a sale is seen to cut its viewer off', async () => {
  const { studio, browser } = await signedIn();
  const { page } = studio;
  await studio.upload(film);

  await studio.heading('Who may watch?').waitFor();
  await page.getByLabel('Your pass').fill(demo.contract);
  await studio.press('Look it up');
  await studio.press('Publish');
  await studio.heading('Your link is ready').waitFor();
  const link = await page.locator('.copy code').innerText();
  const stranger = page.getByRole('link', { name: 'See it as a stranger does' });
  await stranger.waitFor(); // the video is prepared and published
  await snapshot(page, 'studio-ready.png');

  await page.getByRole('link', { name: 'Edit details' }).click();
  await page.getByText('as somebody who just sold').click();
  await studio.press('Play the preview');
  for (const state of ['active', 'revoked']) await page.frameLocator('.try iframe').locator(`#frame[data-state="${state}"]`).waitFor();

  const watch = new WatchPage(await browser.context.newPage());
  await watch.open(link);
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  await page.bringToFront();
  await studio.goTo('Activity');
  await page.locator('.event[data-type="access.granted"]').first().waitFor();
  await watch.page.bringToFront();
  await watch.sendPassTo('bob');
  await watch.awaitState('revoked');
  await page.bringToFront();
  const cut = page.locator('.event[data-type="access.revoked"]', { hasText: 'Steaming the ribs' }).first();
  await cut.waitFor();
  await cut.getByText('show proof').click();
  await cut.getByText('signed this:').waitFor();
  await snapshot(page, 'studio-cut-off.png');
  await watch.page.bringToFront();
  await watch.sendPassTo('alice');
  await watch.awaitState('active');
  await watch.page.close();
  assert.deepEqual(studio.faults, []);
});

test('an upload goes on after its tab was closed', async () => {
  const { studio, browser } = await signedIn();
  const long = await makeFilm('Lofting', 12);
  await browser.context.route('**/v1/uploads/*', (r) => (r.request().method() === 'PATCH' ? r.abort() : r.continue())); // nothing arrives
  await studio.upload(long);
  await studio.heading('Who may watch?').waitFor();
  await studio.page.close({ runBeforeUnload: false });
  await browser.context.unroute('**/v1/uploads/*');

  const next = new StudioPage(await browser.context.newPage(), demo);
  await next.page.goto(`${demo.origin}/`);
  const row = next.page.locator('.row', { hasText: 'Lofting' });
  const [chooser] = await Promise.all([next.page.waitForEvent('filechooser'), row.getByRole('button', { name: 'Resume upload' }).click()]);
  await chooser.setFiles(long);
  await row.getByText('Who may watch?').waitFor(); // it is prepared
  assert.equal(await next.page.locator('.row', { hasText: 'Lofting' }).count(), 1, 'the upload began again');
  await rm(dirname(long), { recursive: true });
});

for (const [look, context] of Object.entries(looks)) {
  test(`all pages are accessible and fit: ${look}`, async () => {
    const { studio } = await signedIn(context);
    const { page } = studio;
    const check = async (name) => {
      await studio.settled();
      await snapshot(page, `studio-${look}-${name}.png`, { fullPage: true });
      await assertNoAxeFindings(page, `${name}, ${look}`);
      await assertNoSidewaysScrolling(page, `${name}, ${look}`);
    };
    await studio.heading('Videos').waitFor();
    await check('videos');
    await page.locator(`.row h2 a[href*="${demo.video}"]`).click();
    await page.getByRole('heading', { name: 'Share' }).waitFor();
    await check('video');
    await page.getByRole('link', { name: 'Change', exact: true }).click();
    await studio.heading('Who may watch').waitFor();
    await page.getByLabel('Try a wallet').fill(demo.wallets[1].address);
    await studio.press('Try');
    await page.getByText('It would be refused').waitFor();
    await check('gate');
    for (const [place, heading] of [['Activity', /watching|Activity|watched/], ['Regions', 'Regions'], ['People', 'People and programs']]) {
      await studio.goTo(place);
      await studio.heading(heading).first().waitFor();
      await check(place.toLowerCase());
    }
    assert.deepEqual(studio.faults, []);
  });
}
