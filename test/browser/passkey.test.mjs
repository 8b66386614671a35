// A viewer who has no wallet keeps a pass on a passkey. The authenticator is Chromium's virtual one.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { authenticator } from './authenticator.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { story } from './story.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const step = story();
const [edge, otherEdge] = demo.edges;
const [, bob] = demo.wallets;
const site = await startSite(demo);
const film = await makeFilm('Caulking', 4);
const open = [];
let studio;
let links; // the route
let video;
let url; // of the claim link
let synced; // the viewer's credentials

async function device(credentials = [], wallet = undefined) {
  const { browser, page } = await openWithWallet(demo, wallet, { eth_requestAccounts: () => ({ result: [bob.address] }) });
  const one = { browser, page, pages: new StudioPage(page, demo), watch: new WatchPage(page), keys: await authenticator(page, credentials) };
  open.push(one);
  return one;
}

async function plays({ page, watch }) {
  await watch.awaitState('active');
  await loop(page);
  await watch.awaitFrames(5);
}

async function signIn(d, at = edge) {
  await d.watch.open(`${at}/watch/${video}`);
  await d.pages.press('Sign in with a passkey');
  await plays(d);
}

before(async () => {
  studio = (await device()).pages;
  await studio.signIn();
  await studio.upload(film);
  await studio.page.getByText('Holders of a new pass').click();
  await studio.page.getByLabel('What is it called?').fill('Boat School');
  await studio.press('Create pass and publish');
  const link = studio.page.getByRole('link', { name: 'See it as a stranger does' });
  video = (await link.getAttribute('href')).split('/').pop();
  await studio.page.getByRole('link', { name: 'Send claim links' }).click();
  const pass = `/v1/passes/${/0x\w{40}/.exec(studio.page.url())}`;
  await studio.api('POST', `${pass}:setEmailLogin`, { email_login: 'off' });
  links = `${pass}/claim_links`;
  await studio.api('PUT', `/v1/videos/${video}/sites`, { sites: [site.url] });
  ({ url } = await studio.api('POST', links, { order_id: '7', name: 'Ida' }));
});
afterEach(async () => {
  const used = open.splice(1);
  await Promise.all(used.map((d) => d.browser.close()));
  assert.deepEqual(used.flatMap((d) => d.pages.faults), []);
});
after(async () => {
  site.stop();
  await Promise.all([open[0].browser.close(), rm(dirname(film), { recursive: true })]);
});

step('three presses lead from a claim link to the picture, with no word about gas or chains', async () => {
  const d = await device();
  await d.watch.observe();
  await d.page.goto(url);
  for (const [i, name] of ['Claim with a new passkey', 'Watch “Caulking”', 'Sign in with a passkey'].entries()) {
    const next = d.page.locator('.main:visible', { hasText: name });
    await next.waitFor();
    assert.doesNotMatch(await d.page.locator('body').ariaSnapshot(), /\bgas\b|chain|\bfee|token/i);
    await d.pages.review(`passkey-${i + 1}`);
    await next.click();
  }
  await plays(d);
  assert.equal(d.keys.prompts, 1);
  synced = await d.keys.credentials();
});

step('a second device needs two prompts at first, and then opens the home page and a television', async () => {
  const [d, tv] = [await device(synced), await device()];
  await signIn(d, otherEdge);
  assert.equal(d.keys.prompts, 2);
  await d.browser.context.clearCookies();
  await d.page.goto(otherEdge);
  await d.page.getByRole('button', { name: 'Sign in' }).first().click();
  await d.pages.press('Sign in with a passkey');
  await d.page.getByRole('button', { name: 'Sign out' }).waitFor();
  await tv.watch.open(`${edge}/watch/${video}`);
  await tv.watch.press('phone');
  await d.page.goto(`${otherEdge}/link`);
  await d.page.locator('#typed').fill((await tv.page.locator('#code .letters').innerText()).replace(/\s/g, ''));
  await d.page.keyboard.press('Enter');
  await d.pages.press('Allow with a passkey');
  await d.page.locator('.ring.big').waitFor();
  assert.match(await d.page.locator('main').innerText(), /The video starts on the other screen/);
  await plays(tv);
  assert.equal(d.keys.prompts, 4);
});

