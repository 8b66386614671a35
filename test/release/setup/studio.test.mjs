// The owner finishes the setup in the studio, sells, and replaces an expired key, all by the pages.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { authenticator } from '../../browser/authenticator.mjs';
import { closeAll, openPhone } from '../../browser/customers.mjs';
import { eventually, Shop } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { StudioPage } from '../../browser/studiopage.mjs';
import { acceptInvitation, emptySite, film, installCommand, newPage, server } from './fixture.mjs';
import { site, siteURL, studioURL, world } from './fixture.mjs';
import { bucket, chain, fund, keyPrefix, mailAccount, mailsTo, mailTo, rpcWith } from './providers.mjs';
import { setBroken, startProvidersForStudio } from './providers.mjs';
import { assertNoSecrets, assertNoSecretsOnServer, Responses } from './secrets.mjs';
import { SetupPage } from './setuppage.mjs';
import { publishLongFilm, startViewer, startVisitors } from './traffic.mjs';

const made = await emptySite(await startProvidersForStudio());
const shop = new Shop(site);
const step = story();
const responses = new Responses();
const steps = ['chain', 'paying_account', 'cards', 'mail', 'backups', 'passkey'];
const [firstKey, secondKey, thirdKey] = ['First', 'Second', 'Third'].map((name) => keyPrefix + name);
const owner = 'owner@example.org';
const folder = 'films';
const maxStaleness = 30; // seconds, the default of a gate

const studio = new StudioPage(await newPage(), site);
const setup = new SetupPage(studio);
const { page } = studio;
const laptop = await authenticator(page, []);
const customer = await openPhone(site);
customer.page.setDefaultTimeout(3 * maxStaleness * 1000);
after(() => closeAll([customer]));
await responses.record(page);
await responses.record(customer.page);
let link;

const theNode = async () => (await shop.api('GET', '/v1/nodes')).nodes[0];
const head = async () => (await theNode()).status.chains[0].head.block_number;
const banner = () => page.getByRole('region', { name: 'Failing checks' });
/** The states of the customer's player since its page was loaded. */
const customerStates = () => customer.page.evaluate(() => window.observed.states.map((s) => s.state));

/** Notes the node's uptime. The returned function tells whether the node has restarted since. */
async function watchUptime() {
  const before = (await theNode()).status.uptime_ns / 1e6;
  const since = performance.now();

  return async () => {
    const passed = performance.now() - since;
    const now = (await theNode()).status.uptime_ns / 1e6;
    return now < before + passed - 1000;
  };
}

async function awaitCustomer(state) {
  await customer.watch.awaitState(state);
  if (state === 'active') await customer.watch.awaitFrames(5);
}

step('the invitation leads to a list of what is missing', async () => {
  await page.goto(made.invitation);
  await acceptInvitation(studio);
  await setup.open();

  assert.deepEqual(await setup.names(false), steps);
  await studio.review('setup-empty');
});

step('she adds the first chain, and no viewer notices the restart', async (t) => {
  const video = await publishLongFilm();
  await studio.press('Choose a chain');
  await setup.field('Chain').selectOption({ label: 'Another chain' });
  await setup.fill({ 'Chain ID': String(chain), 'Provider URL': rpcWith(firstKey) });
  await setup.reviewDialog('chain');

  const hasRestarted = await watchUptime();
  const finishViewing = await startViewer(video);
  const visitors = [`${siteURL}/watch/${video}`, studioURL].map((url) => [url, startVisitors(url)]);
  t.after(() => Promise.all(visitors.map(([, stop]) => stop())));

  await setup.save('Test and save');
  await setup.awaitDone('chain');
  await eventually('the node has restarted', hasRestarted);
  const problems = await finishViewing();

  for (const [url, stop] of visitors) {
    const { count, longestMs, failures } = await stop();
    t.diagnostic(`${new URL(url).host}: the longest of ${count} requests took ${longestMs} ms`);
    assert.deepEqual(failures, [], url);
  }
  assert.deepEqual(problems, []);
});

