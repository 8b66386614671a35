// An operator for whom everything goes wrong once, and who runs the same command again each time.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { eventually } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { acceptInvitation, domain, installCommand, openInvitation, publish, server } from './fixture.mjs';
import { setupCommand, siteURL, withPebble, world } from './fixture.mjs';

const step = story();
await server.run(installCommand);
let studio;

const setup = () => server.run(`${setupCommand} --json`, withPebble).then(JSON.parse);

async function assertRefused(t, message, command = setupCommand) {
  const { code, stderr } = await server.attempt(command, withPebble);
  t.diagnostic(stderr);
  assert.equal(code, 1);
  assert.match(stderr, message);
}

async function assertRefusedBeforeWriting(t, message) {
  await assertRefused(t, message);
  assert.equal(await server.run('find /etc/streamgate /var/lib/streamgate -mindepth 1'), '');
}

async function certificateOf(host) {
  const socket = connect({ host, servername: host, port: 443 });
  await once(socket, 'secureConnect');
  const { serialNumber } = socket.getPeerCertificate();
  socket.destroy();
  return serialNumber;
}

const identity = () => Promise.all([server.checksums(), certificateOf(domain), certificateOf(`studio.${domain}`)]);

step('a missing or wrong DNS record is named', async (t) => {
  const records = await world('records');
  await world('set_records', records.replace(/^studio.*/m, ''));
  await assertRefusedBeforeWriting(t, /FAIL.*→.*studio\.films\.example\.org.*192\.0\.2\.1\b/s);

  await world('set_records', records.replace('192.0.2.1', '192.0.2.99'));
  await assertRefusedBeforeWriting(t, /FAIL.*192\.0\.2\.99.*→.*192\.0\.2\.1\b/s);
  await world('set_records', records);
});

step('a taken port is named', async (t) => {
  for (const listen of ['ListenStream=443', 'ListenDatagram=443', 'ListenStream=80', 'ListenStream=1936']) {
    await server.run(`systemd-run --unit=other --socket-property=${listen} sleep infinity`);
    await assertRefusedBeforeWriting(t, new RegExp(`FAIL.*\\b${listen.split('=')[1]}\\b.*→.*stop`, 'is'));
    await server.run('systemctl stop "other.*"');
  }
});

step('an unreachable certificate authority is named', async (t) => {
  await world('set_link', 'authority', 'down');
  await assertRefusedBeforeWriting(t, /FAIL.*authority\.example\.net.*→/s);
  await world('set_link', 'authority', 'up');
});

step('a firewall that blocks port 443 is named, and the next try succeeds', async (t) => {
  await world('open_ports', '443');
  await assertRefused(t, /open port 443.*firewall/);
  const before = await server.checksums();

  await world('open_ports');
  studio = await openInvitation((await setup()).invitation);
  await acceptInvitation(studio);
  assert.equal(await server.checksums(), before);
});

step('repeating changes nothing and invites nobody, and another domain is refused', async (t) => {
  const before = await identity();
  assert.ok(!(await setup()).invitation);

  const records = await world('records');
  await world('set_records', `${records}\n${records.replaceAll('films', 'other')}`);
  await assertRefused(t, /films\.example\.org/, setupCommand.replace('films', 'other'));
  assert.deepEqual(await identity(), before);
});

step('after a reboot, the site has its certificates, its owner and its video', async () => {
  const video = await publish('/test/film.mp4');
  const before = await identity();
  await world('reboot_server');

  const open = () => fetch(`${siteURL}/v1/videos/${video}/sessions`, { method: 'POST' }).catch(() => undefined);
  await eventually('the video opens', async () => (await open())?.ok);
  await studio.page.reload();
  await studio.page.locator(`.row h2 a[href*="${video}"]`).waitFor();
  assert.deepEqual(await identity(), before);
});
