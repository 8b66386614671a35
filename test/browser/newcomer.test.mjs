// Viewers without wallets, on phones: free passes, browsers inside apps, password managers and second purchases.
import assert from 'node:assert/strict';
import { afterEach, before, test } from 'node:test';
import { deviceBound } from './authenticator.mjs';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { day, inInstagram, inspect, phone, Shop } from './shop.mjs';
import { loop } from './watchpage.mjs';

const demo = runningDemo();
const shop = new Shop(demo);
const open = [];
let course; // the video asks for this one
let other;
let orders = 0;

const newLink = (pass = course, order = `order ${++orders}`) => shop.link(pass, order);

async function device(options) {
  open.push(await openPhone(demo, options));
  return open.at(-1);
}

before(async () => {
  [course, other] = await Promise.all([shop.createPass('Yoga Course'), shop.createPass('Breathing')]);
  await shop.gate(course);
});

afterEach(() => closeAll(open.splice(0)));

test('a claimed passkey is the one button, on the first day and later, and no page speaks of wallets', async () => {
  const d = await device({ quirks: {} });
  await d.claims(await newLink(course, 'refunded'));
  await d.press('Watch “First Light');
  await d.offers('Sign in with a passkey');
  await d.readsNoWallet();
  await inspect(d.page, 'newcomer-one-button');
  await d.press('Sign in with a passkey');
  await d.watch.awaitState('active');
  assert.deepEqual(await d.calls(), [{ method: 'get', named: 1 }]);

  await d.page.context().clearCookies();
  await d.page.goto(demo.play);
  await d.offers('Sign in with a passkey');
  await d.page.getByText('Other ways to sign in').click();
  await d.page.getByRole('link', { name: 'MetaMask' }).waitFor();
  await inspect(d.page, 'newcomer-other-ways');
  await d.press('Sign in with a passkey');
  await d.watch.awaitState('active');
  await loop(d.page);

  await shop.api('POST', `/v1/passes/${course}/claim_links:cancel`, { order_id: 'refunded' });
  await d.reads('This pass was cancelled or replaced');
  await d.readsNoWallet();
  await d.page.reload();
  await d.offers('Use another passkey');
  await d.readsNoWallet();
  await inspect(d.page, 'newcomer-refused');
});

test('browsers inside apps get the link to copy, on the claim page and the watch page', async () => {
  const refuses = { rejects: { create: 'NotAllowedError', get: 'NotAllowedError' } };
  const url = await newLink();
  const kinds = { 'no-api': { noAPI: true }, instagram: { context: inInstagram, quirks: refuses } };
  for (const [kind, browser] of Object.entries(kinds)) {
    const d = await device(browser);
    for (const [name, page] of Object.entries({ claim: url, watch: `${demo.play}#passkey=0x${'ab'.repeat(64)},aWQ` })) {
      await d.page.goto(page);
      await d.reads('Open in Safari or Chrome');
      await d.offers('Copy the link');
      await d.readsNoWallet();
      await inspect(d.page, `newcomer-${kind}-${name}`);
      await d.press('Copy the link');
      await d.reads('Link copied');
      assert.equal(await d.clipboard(), page);
    }
  }

  const disguised = await device({ quirks: refuses }); // it passes for Safari
  for (const [page, button] of [
    [url, 'Claim with a new passkey'],
    [demo.play, 'Sign in with a passkey'],
  ]) {
    await disguised.page.goto(page);
    await disguised.press(button);
    await disguised.reads('open this link in Safari or Chrome');
    await inspect(disguised.page, `newcomer-disguised-${button.split(' ')[0].toLowerCase()}`);
    await disguised.press('Copy the link');
    await disguised.reads('Link copied');
    assert.equal(await disguised.clipboard(), page);
  }
});

test('password managers that hide the public key make one passkey, which works', async () => {
  for (const quirks of [{}, { emptyKey: true }]) {
    const d = await device({ quirks });
    await d.claims(await newLink());
    assert.deepEqual(await d.calls(), [{ method: 'create', named: 0 }]);
    await d.watches();
  }

  const d = await device({ quirks: { noAttestation: true } });
  await d.page.goto(await newLink());
  await d.page.evaluate(() => Object.assign(window.manager, { rejects: { get: 'NotAllowedError' } }));
  await d.press('Claim with a new passkey');
  await d.reads('No passkey was used');
  await d.page.evaluate(() => delete window.manager.rejects);
  await d.press('Claim with a new passkey');
  await d.reads('The pass is on your passkey');
  assert.equal((await d.keys.credentials()).length, 1, 'the second attempt saved another passkey');
  await d.watches();
});

test('each refusal of an authenticator gets its own advice', async () => {
  const url = await newLink();
  const advice = { NotSupportedError: 'Open the link on a phone', SecurityError: 'not set up correctly at this address' };
  for (const [error, says] of Object.entries(advice)) {
    const d = await device({ quirks: { rejects: { create: error } } });
    await d.page.goto(url);
    await d.press('Claim with a new passkey');
    await d.page.getByRole('alert').filter({ hasText: says }).waitFor();
  }
});

