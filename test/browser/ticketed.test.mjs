// A ticketed show from its announcement to its analytics, by the pages alone. No viewer has a wallet.
// The tests are steps of one story, and run in order.
// Needs an idle machine: the slower its four viewers are, the longer is the recording that it waits for in AV1.
import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { after } from 'node:test';
import { authenticator } from './authenticator.mjs';
import { openBrowser } from './chromium.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { startEncoder } from './encoder.mjs';
import { snapshot } from './screenshots.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const site = await startSite(demo);
const cleanups = [site.stop];
const viewers = {};
const links = {}; // claim links, by name
const embeds = {}; // pages of the creator's site, by the form of the code
let showPage;
let linksPage;

async function browse() {
  const browser = await openBrowser(demo);
  cleanups.push(() => browser.close());
  return new StudioPage(browser.page, demo);
}

const studio = await browse();
const { page } = studio;
after(() => Promise.all(cleanups.map((end) => end())));

const shoot = async (of, name) => snapshot(of, `ticketed-${name}.png`, { fullPage: true });

/** Waits for a new frame in a page or an iframe. */
async function plays(player) {
  await player.locator('#frame[data-state="active"]').waitFor();
  await player.locator('video').evaluate((v) => new Promise((done) => v.requestVideoFrameCallback(() => done())));
}

/** Opens a person's link in a new browser, and puts the pass on a new passkey. */
async function claim(name) {
  const v = await browse();
  const keys = await authenticator(v.page, []);
  await v.page.goto(links[name]);
  await v.press('Claim with a new passkey');
  await v.page.getByRole('link', { name: 'Watch “Harbour night”' }).waitFor();
  viewers[name] = Object.assign(v, { credentials: await keys.credentials(), player: v.page });
  return v;
}

/** Signs in on the creator's site while the show is announced. */
async function waitOnSite(v, form) {
  await v.page.goto(embeds[form]);
  if (form === 'Iframe') v.player = v.page.frameLocator('iframe');
  await v.player.locator('[data-action="sign-in-early"]').click();
  const opener = v.player.locator('[data-action="window"], [data-action="passkey"]');
  await opener.waitFor();
  assert.doesNotMatch(await v.player.locator('#overlay').innerText(), /sign in with your wallet/);
  const [popup] = await Promise.all([v.page.context().waitForEvent('page'), opener.click()]);
  await authenticator(popup, v.credentials);
  await popup.locator('[data-action="passkey"]').click();
  await v.player.getByText('You are signed in, and may watch.').waitFor();
}

async function cancel(name) {
  await page.goto(linksPage);
  await studio.press(`Cancel order: ${name}`);
  await studio.press('Cancel the order');
  const { player } = viewers[name];
  await player.getByText('This pass was cancelled or replaced').waitFor();
  assert.equal(await player.locator('video').evaluate((v) => v.readyState), 0);
}

