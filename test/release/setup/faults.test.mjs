// An operator for whom everything goes wrong once, and who runs the same command again each time.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:tls';
import { eventually } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { acceptInvitation, domain, installCommand, openInvitation, publish, server } from './fixture.mjs';
import { execute, newPage, output, setupCommand, siteURL, studioURL, withPebble, world } from './fixture.mjs';

const step = story();
await server.run(installCommand);
let studio;
let video;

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
  assert.match((await server.attempt('streamgate doctor')).stdout, /FAIL +public certificate.*open port 443/);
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

async function assertSiteWorks() {
  const request = () => ({ method: 'POST', signal: AbortSignal.timeout(5000) });
  const session = await eventually('the video opens', async () => {
    const response = await fetch(`${siteURL}/v1/videos/${video}/sessions`, request()).catch(() => undefined);
    return response?.ok && response.json();
  });
  output(await execute('ffmpeg', '-v', 'error', '-xerror', '-i', session.hls, '-t', '2', '-f', 'null', '-'));

  const page = await newPage(); // the owner's browser remembers the former address
  await page.context().addCookies(await studio.page.context().cookies());
  await page.goto(studioURL);
  await page.locator(`.row h2 a[href*="${video}"]`).waitFor();
  await server.run('streamgate doctor');
}

step('after a reboot with another address, the site has its certificates, its owner and its video', async () => {
  video = await publish('/test/film.mp4');
  const before = await identity();

  await world('reboot_server', '192.0.2.11');

  await assertSiteWorks();
  assert.deepEqual(await identity(), before);
});

step('a backup brings the site back at a third address', async () => {
  await server.run(`
    install -d -o streamgate /mnt/backups
    install -D <(printf '[Service]\\nReadWritePaths=/mnt/backups\\n') /etc/systemd/system/streamgate.service.d/backups.conf
    printf 'backup:\\n  url: /mnt/backups\\n' >>/etc/streamgate/streamgate.yaml
    systemctl daemon-reload
    systemctl restart streamgate
    ${setupCommand}
    streamgate backup create
    cp /var/lib/streamgate/secrets/backup.key .
    apt purge --yes streamgate`);
  await world('reboot_server', '192.0.2.21');

  await server.run(`
    ${installCommand}
    streamgate backup restore --from /mnt/backups --key-file backup.key
    systemctl enable --now streamgate`);

  await assertSiteWorks();
});
