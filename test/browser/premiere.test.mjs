// One story, by the pages alone: a show, claim links, passkeys, an embed, a cancelled order, and the recording in AV1.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { authenticator } from './authenticator.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { startEncoder } from './encoder.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { snapshot } from './screenshots.mjs';
import { StudioPage } from './studiopage.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const picture = async (page, name) => snapshot(page, `premiere-${name}.png`, { fullPage: true });

/** A browser without a wallet. */
async function person(t, name) {
  const { browser, page } = await openWithWallet(demo);
  t.after(() => picture(page, name).finally(() => browser.close()));
  return new StudioPage(page, demo);
}

async function announce(studio, site) {
  const { page } = studio;
  await studio.signIn();
  await page.getByRole('link', { name: 'Go live' }).click();
  await page.getByLabel('Title').fill('First night');
  await page.getByLabel('Start time').fill(new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 16));
  await studio.press('Create the show');
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Front Row');
  await page.getByLabel('What is it called?').press('Enter');
  await page.getByLabel('Also encode in AV1').click();
  await page.getByText('All changes saved').waitFor();
  await page.getByLabel('Your site’s address').fill(site.url);
  await page.getByLabel('For all my videos').uncheck(); // other test files share the demo
  await studio.press('Allow');
  await page.getByText('may show this video.').waitFor();
  await picture(page, 'announced');
  return page.locator('.side .copy code').last().innerText();
}

async function invite(t, studio, name) {
  await studio.page.getByLabel('Email address or order number').fill(name);
  await studio.press('Create link');
  await studio.page.getByText(`Send this link to ${name}`).waitFor();
  const link = await studio.page.getByRole('region', { name: 'New claim link' }).locator('.copy code').innerText();
  const guest = await person(t, name);
  const keys = await authenticator(guest.page, []);
  await guest.page.goto(link);
  await guest.press('Claim with a new passkey');
  await guest.page.getByRole('link', { name: 'First night' }).waitFor();
  await picture(guest.page, 'claimed');
  return Object.assign(guest, { link, keys });
}

test('a premiere for guests without wallets', async (t) => {
  const site = await startSite(demo);
  t.after(() => site.stop());
  const studio = await person(t, 'studio');
  const { page } = studio;
  const embed = await announce(studio, site);
  await page.getByRole('link', { name: 'Send claim links' }).click();
  const [first, second] = [await invite(t, studio, 'order-1'), await invite(t, studio, 'order-2')];

  // The first guest waits on the creator's site.
  await first.page.goto(pageOf(site, embed));
  const player = embed.includes('<iframe') ? first.page.frameLocator('iframe') : first.page;
  await player.getByRole('timer').waitFor();
  await picture(first.page, 'waiting');
  await player.locator('[data-action="sign-in-early"]').click();
  const opened = first.page.context().waitForEvent('page');
  await player.locator('[data-action="window"], [data-action="passkey"]').click();
  const popup = await opened;
  await authenticator(popup, await first.keys.credentials());
  await popup.getByRole('button', { name: 'passkey' }).click();
  await player.getByText('You are signed in, and may watch.').waitFor();

  await page.goBack();
  await studio.press('Show the key');
  startEncoder(t, (await page.locator('.show .copy code').allInnerTexts()).join('/'));
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  await player.locator('#live.on').waitFor({ state: 'attached' });
  await player.locator('video').evaluate((v) => new Promise((done) => v.requestVideoFrameCallback(() => done())));

  await page.getByRole('link', { name: 'Send claim links' }).click();
  await page.getByRole('listitem').filter({ hasText: 'order-1' }).getByRole('button', { name: 'Cancel order' }).click();
  await studio.press('Cancel the order');
  await player.getByText('This pass was cancelled or replaced').first().waitFor();
  assert.equal(await player.locator('video').evaluate((v) => v.videoWidth), 0);

  await page.goBack();
  await studio.press('End the show');
  await studio.press('End');
  await page.getByText('% less data').waitFor({ timeout: 300_000 });

  // The second comes back later, through the link in the mail.
  const watch = new WatchPage(second.page);
  await watch.observe();
  await second.page.goto('about:blank');
  await second.page.goto(second.link);
  await second.page.getByRole('link', { name: 'First night' }).click();
  await second.press('Sign in with a passkey');
  await watch.awaitFrames(5);
  assert.ok((await watch.media()).some((r) => /^av1-.*m4s/.test(r.path)));

  for (const figure of [/Viewers\s*2(?!\d)/, /Plays\s*2(?!\d)/, /Cut off\s*1(?!\d)/]) {
    await page.locator('.audience', { hasText: figure }).waitFor({ timeout: 120_000 });
  }
  assert.deepEqual([studio, first, second].flatMap((p) => p.faults), []);
});