step('a creator announces a show, embeds it and makes claim links', async () => {
  await studio.signIn();
  await page.getByRole('link', { name: 'Go live' }).click();
  await page.getByLabel('Title').fill('Harbour night');
  await page.getByLabel('Start time').fill(new Date(Date.now() + 2 * 86_400_000).toISOString().slice(0, 16));
  await studio.press('Create the show');
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Harbour ticket');
  await studio.press('Create pass');
  await page.getByRole('checkbox', { name: 'Also encode in AV1', checked: true }).waitFor(); // by origin.av1
  showPage = page.url();

  await page.getByLabel('Your site’s address').fill(site.url);
  await studio.press('Allow');
  await page.getByRole('status').getByText('may show').waitFor(); // until then, leaving asks about unsaved changes
  for (const form of ['Script', 'Iframe']) {
    await page.getByRole('group', { name: 'Form of the code' }).getByText(form).click();
    const code = await page.locator('.side code', { hasText: `<${form}` }).innerText();
    embeds[form] = pageOf(site, code.replace(/ style="[^"]*"/g, '')); // the site forbids inline styles
  }

  await page.getByRole('link', { name: 'Send claim links' }).click();
  await page.getByText('Links for a whole list').click();
  linksPage = page.url();
  const people = ['Ida', 'Ivo', 'Jon', 'Kim', 'Lou'];
  const list = ['Name,Email', ...people.map((name) => `${name},${name}@example.org`)];
  await page.getByLabel('One person or order on each line').fill(list.join('\n'));
  await studio.press('Check the list');
  const [download] = await Promise.all([page.waitForEvent('download'), studio.press('Download their links')]);
  const csv = await text(await download.createReadStream());
  for (const [, name, url] of csv.matchAll(/^"(\w+)",.*,(https:[^,]+)/gm)) links[name] = url;
  assert.deepEqual(Object.keys(links), people);
});

step('viewers wait on the creator’s site, and the show starts by itself', async () => {
  await waitOnSite(await claim('Ida'), 'Script');
  await waitOnSite(await claim('Ivo'), 'Iframe');
  await waitOnSite(await claim('Jon'), 'Iframe');
  await waitOnSite(await claim('Kim'), 'Script');
  await page.goto(showPage);
  await studio.press('Show the key');
  const [server, key] = await page.locator('.show .copy code').allInnerTexts();
  startEncoder({ after: (stop) => cleanups.push(stop) }, `${server}/${key}`);
  await studio.press('Go live now');
  await studio.press('Yes, go live');
  for (const v of Object.values(viewers)) await plays(v.player);
});

step('a cancelled order stops only its picture, and a reload explains it', async () => {
  for (const name of ['Ida', 'Ivo']) {
    const v = viewers[name];
    await cancel(name);
    await v.page.reload();
    await v.player.locator('[data-action="play"]').click();
    // A frame without storage has lost its login. Its window still has the edge's cookie.
    if (v.player !== v.page) await v.player.locator('[data-action="window"]').click();
    await v.player.getByText('This passkey has no valid pass for this video').waitFor();
    await shoot(v.page, `refused-${name}`);
  }
  await Promise.all([plays(viewers.Jon.player), plays(viewers.Kim.player)]);
  await studio.goTo('Activity');
  await page.locator('.people', { hasText: /(Jon.*Kim|Kim.*Jon)/ }).waitFor();
});

/** Hands the next part that continues a segment, and all later ones, to `release`. Resolves at the first. */
async function holdParts(v, release) {
  let holding = false;
  let held;
  const first = new Promise((done) => (held = done));
  await v.page.route(/\/part-\d+\.m4s/, async (route) => {
    const [, folder, part] = /(.*\/)(part-\d+\.m4s)/.exec(route.request().url());
    if (!holding) {
      const list = await v.page.evaluate((url) => fetch(url).then((r) => r.text()), `${folder}parts.m3u8`);
      holding = list.includes(`${part}"\n`); // not INDEPENDENT
    }
    if (!holding) return route.continue();
    held();
    return release(route);
  });
  await first;
}

step('viewers see the end, whether the last parts come late or never', async () => {
  const { Jon, Kim } = viewers;
  await page.goto(showPage);
  await studio.press('End the show');
  const ended = studio.heading('Captions').waitFor();
  await Promise.all([
    holdParts(Jon, (route) => ended.then(() => route.continue())),
    holdParts(Kim, (route) => ended.then(() => route.fulfill({ status: 404 }))),
  ]);
  await studio.press('End');
  for (const v of [Jon, Kim]) await v.player.getByText('The show has ended.').waitFor();
  await shoot(Jon.page, 'ended');
  await Jon.player.locator('[data-action="big-play"]').click();
  await plays(Jon.player);
  await Promise.all([Jon.page.close(), Kim.page.close()]);
});

step('a latecomer watches the recording in AV1, until that order is cancelled too', async () => {
  await page.getByText('On devices that play AV1, the picture takes').waitFor({ timeout: 180_000 });
  const lou = await claim('Lou');
  const av1 = lou.page.waitForResponse((r) => /\/av1-[^/]+\/\d+\.m4s/.test(r.url()) && r.ok());
  await lou.page.getByRole('link', { name: 'Watch “Harbour night”' }).click();
  await lou.press('Sign in with a passkey');
  await Promise.all([av1, plays(lou.page)]);
  await cancel('Lou');
  await lou.page.getByRole('heading', { name: 'The proof' }).waitFor();
  assert.doesNotMatch(await lou.page.locator('main').innerText(), /Did you sell it|able to use your wallet/);
  await shoot(lou.page, 'cancelled');
});

step('the analytics agree', async () => {
  await studio.goTo('Analytics');
  await page.getByRole('link', { name: 'Harbour night' }).click();
  await page.getByRole('link', { name: 'Video details' }).waitFor();
  const figures = async () => (await page.locator('main').innerText()).replace(/\s+/g, ' ');
  const want = /Viewers 5 Plays 5 Watch time [1-9].*Refused 2 Came back with a pass 0 Cut off 3/;
  const until = Date.now() + 90_000; // edges report watch time once a minute
  while (!want.test(await figures()) && Date.now() < until) {
    await page.reload();
    await studio.settled();
  }
  assert.match(await figures(), want);
  await shoot(page, 'analytics');
  assert.deepEqual([studio, ...Object.values(viewers)].flatMap((v) => v.faults), []);
});
