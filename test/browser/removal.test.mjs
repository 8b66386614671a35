// What the studio says when access ends, or has not: a removed owner, a stolen key, a waiting gate and a failed sign-out.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { authenticator, deviceBound } from './authenticator.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { Shop } from './shop.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const shop = new Shop(demo);
const browsers = [await openBrowser(demo), await openBrowser(demo), await openBrowser(demo)];
const [studio, tess, uma] = browsers.map((b) => new StudioPage(b.page, demo));
const { page } = studio;
const entry = (name) => page.locator('.entry', { has: studio.heading(name) }).first();
const withKey = (secret) => new Shop({ ...demo, admin_token: secret });

after(() => Promise.all(browsers.map((b) => b.close())));
await studio.signIn();

async function join(owner, name) {
  await authenticator(owner.page, [], deviceBound);
  await owner.page.goto(command(demo, ['member', 'invite', name, '--role', 'owner']).trim());
  await owner.press('Create a passkey');
  await owner.page.getByRole('navigation', { name: 'Studio' }).waitFor();
}

async function choose(within, name) {
  await within.getByRole('button', { name, exact: true }).click();
  await page.getByRole('alertdialog').getByRole('button', { name }).click();
}

test('a removal names the key that it suspends, and an owner adopts it', async () => {
  await join(uma, 'Uma'); // the last owner cannot be removed
  await join(tess, 'Tess');
  const key = await tess.api('POST', '/v1/keys', { name: 'Newsletter', scopes: ['videos:read'] });

  await studio.goTo('People');
  await entry('Tess').getByRole('button', { name: 'Remove' }).click();
  await page.getByText(/Suspended until an owner adopts them: .*Newsletter/).waitFor();
  await studio.review('removal-question', entry('Tess'));
  await page.getByRole('alertdialog').getByRole('button', { name: 'Remove' }).click();
  await entry('Newsletter').getByText('Suspended until an owner adopts it.').waitFor();
  await assert.rejects(withKey(key.secret).api('GET', '/v1/videos'), /suspended/);
  await studio.review('removal-suspended', entry('Newsletter'));

  await choose(entry('Newsletter'), 'Adopt');
  const notice = page.getByRole('status').filter({ hasText: 'The new secret' });
  const secret = await notice.locator('code').innerText();
  await studio.review('removal-adopted', notice);
  assert.ok((await withKey(secret).api('GET', '/v1/videos')).videos.length > 0);
});

test('the links of a stolen key are revoked, and sent again', async () => {
  const pass = await shop.createPass('Knots');
  const key = await shop.api('POST', '/v1/keys', { name: 'Web shop', scopes: ['orders:write'] });
  await withKey(key.secret).link(pass, 'order-1');

  await page.reload();
  await choose(entry('Web shop'), 'Revoke');
  await choose(page.getByRole('status').filter({ hasText: 'Created by Web shop' }), 'Revoke all');
  const ended = page.getByText('Claim links that have ended: 1');
  await studio.review('removal-links', ended);
  await studio.press('Send new links');
  await page.getByText('New links: 1').waitFor();
});

test('a wider gate waits for the new file', async () => {
  const id = demo.video;
  await shop.api('PATCH', `/v1/videos/${id}`, { series: '' });
  await shop.api('POST', `/v1/videos/${id}:replace`);
  await shop.api('PUT', `/v1/videos/${id}/gate`, { public: true });

  await page.goto(`${demo.origin}/#/video/${id}`);
  const notice = page.getByText('Your last change waits for the new file');
  await studio.review('next-gate', notice);
});

test('a sign-out that fails says so', async () => {
  await page.route('**/v1/logout', (route) => route.abort());
  await page.locator('.account summary').click();
  await studio.press('Sign out');
  await page.getByText('Signing out failed, so you are still signed in.').waitFor();
  await studio.review('sign-out-failed', page.locator('.account'));
  assert.deepEqual(studio.faults, []);
});