test('a second purchase on a second device goes onto the same passkey', async () => {
  const first = await device();
  await first.claims(await newLink(other, 'ida@yard.example'));
  const second = await device({ credentials: await first.keys.credentials() });
  await second.page.goto(await newLink(course, 'Ida@Yard.example'));
  await second.offers('Use the passkey that I have');
  await inspect(second.page, 'newcomer-second-purchase');

  await second.page.getByText('Other ways to claim it').click();
  await second.press('Claim with a new passkey');
  await second.reads('Your passkey is already on this device');
  await second.press('Use the passkey that I have');
  await second.reads('The pass is on your passkey');
  assert.equal(second.keys.prompts, 1);
  assert.equal((await second.keys.credentials()).length, 1);
  await second.watches();
});

test('with two passkeys, the watch page follows the one that the link names', async () => {
  const [first, second] = [await device(), await device()];
  const [oldLink, link] = [await newLink(other), await newLink(course)];
  await first.claims(oldLink);
  await second.claims(link);
  await first.page.goto(demo.play);
  await first.press('Sign in with a passkey');
  await first.watch.awaitState('denied');

  // The second passkey has synced to the first device, which is still signed in with its own.
  const credentials = [...(await first.keys.credentials()), ...(await second.keys.credentials())];
  assert.notEqual(credentials[0].userName, credentials[1].userName);
  const both = await device({ credentials, context: { ...phone, storageState: await first.page.context().storageState() } });
  await both.page.goto(link);
  await both.watches();
  assert.equal(both.keys.prompts, 1);
});

test('a passkey that does not sync is said to be so, and its pass moves to another', async () => {
  const url = await newLink();
  const laptop = await device({ options: deviceBound, quirks: {} });
  await laptop.claims(url);
  await laptop.reads('This passkey does not sync');
  await laptop.page.getByText('Move the pass to another passkey', { exact: true }).click();
  await inspect(laptop.page, 'newcomer-device-bound');
  const [old] = await laptop.keys.credentials();
  await laptop.press('Move it to a new passkey');
  await laptop.reads('Your passkey is already on this device');

  await laptop.page.evaluate(() => Object.assign(window.manager, { otherDevice: true }));
  await Promise.all([laptop.page.waitForResponse('**/v1/claims:move'), laptop.press('Move it to a new passkey')]);
  await laptop.reads('The pass is on your passkey');
  const fresh = (await laptop.keys.credentials()).find((c) => c.credentialId !== old.credentialId);
  assert.notEqual(fresh.userName, old.userName);

  const mobile = await device({ credentials: [fresh] });
  await mobile.page.goto(url);
  await mobile.watches();
  const stale = await device({ credentials: [old] });
  await stale.page.goto(demo.play);
  await stale.press('Sign in with a passkey');
  await stale.watch.awaitState('denied');
});

test('nobody without a wallet is offered a purchase that cannot work', async () => {
  await shop.offer(demo.video, await shop.sell(course, { price_wei: '3000000000000000', number: 9 }));
  const d = await device();
  await d.page.goto(demo.play);
  await d.reads('You need a wallet to get one here');
  assert.equal(await d.page.locator('.main:visible').innerText(), 'MetaMask');
  await inspect(d.page, 'newcomer-paid');

  await d.claims(await newLink(other));
  await d.page.goto(demo.play);
  await d.press('Sign in with a passkey');
  await d.reads('A passkey cannot pay for one');
  await d.offers('Use another passkey');
  await d.readsNoWallet();
  await inspect(d.page, 'newcomer-cannot-buy');
});

test('a newcomer takes a free pass on a new passkey, and so does a passkey that lacks it, until they are gone', async () => {
  const sale = await shop.sell(course, { price_wei: '0', number: 2, lasts_seconds: 7 * day });
  await shop.offer(demo.video, sale);
  const free = 'Get Yoga Course for free (valid for 7 days)';
  const [d, member, late] = [await device(), await device(), await device()];
  await d.page.goto(demo.play);
  await d.offers(free, 'Sign in with a passkey');
  await d.readsNoWallet();
  await inspect(d.page, 'newcomer-free');
  await d.press(free);
  await d.reads('It is valid for 7 days');
  const offer = d.page.url();
  await inspect(d.page, 'newcomer-free-offer');
  await d.press('Claim with a new passkey');
  await d.reads('The pass is on your passkey');
  await inspect(d.page, 'newcomer-free-claimed');
  const link = d.page.url();
  await d.watches();
  await d.page.goto(offer);
  await d.reads('The pass is on your passkey');
  assert.equal(d.page.url(), link, 'the browser has kept the link');

  await late.page.goto(offer);
  await late.reads('It is valid for 7 days');
  await member.claims(await newLink(other));
  await member.page.goto(demo.play);
  await member.press('Sign in with a passkey');
  await member.offers(free);
  await member.press(free);
  await member.press('Use the passkey that I have');
  await member.press('Watch “First Light');
  await member.watch.awaitState('active');

  await late.press('Claim with a new passkey');
  await late.reads('The free passes are gone');
  await inspect(late.page, 'newcomer-free-gone');
  assert.equal((await shop.sale(course, sale)).sold, 2);
  assert.equal((await shop.orders(course)).filter((o) => o.order_id.startsWith('free-')).length, 2);
});