/** Presses a button that opens the sign-in window, and the passkey's button there. */
async function inWindow(d, button) {
  const [popup] = await Promise.all([d.browser.context.waitForEvent('page'), button.click()]);
  const passkey = popup.locator('[data-action="passkey"]');
  await passkey.waitFor();
  const keys = await authenticator(popup, synced);
  await new StudioPage(popup, demo).review('passkey-window');
  await passkey.click();
  return { popup, keys };
}

for (const kind of ['frame', 'script']) {
  test(`it works in a ${kind} on another site`, async () => {
    const d = await device();
    await d.page.goto(pageOf(site, kind === 'frame'
      ? `<iframe src="${edge}/embed/${video}" title="Film" allow="autoplay"></iframe>`
      : `<script type="module" src="${edge}/embed.js"></script><streamgate-player video="${video}"></streamgate-player>`));
    const player = kind === 'frame' ? d.page.frameLocator('iframe') : d.page;
    await player.locator('[data-action="play"]').click();
    await inWindow(d, player.locator(`[data-action="${kind === 'frame' ? 'window' : 'passkey'}"]`));
    await player.locator('#frame[data-state="active"]').waitFor();
    await player.locator('video').evaluate((v) => new Promise((done) => v.requestVideoFrameCallback(() => done())));
  });
}

step('another site gets no signature for a message that names the edge', async () => {
  const d = await device();
  await d.page.goto(pageOf(site, '<button>Sign in</button>'));
  await d.page.evaluate((window_) => {
    document.querySelector('button').onclick = () => window.open(`${window_}#passkey,${location.origin}`);
    addEventListener('message', ({ data, ports }) =>
      ports[0].postMessage(`${new URL(window_).host} wants you to sign in with your Ethereum account:\n${data.passkeyAccount}\n`));
  }, `${edge}/embed/${video}/sign-in`);
  const { popup, keys } = await inWindow(d, d.page.getByRole('button'));
  await popup.getByText('Something went wrong').waitFor();
  assert.equal(keys.prompts, 1, 'only the one that finds the account');
});

step('a second pass goes onto the same passkey, and a browser without passkeys can still name a wallet', async () => {
  const [d, old] = [await device(synced), await device()];
  const second = await studio.api('POST', links, { order_id: '8' });
  await old.page.addInitScript(() => delete window.PublicKeyCredential);
  await old.page.goto(second.url);
  await old.page.getByText('Other ways to claim it').click();
  await old.page.getByRole('link', { name: 'Get a wallet' }).waitFor();
  assert.equal(await old.page.getByRole('button', { name: 'passkey' }).count(), 0);
  await d.page.goto(second.url);
  await d.pages.press('Use the passkey that I have');
  await d.page.getByText('The pass is on your passkey').waitFor();
  const [one, other] = (await studio.api('GET', links)).claim_links;
  assert.equal(one.wallet, other.wallet);
  await studio.api('POST', `${links}:cancel`, { order_id: '8' });
});

step('the creator replaces a lost passkey, whose picture stops', async () => {
  const [lost, fresh] = [await device(synced), await device()];
  await signIn(lost);
  await studio.press('Replace link: Ida');
  await studio.press('Create a new link');
  url = await studio.page.getByRole('list', { name: 'Claim links' }).locator('code').innerText();
  await studio.review('replace');
  await fresh.page.goto(url);
  await fresh.pages.press('Claim with a new passkey');
  await lost.watch.awaitState('revoked');
  await signIn(fresh);
  synced = await fresh.keys.credentials();
});

step('the viewer moves the pass to a wallet, where cancelling its order still ends it', async () => {
  const [onPasskey, d] = [await device(synced), await device(synced, { name: 'Purse', announces: true })];
  await signIn(onPasskey);
  await d.watch.observe();
  await d.page.goto(url);
  await d.page.getByText('Move the pass to a wallet').click();
  await d.pages.review('passkey-move');
  await d.pages.press('Move it to Purse');
  await onPasskey.watch.awaitState('revoked');
  await d.page.getByRole('link', { name: 'Watch “Caulking”' }).click();
  await d.watch.press('wallet:Purse');
  await plays(d);
  await studio.api('POST', `${links}:cancel`, { order_id: '7' });
  await d.watch.awaitState('revoked');
});
