// A site is restored on a second server while the first still sells, from a backup that lacks the pass on sale.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { closeAll, openPhone } from '../../browser/customers.mjs';
import { eventually, inspect } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';

import {
  acceptInvitation,
  emptySite,
  installCommand,
  machine,
  openInvitation,
  server,
  site,
  siteURL,
  world,
} from './fixture.mjs';
import { admitMember, awaitCheck, checksOf, createPass, gateOf, memberWatches } from './member.mjs';
import { bucket, mailsTo, mailTo, rpc, startProviders } from './providers.mjs';

const twin = machine(2);
const twinIP = '198.51.100.2';
const stripe = 'https://stripe.providers.example.net';
const backups = `s3://${bucket.name}?endpoint=${bucket.endpoint}&region=${bucket.region}`;
const credentials = `printf '[default]\\naws_access_key_id = ${bucket.accessKey}\\naws_secret_access_key = ${bucket.secretKey}\\n'`;
const restore = `streamgate backup restore --from '${backups}' --credentials-file s3.ini --key-file backup.key`;

const step = story();
const phones = [];
after(() => closeAll(phones));
let account;
let backup;
let club;
let plus;
let video;
let ida;

const listBackups = (on) => on.cli('backup list').then((all) => all.map((b) => b.id));
const setGate = (on) =>
  on.run(`echo '${JSON.stringify(gateOf(club, plus))}' >gate.json; streamgate gate set ${video} gate.json`);
const holderOf = async (on, { order }) =>
  (await on.cli(`passes holders ${plus}`)).holders.find((h) => h.order_id === order);

async function transactions() {
  const call = { jsonrpc: '2.0', id: 1, method: 'eth_getTransactionCount', params: [account, 'pending'] };
  const response = await fetch(rpc, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(call),
  });
  return Number((await response.json()).result);
}

/** A stranger becomes a member by card, and watches. */
async function join(email, on) {
  const phone = Object.assign(await openPhone(site), { email });
  phones.push(phone);
  const { page, press, reads } = phone;

  const buy = page.getByRole('link', { name: /9/ }).first();
  await eventually('the site has the offer', async () => {
    await page.goto(`${siteURL}/watch/${video}`, { waitUntil: 'networkidle' });
    return buy.isVisible();
  });
  await buy.click();
  await press('Continue to payment');
  await page.getByLabel('Email').fill(email);
  await page.getByRole('button', { name: /Pay|Subscribe/ }).click();
  await reads('The pass is on your passkey');
  await phone.watches('film');
  await mailTo(email);

  phone.order = (await on.cli('cards orders')).card_orders[0].id;
  return phone;
}

step('the site makes a backup before it has the pass that it sells', async () => {
  const options = await startProviders();
  await world('start_bucket', bucket.name, bucket.region, bucket.accessKey, bucket.secretKey);
  await server.run(
    `${installCommand}; ${credentials} | install -o streamgate -m 600 /dev/stdin /etc/streamgate/s3.ini`,
  );
  Object.assign(options.variables, {
    STREAMGATE_BACKUP_URL: backups,
    STREAMGATE_BACKUP_CREDENTIALS_FILE: '/etc/streamgate/s3.ini',
  });
  await emptySite({ ...options, flags: `${options.flags} --advertise 192.0.2.1` }); // which the copy must give up

  ({ pass: club, video } = await admitMember());
  account = (await server.cli('passes payments')).chains[0].account;
  await server.run(
    'echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key; streamgate alerts set owner@example.org',
  );
  backup = (await server.cli('backup create')).id;
  await awaitCheck(server, 'cards', 'ok');
});

step('fault 5: a new collection prompts a backup, and gets a member', async () => {
  plus = await createPass('Film Club Plus', 30);
  await setGate(server);
  await server.cli(`passes sell ${plus} --card --price '9 EUR' --every month`);
  ida = await join('ida@yard.example', server);

  await eventually('there is a newer backup', async () => (await listBackups(server)).at(-1) !== backup);
});

