// A site that sells changes its domain. Old links redirect, a stranger buys, and customers and the owner get back in.
import assert from 'node:assert/strict';
import { after } from 'node:test';
import { closeAll, openPhone } from '../../browser/customers.mjs';
import { eventually, inspect, Shop } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { acceptInvitation, emptySite, openInvitation, publish, server, site, siteURL, world } from './fixture.mjs';
import { chain, fund, mailTo, startProviders } from './providers.mjs';

const newDomain = 'cinema.example.org';
const newSiteURL = `https://${newDomain}`;
const newStudioURL = `https://studio.${newDomain}`;
const mailbox = 'https://mail.providers.example.net/messages';
const month = 30 * 86_400;
const backups = '/var/lib/streamgate/backups';

const options = await startProviders();
options.variables.STREAMGATE_BACKUP_URL = backups;
const { invitation } = await emptySite(options);
const step = story();
let pass;
let video;
let studio;

const phones = [];
after(() => closeAll(phones));
/** A member by card, a customer without email, and one who is on Stripe's page during the change. */
let ida;
let uwe;
let eva;

async function newCustomer(email) {
  const phone = await openPhone(site, { quirks: {} });
  phones.push(phone);
  return Object.assign(phone, { email });
}

/** Not for about:blank, where the password manager finds no passkeys to wrap. */
const leave = ({ page }) => page.goto(mailbox);

async function goToStripe({ page, press }, home) {
  const buy = page.getByRole('link', { name: /9/ }).first();
  await eventually('the site has the offer', async () => {
    await page.goto(`${home}/watch/${video}`, { waitUntil: 'networkidle' });
    return buy.isVisible();
  });

  const href = await buy.getAttribute('href');
  assert.equal(new URL(href).host, `studio.${new URL(home).host}`);
  await page.goto(href);
  await press('Continue to payment');
  await page.getByLabel('Email').waitFor();
}

async function pay({ page, email }) {
  await page.getByLabel('Email').fill(email);
  await page.getByRole('button', { name: /Pay|Subscribe/ }).click();
}

async function watchAtNewSite(phone) {
  await phone.reads('The pass is on your passkey');
  await phone.watches('film');
  await phone.watch.awaitFrames(5);
  assert.equal(new URL(phone.page.url()).origin, newSiteURL);
  await leave(phone);
}

