// A site with geo-DNS and a second edge, whose machines get new addresses.
import assert from 'node:assert/strict';
import { eventually } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { domain, emptySite, execute, machine, output, server, world } from './fixture.mjs';
import { admitMember, checksOf, memberWatches } from './member.mjs';
import { startProviders } from './providers.mjs';

const zone = `geo.${domain}`;
const edge = machine(2);
const guide = (...args) => world('following', 'docs/deploy.md', ...args);
const block = (...args) => guide('block', ...args);
const ip = { origin: await guide('address', '1'), edge: await guide('address', '2') };

await emptySite(await startProviders());
const step = story();
let records;
let video;

const lookUp = async (name, at) => output(await execute('dig', '+short', `@${at}`, name));
const awaitEdge = () =>
  eventually('the origin lists the edge as ready', async () => (await edgeInList())?.status?.ready);
const memberWatchesAtEdge = () => memberWatches(video, `https://edge-1.${zone}`);

/** Returns nothing while the origin is starting. */
async function edgeInList() {
  const { code, stdout } = await server.attempt('streamgate cluster members --json');
  return code === 0 ? JSON.parse(stdout).nodes.find((n) => n.name === 'edge-1') : undefined;
}

async function awaitAddressOfEdge() {
  await eventually('the origin names its address', async () => (await lookUp(`edge-1.${zone}`, ip.origin)) === ip.edge);
  await awaitEdge();
}

/** Changes what the domain's owner must change: the records outside the cluster's zone. */
async function changeRecords(name, address) {
  records = records.replace(new RegExp(`${ip[name]}$`, 'gm'), address);
  ip[name] = address;
  await world('set_records', records);
}

step('the site gains an edge that is also a DNS server', async () => {
  ({ video } = await admitMember());
  await guide('prepare_machines');
  const [ds] = /geo\.\S+ .*\bDS +\d.*/.exec(await server.run(await block('2. Turn on geo-DNS', '1')));
  records = `${await world('records')}\n${(await block('3. Delegate the zone', '1')).replace(/.* DS .*/, ds)}`;
  await world('set_records', records);

  // Without a watcher of its own, the edge depends on being reached.
  const [code] = /sgjoin\S+/.exec(
    await server.run('streamgate cluster invite --name edge-1 --roles edge,dns --region us-east'),
  );
  await edge.run((await block('4. Add the second region', '2')).replace('sgjoin…', code));
  await awaitEdge();
  await memberWatchesAtEdge();
});

step('fault 12: a moved origin lists the edge as missing while a firewall is in the way', async () => {
  await world('reboot_server', '192.0.2.11');
  await changeRecords('origin', '192.0.2.11');

  await eventually('the edge is listed', async () => /^away/.test((await edgeInList())?.error));
  await eventually('a check names it', async () =>
    /edge-1 does not answer/.test((await checksOf(server)).nodes?.detail),
  );
});

step('fault 12: then it calls the edge, whose DNS learns the new address', async () => {
  for (const n of ['1', '2']) await world('open_all_ports', n);
  await awaitEdge();

  await eventually(
    'the edge names the new address',
    async () => (await lookUp(`origin-1.${zone}`, ip.edge)) === ip.origin,
  );
  await eventually('the edge remembers it', async () =>
    (await edge.run('cat /var/lib/streamgate/data/admission.json')).includes(ip.origin),
  );
  await edge.run('systemctl restart streamgate');
  await memberWatchesAtEdge();
  await edge.run('streamgate doctor');
});

step('fault 12: an edge follows its new address, and says so', async () => {
  await world('move_machine', '2', '198.51.100.22');
  await changeRecords('edge', '198.51.100.22');

  await awaitAddressOfEdge();
  await memberWatchesAtEdge();
  assert.match(await edge.run('streamgate doctor'), /moved from 198\.51\.100\.2 to 198\.51\.100\.22/);
});

step('fault 12: the edge also follows when it gets its former address back', async () => {
  await world('move_machine', '2', '198.51.100.2');
  await changeRecords('edge', '198.51.100.2');

  await awaitAddressOfEdge();
  await memberWatchesAtEdge();
});
