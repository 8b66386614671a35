// docs/one-server.md, word for word: from a fresh server to a stranger who watches.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { camera } from '../../browser/encoder.mjs';
import { snapshot } from '../../browser/screenshots.mjs';
import { eventually } from '../../browser/shop.mjs';
import { story } from '../../browser/story.mjs';
import { WatchPage } from '../../browser/watchpage.mjs';
import { assertPublicAddresses, assertPublicPlaylists, recordAddresses } from './addresses.mjs';
import { acceptInvitation, commands, domain, execute, film, newPage, openInvitation, output } from './fixture.mjs';
import { server, setupCommand, site, siteURL, studioURL, withPebble, world } from './fixture.mjs';
import { chain, fund, rpc, startProviders } from './providers.mjs';

const step = story();
let studio;
let stranger;
let link;

step('two commands lead to a signed-in owner', async (t) => {
  assert.equal(commands.length, 2);
  const printed = await server.run(`exec 2>&1; ${commands.join('\n')}`, withPebble);
  t.diagnostic(printed.slice(printed.indexOf('Setting up streamgate')));

  const [invitation] = /https:\/\/studio\.films\.example\.org\/\S{20,}/.exec(printed);
  studio = await openInvitation(invitation);
  await snapshot(studio.page, 'setup-invitation.png');
  await acceptInvitation(studio);
  await studio.page.getByRole('button', { name: 'Choose a file' }).waitFor();
  await snapshot(studio.page, 'setup-studio.png');

  const { members } = await studio.api('GET', '/v1/members');
  assert.match(JSON.stringify(members), /"owner"/);
});

step('the service runs as its own user', async () => {
  const pid = await server.run('systemctl show --property=MainPID --value streamgate');
  assert.equal(await server.run(`stat --format=%U /proc/${pid}`), 'streamgate');
});

step('port 80 redirects for both names', async () => {
  for (const url of [`${siteURL}/watch/a?t=1`, `${studioURL}/claim`]) {
    const { headers } = await fetch(url.replace('https:', 'http:'), { redirect: 'manual' });
    assert.equal(headers.get('location'), url);
  }
});

step('the empty site has a home page', async () => {
  stranger = new WatchPage(await newPage());
  const response = await stranger.page.goto(siteURL, { waitUntil: 'networkidle' });
  assert.equal(response.status(), 200);
  assert.match(response.headers()['alt-svc'], /h3=":443"/);
  await snapshot(stranger.page, 'setup-home.png');
});

step('the owner publishes a video, and gets links without a port', async () => {
  const { page } = studio;
  await studio.upload(film);
  await page.getByText('Everybody with the link').click();
  await studio.press('Publish');
  await page.getByRole('link', { name: 'See it as a stranger does' }).waitFor();
  link = await page.locator('.copy code').innerText();
  assert.ok(link.startsWith(`${siteURL}/watch/`), link);

  await page.getByRole('link', { name: 'Embed on your site' }).click();
  await page.locator('.copy code', { hasText: `${siteURL}/embed` }).waitFor();
  assertPublicAddresses(await page.content(), 'the page of the video');

  await studio.press('Play the preview');
  await page.frameLocator('.try iframe').locator('#frame[data-state="active"]').waitFor();
  assert.deepEqual(studio.faults, []);
});

step('a stranger watches over HTTP/3, and sees no port', async () => {
  const assertNoPorts = recordAddresses(stranger.page);
  await stranger.open(link);
  await stranger.awaitMediaTime(3);
  await snapshot(stranger.page, 'setup-playing.png');

  const protocols = (await stranger.media()).filter((m) => m.status === 200).map((m) => m.protocol);
  assert.deepEqual(new Set(protocols), new Set(['h3']));
  await assertNoPorts();

  const session = await fetch(`${link.replace('/watch/', '/v1/videos/')}/sessions`, { method: 'POST' });
  await assertPublicPlaylists((await session.json()).hls);

  for (const url of [link.replace('/watch/', '/embed/'), siteURL]) {
    await stranger.page.goto(url, { waitUntil: 'networkidle' });
    await assertNoPorts();
  }
  assert.deepEqual(stranger.faults, []);
});

step('in the owner’s browser, the site’s name gets no route and no cookie of the studio', async () => {
  const tab = await studio.page.context().newPage();
  for (const path of ['/v1/whoami', '/v1/members', '/v1/keys']) {
    const atStudio = await tab.goto(studioURL + path);
    assert.equal(atStudio.status(), 200, path);
    assert.match(await atStudio.request().headerValue('cookie'), /studio=/);

    const atSite = await tab.goto(siteURL + path);
    assert.equal(atSite.status(), 404, path);
    assert.doesNotMatch((await atSite.request().headerValue('cookie')) ?? '', /studio=/);
  }
});

// A browser decides for itself whether it reuses a connection, so this step makes sure of it.
step('on a connection to the studio, the site’s name gets no route of the studio', async (t) => {
  const cookies = await studio.page.context().cookies(studioURL);
  const cookie = cookies.map((c) => `${c.name}=${c.value}`).join('; ');
  const connection = connect(studioURL);
  t.after(() => connection.destroy());

  const statusAt = async (host) => {
    const [headers] = await once(connection.request({ ':authority': host, ':path': '/v1/whoami', cookie }), 'response');
    return headers[':status'];
  };
  assert.equal(await statusAt(`studio.${domain}`), 200);
  assert.equal(await statusAt(domain), 404);
});

step('an encoder that verifies the certificate sends a show', async () => {
  const show = await server.cli('live create Premiere');
  const url = `${show.servers[0]}/${show.stream_key}`;
  assert.match(url, new RegExp(`^rtmps://(studio\\.)?${domain}:1936/`));

  const verified = ['-tls_verify', '1', '-ca_file', site.ca];
  output(await execute('ffmpeg', '-re', ...camera('320x180'), '-t', '6', ...verified, '-f', 'flv', url));
  await eventually('the show is recorded', async () => (await server.cli(`live show ${show.id}`)).duration_seconds > 0);
});

step('doctor finds no fault', async (t) => {
  t.diagnostic(await server.run(await world('block', 'If something is wrong', '1')));
});

step('with the settings for selling, the owner creates a pass', async () => {
  await startProviders();
  const settings = await world('block', '5. Sell', '1', '-e', `s/8453/${chain}/; s#https://base[^"]*#${rpc}#`);
  await server.run('echo "$settings" >>/etc/streamgate/streamgate.yaml', { settings });
  const [, account] = /balance .*\n *→.*?(0x[\da-f]{40})/i.exec((await server.attempt('streamgate doctor')).stdout);
  await fund(account);
  await server.run('systemctl restart streamgate');
  assert.ok((await server.run(setupCommand)).includes(account));

  const { contract } = await studio.api('POST', '/v1/passes', { name: 'Film Club' });
  const isDeployed = async () => (await studio.api('GET', `/v1/passes/${contract}`)).collection.state === 'done';
  await eventually('the pass is deployed', isDeployed);
});

step('the page has no other commands', () => world('all_blocks_used'));