async function moveByEmail(phone) {
  const { text } = await eventually(`${phone.email} is told of the move`, async () => {
    const messages = await (await fetch(mailbox)).json();
    return messages.find((m) => m.to.includes(phone.email) && m.subject.includes('We have moved'));
  });

  await phone.page.goto(/https:\S+\/recover#\w+/.exec(text)[0]);
  await phone.press('Create a new passkey');
  await watchAtNewSite(phone);
}

const doctorOnPasskeys = async () => /^\w+ +passkeys\b.*/m.exec(await server.run('streamgate doctor'))[0];
const stranded = async () => (await server.cli('passes stranded')).stranded_orders;

step('the site has an owner and customers with passkeys', async () => {
  studio = await openInvitation(invitation);
  await acceptInvitation(studio);

  await fund((await server.cli('passes payments')).chains[0].account);
  pass = await new Shop(site).createPass('Film Club', month);
  video = await publish('/test/film.mp4', {
    any: [{ erc5643: { chain, contract: pass } }],
    confirmations: { [chain]: 1 },
  });
  await server.run('echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key');
  await server.cli(`passes sell ${pass} --card --price '9 EUR' --every month`);

  ida = await newCustomer('ida@yard.example');
  await goToStripe(ida, siteURL);
  await pay(ida);
  await ida.reads('The pass is on your passkey');
  ida.link = ida.page.url();
  await leave(ida);

  uwe = await newCustomer();
  uwe.link = (await server.cli(`passes link ${pass} order-1`)).url;
  await uwe.claims(uwe.link);
  await uwe.page.goto((await server.cli(`passes link ${pass} order-2`)).url);
  await uwe.reads('This pass is waiting for you');

  eva = await newCustomer('eva@yard.example');
  await goToStripe(eva, siteURL);
});

step('a dry run counts the passkeys, and changes nothing', async () => {
  const before = await server.checksums();
  const { strands } = await server.cli(`site change-domain ${newDomain} --dry-run`);

  assert.deepEqual(strands, { customers: 2, without_email: 1, members: 1, sends_mail: true });
  assert.equal(await server.checksums(), before);
  assert.match(await doctorOnPasskeys(), /^ok/);
});

step('if the authority refuses the new names, the site never redirects there', async () => {
  const records = await world('records');
  await world('set_records', `${records}\n${records.replaceAll('films', 'cinema')}`);
  await world('open_ports', '443');
  const settings = () => server.run('cat /etc/streamgate/streamgate.yaml');
  const before = await settings();

  const { code, stderr } = await server.attempt(`streamgate site change-domain ${newDomain} --yes`);
  await world('open_ports');
  assert.equal(code, 1, stderr);
  assert.match(stderr, /the site runs as before.*could not reach this node/);
  assert.equal(await settings(), before);
  assert.doesNotMatch(await server.run('journalctl --unit=streamgate --output=cat'), /edge listening.*cinema/);
});

step('after the change, old links redirect and doctor warns', async () => {
  await server.cli(`site change-domain ${newDomain} --yes`);

  for (const url of [`${siteURL}/watch/${video}?t=3`, `${siteURL}/embed/${video}`, uwe.link.split('#')[0]]) {
    const { status, headers } = await fetch(url, { redirect: 'manual' });
    assert.deepEqual([status, headers.get('location')], [308, url.replace('films', 'cinema')]);
  }
  assert.match(await doctorOnPasskeys(), /^warn.* 2 stranded/i);
});

step('the pages tell a stranded customer that the site has moved', async () => {
  await ida.page.goto(`${siteURL}/watch/${video}`);
  await ida.press('Already bought it? Sign in'); // on the new domain, she looks like a stranger
  await ida.press(/Sign in/);
  await ida.reads('This site has moved');
  await inspect(ida.page, 'moved-watch');

  await ida.page.goto(await ida.page.getByRole('link', { name: /9/ }).first().getAttribute('href'));
  await ida.reads('do not pay again');
  await inspect(ida.page, 'moved-buy');

  await ida.page.goto(ida.link);
  await ida.reads('your passkey for films.example.org cannot sign in here');
  await inspect(ida.page, 'moved-claim');
});

step('a tab from before the change cannot put a pass on an old passkey', async () => {
  await uwe.press('Use the passkey that I have');
  await uwe.reads(`this site has moved to ${newDomain}`);
  await leave(uwe);
});

step('a stranger buys by card, and watches', async () => {
  const stranger = await newCustomer('tom@yard.example');
  await goToStripe(stranger, newSiteURL);
  await pay(stranger);
  await watchAtNewSite(stranger);
  assert.ok((await mailTo(stranger.email)).text.includes(`${newStudioURL}/claim#`));
});

step('a checkout that was open during the change gives a stranded pass', async () => {
  await pay(eva);
  await eva.reads('Thank you');
  await eva.page.goto(/https:\S+\/claim#\w+/.exec((await mailTo(eva.email)).text)[0]);
  await eva.reads('This site has moved');
  assert.equal((await stranded()).length, 3);
});

step('customers get back in by email, although recovery is off', async () => {
  for (const phone of [ida, eva]) phone.order = (await stranded()).find((o) => o.email === phone.email).order_id;
  await server.run('streamgate backup create');

  assert.deepEqual(await server.cli('passes stranded --mail'), { emails: 2, orders: 3, unreachable: 1 });
  assert.equal((await server.cli('passes stranded --mail')).emails, 0);

  await moveByEmail(ida);
  await moveByEmail(eva);
  assert.match(await server.run('streamgate passes stranded'), /order-1 .*films.example.org/);
});

step('a customer gets back in with the old link and passkey, and doctor stops warning', async () => {
  // First like a browser without Related Origin Requests.
  await uwe.page.goto(uwe.link);
  await uwe.page.evaluate(() => Object.assign(window.manager, { rejects: { get: 'SecurityError' } }));
  await uwe.press('Move it to a new passkey');
  await uwe.reads('Your old passkey could not be used here');
  await inspect(uwe.page, 'moved-claim-failed');

  await uwe.page.reload();
  await uwe.offers('Move it to a passkey that I have', 'Move it to a new passkey');
  await uwe.press('Move it to a passkey that I have');
  await watchAtNewSite(uwe);

  assert.deepEqual(await stranded(), []);
  assert.match(await doctorOnPasskeys(), /^ok.*domain changes$/);
});

step('a moved membership renews, and a refund takes its pass', async () => {
  const held = async () => (await server.cli(`passes holders ${pass}`)).holders.find((h) => h.order_id === ida.order);
  const before = await held();

  await fetch('https://stripe.providers.example.net/press?button=next-payment', { method: 'POST' });
  await eventually('the pass is renewed', async () => (await held()).expires_at > before.expires_at);
  assert.equal((await held()).wallet, before.wallet);

  await server.cli(`cards refund ${ida.order}`);
  await eventually('the pass is taken back', async () => !(await held()));
});

step('the owner gets back into the studio', async () => {
  await studio.page.goto(site.origin);
  await studio.press('Sign in with a passkey');
  await studio.page.getByText('an earlier address of the studio').waitFor();
  await inspect(studio.page, 'moved-studio');

  const { members } = await server.cli('member list');
  const { url } = await server.cli(`member recover ${members[0].id}`);
  assert.equal(new URL(url).origin, newStudioURL);
  await studio.page.goto(url);
  await acceptInvitation(studio);
});

step('after a restore from before the moves, nobody is stranded, and the team controls the passes', async () => {
  await server.run(`
    systemctl stop streamgate
    cp -r ${backups} /var/lib/streamgate/secrets/backup.key /mnt
    rm -r /var/lib/streamgate/* /etc/streamgate/streamgate.yaml
    streamgate backup restore --from /mnt/backups --key-file /mnt/backup.key
    systemctl start streamgate
    streamgate setup ${newDomain}`);
  await eventually('nobody is listed as stranded', async () => (await stranded()).length === 0);

  const newPhone = await newCustomer();
  await newPhone.claims((await server.cli(`passes replace ${pass} order-1`)).url);
  await watchAtNewSite(newPhone);

  const holds = async () => (await server.cli(`passes holders ${pass}`)).holders.some((h) => h.order_id === eva.order);
  assert.ok(await holds());
  await server.cli(`cards refund ${eva.order}`);
  await eventually('the refund takes the pass', async () => !(await holds()));
});