step('she funds the paying account, and connects Stripe', async (t) => {
  const [account] = /0x[\da-f]{40}/i.exec(await page.locator('.paying-address').innerText());
  await studio.review('setup-unfunded');
  await fund(account);
  await setup.awaitDone('paying_account');
  t.diagnostic(
    await setup
      .row('paying_account')
      .getByText(/which covers .* sales/)
      .innerText(),
  );

  await studio.press('Connect Stripe');
  await setup.fill({ 'Restricted key': 'rk_test_demo' });
  await setup.reviewDialog('cards');
  await setup.save('Connect');
  await setup.awaitDone('cards');
});

step('the mail server is saved only after it has accepted a test email', async (t) => {
  await studio.press('Set up email');
  await setup.fill({
    Server: mailAccount.host,
    Port: mailAccount.port,
    'User name': mailAccount.user,
    Password: `${mailAccount.password}typo`,
    'Sender address': 'passes@example.org',
    'Send a test email to': owner,
  });
  t.diagnostic(await setup.refusal('Send test email and save'));
  await setup.reviewDialog('mail');
  assert.equal((await shop.api('GET', '/v1/setup')).mail.source, 'none');
  assert.deepEqual(await mailsTo(owner), []);

  await setup.fill({ Password: mailAccount.password });
  await setup.save('Send test email and save');
  assert.match((await mailTo(owner)).subject, /test/i);
  await setup.awaitDone('mail');
});

step('the bucket is saved only with the right secret, and gets the first backup', async (t) => {
  await studio.press('Set up backups');
  await setup.fill({
    Endpoint: bucket.endpoint,
    Region: bucket.region,
    Bucket: bucket.name,
    Folder: folder,
    'Access key': bucket.accessKey,
    'Secret key': `${bucket.secretKey}typo`,
  });
  t.diagnostic(await setup.refusal('Test and save'));
  await setup.reviewDialog('backups');
  assert.equal((await shop.api('GET', '/v1/setup')).backups.source, 'none');

  await setup.fill({ 'Secret key': bucket.secretKey });
  await setup.save('Test and save');
  await setup.awaitDone('backups');
  await eventually('the first backup is complete', async () => {
    const { checks } = await shop.api('GET', '/v1/checks');
    return checks.find((c) => c.name === 'backups').state === 'ok';
  });
});

step('a second passkey completes the list', async () => {
  await authenticator(page, [], { transport: 'usb' });
  await laptop.unplug();
  await studio.press('Add a passkey');
  await setup.fill({ 'Name of the new passkey': 'Security key' });
  await setup.reviewDialog('passkey');
  await setup.save('Add a passkey');
  await setup.awaitDone('passkey');

  assert.deepEqual(await setup.names(true), steps);
  await studio.review('setup-done');
});

step('she publishes a video for the holders of a new pass, and sells it by card', async () => {
  await studio.goTo('Videos');
  await studio.upload(film);
  await page.locator('.kinds').getByText('Advanced').click();
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill('Film Club');
  await studio.press('Create pass and publish');
  await page.getByRole('link', { name: 'See it as a stranger does' }).waitFor();
  link = await page.locator('.copy code').innerText();

  await page.getByRole('link', { name: 'Sell passes' }).click();
  await studio.press('Set a price');
  await page.getByLabel('Price', { exact: true }).fill('9');
  await studio.press('Start selling');
  await page.getByRole('list', { name: 'Prices by card' }).getByText('On sale').waitFor();
});

step('a stranger buys, gets her email, and watches', async () => {
  const email = 'ida@yard.example';
  const buy = customer.page.getByRole('link', { name: /Buy for €9/ }).first();
  await eventually('the site has the offer', async () => {
    await customer.page.goto(link, { waitUntil: 'networkidle' });
    return buy.isVisible();
  });

  await buy.click();
  await customer.page.getByText('Other ways to get it').click();
  await customer.press('Continue with a new passkey');
  await customer.page.getByLabel('Email').fill(email);
  await customer.page.getByRole('button', { name: 'Pay' }).click();
  await customer.reads('The pass is on your passkey');
  assert.match((await mailTo(email)).text, /Film Club/);

  await customer.watches('film', 'Sign in with email');
  await customer.watch.awaitFrames(5);
});

