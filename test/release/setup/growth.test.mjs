// docs/deploy.md, word for word: a site that sells gains a second region. Its links and passkeys stay valid.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after } from 'node:test';
import { connect } from 'node:tls';
import { openPhone } from '../../browser/customers.mjs';
import { eventually, Shop } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { loop } from '../../browser/watchpage.mjs';
import { acceptInvitation, domain, emptySite, execute, openInvitation, output, publish } from './fixture.mjs';
import { server, site, siteURL, world } from './fixture.mjs';
import { chain, fund, mailTo, startProviders } from './providers.mjs';

const zone = `geo.${domain}`;
const guide = (...args) => world('following', 'docs/deploy.md', ...args);
const block = (...args) => guide('block', ...args);
const onSecond = (commands) => world('at', '2', 'inside', 'bash', '--norc', '-euc', `cd; ${commands}`);
const curl = (...args) => execute('curl', '--silent', '--fail', '--cacert', site.ca, '--max-time', '10', ...args);
const firstIP = await guide('address', '1');
const secondIP = await guide('address', '2');

const { invitation } = await emptySite(await startProviders());
const step = story();
let records = await world('records');
let printed;
let studio;
let pass;
let video;
let watchLink;
let unusedLink;
let passkeys;
let phone;
after(() => phone?.browser.close());

/** Replaces the phone by one without cookies or cached addresses, which records where its responses come from. */
async function newPhone(credentials = []) {
  await phone?.browser.close();
  phone = await openPhone(site, { credentials });

  const responses = [];
  phone.page.on('response', (response) => responses.push(response));
  phone.sources = async (path) => {
    const matching = responses.filter((r) => r.ok() && new URL(r.url()).pathname.startsWith(path));
    const describe = async (r) => `${new URL(r.url()).host} at ${(await r.serverAddr()).ipAddress}`;
    return [...new Set(await Promise.all(matching.map(describe)))];
  };
}

/** A customer, by default the first, opens a link on a new phone and signs in with her passkey. */
async function customerReturns(credentials = passkeys, link = watchLink) {
  await newPhone(credentials);
  await phone.page.goto(link);
  await phone.watch.signInBy('passkey');
  await phone.watch.awaitState('active');
  await loop(phone.page);
  await phone.watch.awaitFrames(5);

  assert.equal(phone.page.url(), link);
  assert.deepEqual(phone.watch.faults, []);
}

async function assertServedByNewEdge(name = domain) {
  assert.deepEqual(await phone.sources('/watch/'), [`${name} at ${secondIP}`]);
  assert.deepEqual(await phone.sources('/play/'), [`edge-1.geo.${name} at ${secondIP}`]);
}

async function emailedLink(order, email) {
  const { url } = await server.cli(`passes link ${pass} ${order} --mail ${email}`);
  assert.ok((await mailTo(email)).text.includes(url));
  return url;
}

/** The page's records for the zone of a site, with the DS record that the last command printed. */
async function delegation(name) {
  const [ds] = /geo\.\S+ .*\bDS +\d.*/.exec(printed);
  return (await block('3. Delegate the zone', '1')).replaceAll(domain, name).replace(/.* DS .*/, ds);
}

const awaitCertificate = (host) =>
  eventually(`${host} has its certificate`, async () => (await curl(`https://${host}/readyz`)).code === 0);

const awaitSteeringToNewEdge = () =>
  eventually('both DNS servers prefer the new edge', async () => {
    const explained = await server.run('streamgate dns explain 203.0.113.7');
    return ['edge-1', 'origin-1'].every((node) => explained.includes(`${node} answers ${secondIP}`));
  });

step('on one server, a customer claims an emailed link, and another link stays unused', async () => {
  studio = await openInvitation(invitation);
  await acceptInvitation(studio);

  const { chains } = await server.cli('passes payments');
  await fund(chains[0].account);
  pass = await new Shop(site).createPass('Film Club');
  video = await publish('/test/film.mp4', {
    any: [{ erc721: { chain, contract: pass } }],
    confirmations: { [chain]: 1 },
  });
  watchLink = `${siteURL}/watch/${video}`;

  await newPhone();
  await phone.claims(await emailedLink('order-1', 'ida@yard.example'));
  await phone.watches('film');
  passkeys = await phone.keys.credentials();
  unusedLink = await emailedLink('order-2', 'uwe@yard.example');
});

step('she watches with geo-DNS on, before the zone is delegated', async () => {
  await guide('prepare_machines');
  printed = await server.run(await block('2. Turn on geo-DNS', '1'));

  await customerReturns();
  assert.deepEqual(await phone.sources('/play/'), [`${domain} at ${firstIP}`]);
});

step('she watches after the delegation', async () => {
  records += `\n${await delegation(domain)}`;
  await world('set_records', records);
  await customerReturns();
});

