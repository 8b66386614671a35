// `streamgate setup` is killed at several points, and then run again.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { acceptInvitation, emptySite, installCommand, openInvitation, server } from './fixture.mjs';
import { setupCommand, withPebble } from './fixture.mjs';

const config = '/etc/streamgate/streamgate.yaml';
const moments = {
  'its first file': 'compgen -G "/var/lib/streamgate/*"',
  'the master key': 'test -e /var/lib/streamgate/secrets/master.key',
  'the configuration': `test -e ${config}`,
  'the start of the service': 'systemctl is-active streamgate',
};

for (const [moment, isReached] of Object.entries(moments)) {
  test(`killed after ${moment}`, async (t) => {
    await server.run(installCommand);
    t.after(() => server.run('apt purge --yes streamgate'));

    const script = `${setupCommand} & until ${isReached} >/dev/null; do kill -0 $!; done; kill -9 $!; wait $!`;
    const { code, stderr } = await server.attempt(script, withPebble);
    assert.equal(code, 128 + 9, stderr);
    // Nothing has used the secrets until there is a configuration.
    const isConfigured = (await server.attempt(`test -e ${config}`)).code === 0;
    const before = isConfigured && (await server.checksums());

    const { invitation } = await emptySite();
    await acceptInvitation(await openInvitation(invitation));
    await server.run('streamgate doctor; systemctl is-enabled streamgate');
    if (isConfigured) assert.equal(await server.checksums(), before);
  });
}
