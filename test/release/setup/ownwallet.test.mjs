// A week after she has signed in, a customer moves her pass from her email account to her own wallet.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { clientOf, closeAll, openPhone } from '../../browser/customers.mjs';
import { enterCode, Inbox, signIn } from '../../browser/inbox.mjs';
import { day, eventually, inspect, Shop } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { emptySite, publish, server, site, studioURL, world } from './fixture.mjs';
import { awaitSite } from './member.mjs';
import { chain, fund, mailsTo, rpc, startProviders } from './providers.mjs';

async function setClocks(days) {
  await world('set_worlds_clock', String(days));
  await world('set_servers_clock', String(days));
}

await setClocks(0);
await emptySite(await startProviders());
// That program's clock can be shifted.
await server.run('systemctl stop streamgate; cp streamgate /usr/bin/; systemctl start streamgate');
await awaitSite(studioURL);

const step = story();
const ida = new Inbox('ida@yard.example', () => mailsTo('ida@yard.example'));
const wallet = clientOf({ rpc }).account.address;
const phone = await openPhone(site);
const { page } = phone;
let pass;

after(() => closeAll([phone]));

const holder = async () => (await server.cli(`passes holders ${pass}`)).holders.find((h) => h.state === 'held');

step('a pass is delivered to her account, and cannot leave it yet', async () => {
  const { chains } = await server.cli('passes payments');
  await fund(chains[0].account);
  pass = await new Shop(site).createPass('Film Club');
  await publish('/test/film.mp4', { erc721: { chain, contract: pass }, confirmations: { [chain]: 1 } });
  await server.cli(`passes email-login ${pass} on`);
  await server.cli(`passes link ${pass} 1 --mail ${ida.address} --deliver email`);
  assert.equal((await eventually('she has the pass', holder)).in_account, true);

  await page.goto(`${studioURL}/account`);
  await signIn(page, ida);
  await page.getByText('Move a pass to a wallet').click();
  await phone.reads('a week after it signed in');
});

step('eight days later it moves, with a new code and a notice', async () => {
  await setClocks(8);
  await page.clock.setFixedTime(Date.now() + 8 * day * 1000);
  await page.reload();
  await page.getByText('Move a pass to a wallet').click();
  await page.locator('#address').fill(wallet);
  await inspect(page, 'ownwallet-form');
  await page.getByRole('button', { name: 'Move the pass' }).click();
  await enterCode(page, (await ida.next()).code);
  await phone.reads('Your pass is on its way');

  await eventually('her wallet has it', async () => (await holder())?.wallet.toLowerCase() === wallet.toLowerCase());
  assert.equal((await holder()).in_account, undefined);
  await eventually('she has the notice', async () => (await ida.all()).some((m) => m.text.includes(wallet)));

  await page.reload();
  await page.locator('#others', { hasText: 'Film Club' }).waitFor();
  assert.equal(await page.locator('#passes').count(), 0);
});