step('fault 10: a copy is passive while the original answers, and says why', async (t) => {
  await world('add_machine', '2', twinIP);
  const key = await server.run('cat /var/lib/streamgate/secrets/backup.key');
  const said = await twin.run(
    `${installCommand}; echo ${key} >backup.key; ${credentials} >s3.ini; ${restore} ${backup}`,
  );
  assert.match(said, /passive, because the original has answered at \S+:443.*streamgate backup activate/s);

  await twin.run('systemctl enable --now streamgate');
  const nodes = await awaitCheck(twin, 'nodes', 'failing');
  t.diagnostic(await twin.attempt('streamgate status').then((r) => r.stdout));
  assert.match(nodes.detail, /the original has answered/);
  assert.match((await twin.attempt('streamgate doctor')).stdout, /backup activate/);

  for (const [command, refusal] of Object.entries({ activate: /original still answers/, create: /makes no backups/ })) {
    const { code, stderr } = await twin.attempt(`streamgate backup ${command}`);
    assert.equal(code, 1);
    assert.match(stderr, refusal);
  }
});

step('fault 10: the copy neither pays nor emails, even when it is asked to', async () => {
  const before = await transactions();
  await twin.cli(`passes link ${club} order-1 --mail eva@yard.example`);
  await twin.run(`echo 0x${'1'.repeat(40)} | streamgate passes give ${club} -`);
  await eventually('the gift says why it waits', async () =>
    (await twin.run(`streamgate passes wallets ${club}`)).includes('restored copy'),
  );
  assert.match(
    (await twin.attempt('streamgate cards connect --key-file <(echo rk_test_demo)')).stderr,
    /restored copy/,
  );
  assert.equal(await transactions(), before);

  await join('uwe@yard.example', server);
  assert.equal(await transactions(), before + 1);
  assert.equal((await mailsTo('uwe@yard.example')).length, 1);
  assert.deepEqual([await mailsTo('eva@yard.example'), await mailsTo('owner@example.org')], [[], []]);
  assert.equal((await checksOf(server)).nodes.state, 'ok');
});

step('fault 10: without the original, its studio says what to do, and one command activates it', async () => {
  await server.run('systemctl disable --now streamgate');
  await world('set_records', (await world('records')).replaceAll('192.0.2.1', twinIP));
  await memberWatches(video);

  const { url } = await twin.cli('member invite Owner --role owner');
  const studio = await openInvitation(url);
  await acceptInvitation(studio);
  await studio.page
    .getByText(/restored copy that is passive/)
    .first()
    .waitFor();
  await inspect(studio.page, 'passive-copy');

  assert.match(await twin.run('streamgate backup activate'), /now the site/);
  await awaitCheck(twin, 'nodes', 'ok');
  await mailTo('eva@yard.example');
});

step('fault 5: it has adopted the collection, whose member watches, is renewed and can be refunded', async () => {
  const { expires_at: paidUntil } = await eventually('she is a holder', () =>
    holderOf(twin, ida).catch(() => undefined),
  );
  await setGate(twin);

  const passkeys = await ida.keys.credentials();
  const returning = await openPhone(site, { credentials: passkeys });
  phones.push(returning);
  await returning.page.goto(`${siteURL}/watch/${video}`);
  await returning.watch.signInBy('passkey');
  await returning.watch.awaitState('active');
  await returning.watch.awaitFrames(5);

  await fetch(`${stripe}/press`, { method: 'POST', body: new URLSearchParams({ button: 'next-payment' }) });
  await eventually('she is renewed', async () => (await holderOf(twin, ida)).expires_at > paidUntil);
  await twin.run('streamgate doctor');

  await twin.cli(`cards refund ${ida.order}`);
  await returning.watch.awaitState('revoked');
});

step('fault 10: if the original comes back, the owner is told', async () => {
  await server.run('systemctl start streamgate');

  assert.match((await awaitCheck(twin, 'nodes', 'failing')).detail, /another copy of this origin runs at 192\.0\.2\.1/);
  assert.match(
    (await awaitCheck(server, 'nodes', 'failing')).detail,
    /another copy of this origin runs at 198\.51\.100\.2/,
  );
  await eventually('the owner has an email', async () =>
    (await mailsTo('owner@example.org')).some((m) => m.subject.includes('two servers')),
  );

  await server.run('systemctl stop streamgate');
  await awaitCheck(twin, 'nodes', 'ok');
  await memberWatches(video);
});
