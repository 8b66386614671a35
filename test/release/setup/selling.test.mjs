// A site with a chain sells by card and by claim link. Passkeys that are made on the studio's name work on the site's.
import assert from 'node:assert/strict';
import { closeAll, openPhone } from '../../browser/customers.mjs';
import { eventually, Shop } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { assertPublicAddresses, recordAddresses } from './addresses.mjs';
import { emptySite, publish, server, site, siteURL, studioURL } from './fixture.mjs';
import { chain, fund, mailTo, startProviders } from './providers.mjs';

await emptySite(await startProviders());
const step = story();
let pass;
let video;

/** Lets a new customer get the pass in some way. She must then get the picture and an email, and never see a port. */
async function serveCustomer(t, email, getPass) {
  const phone = await openPhone(site);
  t.after(() => closeAll([phone]));
  const assertNoPorts = recordAddresses(phone.page);

  await getPass(phone);
  await phone.watches('film');
  await phone.watch.awaitFrames(5);
  assert.equal(new URL(phone.page.url()).origin, siteURL);

  await assertNoPorts();
  assertPublicAddresses(JSON.stringify(await mailTo(email)), 'the email');
}

step('the paying account needs only money to create a pass', async () => {
  const { chains } = await server.cli('passes payments');
  await fund(chains[0].account);
  pass = await new Shop(site).createPass('Film Club');
  video = await publish('/test/film.mp4', {
    any: [{ erc721: { chain, contract: pass } }],
    confirmations: { [chain]: 1 },
  });
  await server.run('streamgate doctor');
});

step('a customer claims an emailed link with a passkey, and watches', async (t) => {
  const email = 'ida@yard.example';
  const { url } = await server.cli(`passes link ${pass} order-1 --mail ${email}`);
  assert.ok(url.startsWith(`${studioURL}/claim#`), url);
  assert.ok((await mailTo(email)).text.includes(url));

  await serveCustomer(t, email, (phone) => phone.claims(url));
});

step('a stranger buys by card, and watches', async (t) => {
  const email = 'uwe@yard.example';
  await server.run('echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key');
  await server.cli(`passes sell ${pass} --card --price '9 EUR'`);

  await serveCustomer(t, email, async ({ page, press, reads }) => {
    const buy = page.getByRole('link', { name: /Buy for €9/ }).first();
    await eventually('the site has the offer', async () => {
      await page.goto(`${siteURL}/watch/${video}`, { waitUntil: 'networkidle' });
      return buy.isVisible();
    });

    await buy.click();
    await press('Continue to payment');
    await page.getByLabel('Email').fill(email);
    await page.getByRole('button', { name: 'Pay' }).click();
    await reads('The pass is on your passkey');
  });
});