step('she watches while the second region joins, and before the CNAME', async () => {
  const [code] = /sgjoin\S+/.exec(await server.run(await block('4. Add the second region', '1')));
  await onSecond((await block('4. Add the second region', '2')).replace('sgjoin…', code));
  await customerReturns();

  for (const name of ['edge-1', 'origin-1', 'watch']) await awaitCertificate(`${name}.${zone}`);
  await customerReturns();
  assert.deepEqual(await phone.sources('/watch/'), [`${domain} at ${firstIP}`]);
});

step('after the CNAME, her link and her passkey work at the new edge', async () => {
  await awaitSteeringToNewEdge();
  records = records.replace(/^films\..*/m, await block('5. Point the site at the nearest edge', '1'));
  await world('set_records', records);

  await customerReturns();
  await assertServedByNewEdge();
});

step('the unused link works there', async () => {
  await newPhone();
  await phone.claims(unusedLink);
  await phone.watches('film');
  await phone.watch.awaitFrames(5);

  // This browser may reuse its connection to the studio for the site's pages.
  await customerReturns(await phone.keys.credentials());
  await assertServedByNewEdge();
});

step('the owner’s passkey signs in, and the studio has the same link and a preview', async () => {
  const { page } = studio;
  await page.context().clearCookies();
  await page.reload();
  await studio.press('Sign in with a passkey');
  await page.locator(`a[href*="${video}"]`).first().click();
  assert.equal(await page.locator('.copy code').first().innerText(), watchLink);

  await page.locator('.copy code', { hasText: `${siteURL}/embed` }).waitFor();
  await studio.press('Play the preview');
  await page.frameLocator('.try iframe').locator('#frame[data-state="active"]').waitFor();
  assert.deepEqual(studio.faults, []);
  await page.close();
});

step('port 80 of the new edge redirects', async () => {
  const flags = ['--resolve', `${domain}:80:${secondIP}`, '--output', '/dev/null', '--write-out', '%{redirect_url}'];
  assert.equal(output(await curl(...flags, watchLink.replace('https:', 'http:'))), watchLink);
});

step('the new edge’s certificate does not cover the studio', async (t) => {
  const connection = connect({ host: secondIP, port: 443, servername: domain });
  t.after(() => connection.destroy());
  await once(connection, 'secureConnect');

  const names = connection.getPeerCertificate().subjectaltname.replaceAll('DNS:', '').split(', ');
  assert.deepEqual(names.sort(), [`edge-1.${zone}`, domain, `watch.${zone}`]);
});

step('doctor finds no fault on either machine', async (t) => {
  t.diagnostic(await server.run(await block('6. If something is wrong', '1')));
  t.diagnostic(await onSecond('streamgate doctor'));
});

step('with the first machine cut off, the second region’s watcher keeps her playing', async () => {
  await customerReturns();
  await world('set_link', 'machine-1', 'down');

  // Two plays of the film outlast the gate's max_staleness.
  for (let i = 0; i < 2; i++) await phone.watch.awaitFrames(500);
  assert.equal(await phone.watch.state(), 'active');

  // A new session needs a watcher's decision, and has nothing buffered.
  await customerReturns();
  await assertServedByNewEdge();
});

step('taking the pass back stops her picture at the new edge', async () => {
  await world('set_link', 'machine-1', 'up');
  const isWhole = async () => (await server.run('streamgate cluster members')).match(/ ready /g)?.length === 2;
  await eventually('both nodes are ready', isWhole);
  await phone.watch.awaitFrames(5);

  await server.cli(`passes cancel ${pass} order-1`);
  await phone.watch.awaitState('revoked');
  assert.equal((await phone.watch.element()).buffered, 0);
  await assertServedByNewEdge();
});

step('after a change of domain, old links redirect, and the new edge serves the new name', async (t) => {
  const name = 'cinema.example.org';
  const runbook = (section) => world('following', 'docs/runbooks/change-domain.md', 'block', section, '1');
  const change = `${await runbook('3. Change the domain')} --yes`;
  const oldLink = await emailedLink('order-3', 'eva@yard.example');

  const addresses = `${await world('records')}\n${await runbook('2. Add the records')}`;
  const oldZone = await delegation(domain);
  await world('set_records', `${addresses}\n${oldZone}`);
  await assert.rejects(onSecond(change), /on the first server before the others/);
  printed = await server.run(change);
  t.diagnostic(printed);

  records = `${addresses}\n${await delegation(name)}`;
  await world('set_records', `${records}\n${oldZone}`);
  t.diagnostic(await onSecond(change));
  for (const node of ['edge-1', 'origin-1']) await awaitCertificate(`${node}.geo.${name}`);

  await awaitSteeringToNewEdge();
  const [cname] = /cinema\S+ .*CNAME +watch\S+/.exec(printed);
  await world('set_records', records.replace(/^cinema\..*/m, cname));
  await newPhone();
  await phone.claims(oldLink);
  await phone.watches('film');
  await phone.watch.awaitFrames(5);

  const newLink = watchLink.replace(domain, name);
  await customerReturns(await phone.keys.credentials(), newLink);
  await assertServedByNewEdge(name);

  await phone.page.goto(watchLink);
  assert.equal(phone.page.url(), newLink);
  await server.run('streamgate doctor');
  await onSecond('streamgate doctor');
});