step('the provider’s key expires, and a wrong key does not replace it', async (t) => {
  await setBroken(firstKey, true);
  await awaitCustomer('suspended');
  await banner().getByText('cannot watch').waitFor();
  await setup.open();
  await studio.review('setup-expired');

  await setup.enterProvider(rpcWith('wr0ngKeyOfTheProvider'));
  const reason = await setup.refusal('Test and save');
  t.diagnostic(reason);
  assert.match(reason, /Must be authenticated/);
  await setup.reviewDialog('wrong-key');
  await setup.press('Cancel');

  // Viewing can only resume if the site still has the first key.
  await setBroken(firstKey, false);
  await awaitCustomer('active');
});

step('with a new key, the customer resumes without a reload or a restart', async (t) => {
  const hasRestarted = await watchUptime();
  const loadedAt = () => customer.page.evaluate(() => performance.timeOrigin);
  const before = await loadedAt();
  await setBroken(firstKey, true);
  await awaitCustomer('suspended');

  await setup.enterProvider(rpcWith(secondKey));
  const pressedAt = Date.now();
  const secondsSincePress = () => ((Date.now() - pressedAt) / 1000).toFixed(1);
  await setup.save('Test and save');
  t.diagnostic(`the key is saved ${secondsSincePress()} s after the press`);
  await awaitCustomer('active');
  t.diagnostic(`the picture moves ${secondsSincePress()} s after the press`);

  assert.equal(await loadedAt(), before);
  assert.equal(await hasRestarted(), false);
  await banner().waitFor({ state: 'detached' });
  await setup.awaitDone('chain');
});

step('a login link needs her passkey to replace a working key, and the customer notices nothing', async () => {
  const hasRestarted = await watchUptime();
  const states = await customerStates();
  await page.context().clearCookies();
  await page.goto('about:blank');
  await page.goto((await server.cli('studio --no-browser')).url);

  // An owner whom this session invited could never change the setup, so People asks too.
  await studio.goTo('People');
  await page.getByLabel('Role', { exact: true }).selectOption('owner');
  await page.getByRole('button', { name: 'Confirm with your passkey' }).waitFor();

  await setup.open();
  await setup.enterProvider(rpcWith(thirdKey));
  await setup.press('Test and save');
  await page.getByRole('button', { name: 'Confirm with your passkey' }).waitFor();
  await setup.reviewDialog('confirm');
  assert.equal(await setup.field('Provider URL').inputValue(), rpcWith(thirdKey));
  await setup.save('Confirm with your passkey');

  // The chain makes a block a second. If the site still used the second key, she would be stopped by then.
  await setBroken(secondKey, true);
  const later = (await head()) + maxStaleness + 5;
  await eventually('the site follows the chain with the third key', async () => (await head()) >= later);
  await customer.watch.awaitFrames(5);
  assert.deepEqual(await customerStates(), states);
  assert.equal(await hasRestarted(), false);
});

step('the commands need no flags, and no secret is anywhere in plain text', async () => {
  for (const command of ['doctor', 'status', 'backup create', 'backup verify']) {
    assertNoSecrets(await server.run(`streamgate ${command} 2>&1`), command);
  }

  assertNoSecrets(JSON.stringify(await studio.api('GET', '/v1/audit')), 'the audit log');
  responses.assertNoSecrets();
  await assertNoSecretsOnServer();
  assert.deepEqual(studio.faults, []);
});

step('after the loss of the server, the backup has the settings, and the customer watches', async () => {
  const credentials = `[default]\naws_access_key_id = ${bucket.accessKey}\naws_secret_access_key = ${bucket.secretKey}`;
  const from = `s3://${bucket.name}/${folder}?endpoint=${bucket.endpoint}&region=${bucket.region}`;
  const restore = await world('following', 'docs/runbooks/restore.md', 'block', 'Restore an origin', '1');
  await page.goto('about:blank');
  await customer.page.goto('about:blank');

  await server.run('cp /var/lib/streamgate/secrets/backup.key .; apt purge --yes streamgate');
  await world('reboot_server');
  await server.run(`${installCommand}; echo "$credentials" >s3.ini`, { credentials });
  await server.run(restore.replace(/s3:[^']*/, from));

  const { chains, mail, backups } = await eventually('the site is back', () =>
    shop.api('GET', '/v1/setup').catch(() => undefined),
  );
  assert.deepEqual([chains[0].source, mail.source, backups.source], ['studio', 'studio', 'studio']);

  await customer.page.goto(link);
  await awaitCustomer('active');
  await server.run('streamgate doctor; streamgate backup create');
  await assertNoSecretsOnServer();
});
