// A site that was set up a year ago, and has been off since. Then its clock goes wrong, its disk fills up, its files
// are damaged, and at last it has only the backup of its first day.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { eventually } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { installCommand, server, setupCommand, withPebble, world } from './fixture.mjs';
import { sellMembership, awaitCheck, awaitSite, memberWatches } from './member.mjs';
import { mailTo, startProviders } from './providers.mjs';

const secrets = '/var/lib/streamgate/secrets';
const data = '/var/lib/streamgate/data';
const install = `${installCommand}; cp streamgate /usr/bin/`; // that program's clock can be shifted

const step = story();
let pass;
let video;

const stop = () => server.run('systemctl stop streamgate');
const start = () => server.run('systemctl start streamgate');
const beginOf = async (file) => {
  return Date.parse(new X509Certificate(await server.run(`cat ${file}`)).validFrom);
};
const daysFromNow = (time) => Math.round((time - Date.now()) / 86_400_000) + 0;

/** Stripe has charged her all year, whether the site ran or not. */
async function isRenewed() {
  const { code, stdout } = await server.attempt(`streamgate passes holders ${pass} --json`);
  return code === 0 && JSON.parse(stdout).holders.some((h) => Date.parse(h.expires_at) > Date.now());
}

async function assertSiteWorks() {
  await eventually('her membership is renewed', isRenewed);
  await memberWatches(video);
  await awaitCheck(server, 'nodes', 'ok');
  await server.run('streamgate doctor');

  const { card_orders } = await server.cli('cards orders');
  assert.deepEqual(
    card_orders.map((o) => o.state),
    ['fulfilled'],
  );
}

step('a year ago, the site gets a member, makes a backup and is turned off', async () => {
  const { flags, variables } = await startProviders();
  await server.run(`
    mkdir /var/lib/streamgate
    mount -t tmpfs -o size=1500m,mode=750 disk /var/lib/streamgate
    ${install}
    chown streamgate: /var/lib/streamgate
    install -d -o streamgate /mnt/backups
    install -D <(printf '[Service]\\nReadWritePaths=/mnt/backups\\n') /etc/systemd/system/streamgate.service.d/backups.conf
    systemctl daemon-reload`);
  await server.run(`${setupCommand} ${flags}`, { ...withPebble, ...variables, STREAMGATE_BACKUP_URL: '/mnt/backups' });

  ({ pass, video } = await sellMembership());
  await server.run(
    `streamgate backup create; systemctl stop streamgate; cp -r /mnt/backups first-day; cp ${secrets}/backup.key .`,
  );

  for (const file of [`${secrets}/node.pem`, `${data}/acme/certificate.pem`]) {
    assert.equal(daysFromNow(await beginOf(file)), -365, file);
  }
});

step('fault 4: today it starts with expired certificates, and she watches', async () => {
  await world('set_worlds_clock', '0');
  await world('set_servers_clock', '0');
  assert.match((await server.attempt('streamgate doctor')).stdout, /node\.pem expired on .*\n.*signs a new one/);

  await start();
  await assertSiteWorks();

  await server.cli('backup create');
  assert.equal(daysFromNow(Date.parse((await server.cli('backup list'))[0].began)), -365);
});

for (const [when, correct] of Object.entries({
  'while it is stopped': () =>
    stop()
      .then(() => world('set_servers_clock', '0'))
      .then(start),
  'while it runs': () => world('set_servers_clock', '0'),
})) {
  step(`fault 4: it starts with its clock 31 days ahead, which is corrected ${when}`, async () => {
    await stop();
    await world('set_servers_clock', '31');
    await start();
    await eventually(
      'it has renewed into the future',
      async () => daysFromNow(await beginOf(`${secrets}/node.pem`)) === 31,
    );

    await correct();
    await eventually(
      'it has a certificate of today',
      async () => daysFromNow(await beginOf(`${secrets}/node.pem`)) === 0,
    );
    await assertSiteWorks();
  });
}

step('the backups of the wrong clock do not pass for the newest', async () => {
  const { id } = await server.cli('backup create');
  assert.match((await server.attempt('streamgate backup verify')).stderr, /dated in the future/);
  await server.run(`streamgate backup verify ${id}`);
});

step('fault 4: its certificates are missing', async () => {
  await server.run(
    `systemctl stop streamgate; rm ${secrets}/node.pem ${secrets}/public.pem; systemctl start streamgate`,
  );
  await assertSiteWorks();
});

step('fault 8: a damaged index and public certificate are rebuilt', async () => {
  await stop();
  await server.run(
    `truncate -s 1000 "$(ls ${data}/index/*.sst | head -1)"; truncate -s 0 ${data}/acme/certificate.pem`,
  );

  await start();
  await assertSiteWorks();
});

/** Runs a section of the runbook between its first and last commands, with the backups of this site. */
async function followRunbook(section, backup) {
  const page = await readFile('docs/runbooks/damaged-files.md', 'utf8');
  const blocksAfter = (heading) =>
    [...page.slice(page.indexOf(heading)).matchAll(/```sh\n(.*?)```/gs)].map((m) => m[1]);
  const [prepare, finish] = blocksAfter('# ');
  const commands = blocksAfter(`## ${section}`)[0].replace(
    /'s3:\S+ --credentials-file s3.ini/,
    `/mnt/backups ${backup}`,
  );

  await server.run(`${prepare}${commands}${finish}rm -r "$ASIDE"`);
}

for (const [file, size, section] of [
  ['events/MANIFEST', 0, 'Events'],
  ['trust.json', 0, 'trust.json'],
  ['blobs/MANIFEST', 16, 'Restore a backup'],
]) {
  step(`fault 8: with ${size} bytes of ${file}, it changes nothing and names a runbook that works`, async () => {
    const checksums = () => server.run(`find ${data} -type f -exec sha256sum {} + | sort`);
    const { id } = await server.cli('backup create');
    await stop();
    await server.run(`truncate -s ${size} ${data}/${file}`);
    const before = await checksums();

    const namesIt = new RegExp(`${data}/${file}.*docs/runbooks/damaged-files.md#`, 's');
    await server.attempt('systemctl start streamgate');
    await eventually('the log names it', async () => namesIt.test(await server.run('journalctl -u streamgate -n 10')));
    const doctor = await server.attempt('streamgate doctor');
    assert.equal(doctor.code, 1);
    assert.match(doctor.stdout, namesIt);
    assert.equal(await checksums(), before);

    await followRunbook(section, id);
    await assertSiteWorks();
  });
}

step('content that the runbook gives up fails a check, until a backup brings it back', async () => {
  const { id } = await server.cli('backup create');
  await stop();
  await server.run(
    `cd ${data}/blobs; for log in *.vlog; do truncate -s 20 $log; truncate -s 512M $log; done; truncate -s 20 000099.vlog`,
  );
  await server.run(`chown -R streamgate: ${data}; systemctl start streamgate`);
  await awaitSite();

  assert.equal((await server.attempt(`streamgate video export ${video} -o test.car --retry-for 1s`)).code, 1);
  assert.match((await awaitCheck(server, 'videos', 'failing')).detail, /corrupt blocks of "film"/);

  await followRunbook('Restore a backup', id);
  await assertSiteWorks();
});

step('fault 13: with 207 MiB free, it makes a backup to another disk', async () => {
  await server.run(
    `fallocate -l $(($(df -B1 --output=avail ${data} | tail -1) - 207 * 1024 * 1024)) /var/lib/streamgate/filler`,
  );
  await awaitCheck(server, 'nodes', 'failing');

  const { id, videos } = await server.cli('backup create');
  assert.equal(videos, 1);
  await server.run(`streamgate backup verify --read-all ${id}; rm /var/lib/streamgate/filler`);
  await assertSiteWorks();
});

step('the backup that is a year old restores and serves', async () => {
  await server.run(`
    systemctl stop streamgate
    rm -r /var/lib/streamgate/* /etc/streamgate/streamgate.yaml
    streamgate backup restore --from "$PWD/first-day" --key-file backup.key`);
  assert.equal(daysFromNow(await beginOf(`${secrets}/node.pem`)), -365);

  await start();
  await assertSiteWorks();

  await server.cli(`passes link ${pass} order-1 --mail ida@yard.example`);
  await mailTo('ida@yard.example');
});
