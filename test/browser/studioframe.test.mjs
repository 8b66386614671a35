// What all pages of the studio share: signing in, the account menu, unsaved work, and actions on several videos.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { assertNoAxeFindings } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const open = [];
after(() => Promise.all(open.map((b) => b.close())));

async function newStudio() {
  const browser = await openBrowser(demo);
  open.push(browser);
  return new StudioPage(browser.page, demo);
}

const studio = await newStudio();
const { page } = studio;
await studio.signIn();

test('an invitation can be copied without a wallet and survives a reload, and the console stays quiet', async () => {
  const invitation = await studio.api('POST', '/v1/invitations', { name: 'New editor', role: 'editor' });
  const guest = await newStudio();
  const logged = [];
  guest.page.on('console', (m) => logged.push(m.text()));
  await guest.page.goto(invitation.url);
  await guest.heading('You are invited to this studio').waitFor();
  await guest.page.reload();
  await guest.page.getByRole('button', { name: 'Copy the invitation' }).waitFor();
  assert.equal(await guest.page.locator('.copy code').innerText(), invitation.url);
  assert.equal(new URL(guest.page.url()).hash, '');
  await snapshot(guest.page, 'studio-invited.png');
  await assertNoAxeFindings(guest.page, 'invitation');
  assert.deepEqual(logged, []);
  await studio.goTo('People');
  const entry = page.locator('.entry', { hasText: 'New editor' });
  await entry.getByRole('button', { name: 'Revoke' }).click();
  await entry.getByRole('alertdialog').getByRole('button', { name: 'Revoke' }).click();
  await entry.waitFor({ state: 'detached' });
  const roles = await page.getByLabel('Role', { exact: true }).locator('option').allInnerTexts();
  assert.deepEqual(roles.map((r) => r.split(':')[0]), ['Owner', 'Editor', 'Analyst', 'Operator']);
  for (const name of ['API keys', 'Webhooks']) await studio.heading(name).waitFor();
});

test('a webhook that is switched off can be switched on again', async () => {
  const { id } = await studio.api('POST', '/v1/webhooks', { url: 'http://127.0.0.1:9/hooks', types: ['order.paid'] });
  await studio.api('PATCH', `/v1/webhooks/${id}`, { enabled: false });

  await studio.goTo('Regions');
  await studio.goTo('People');
  await studio.press('Switch on again');
  await page.getByText('Switched off.').waitFor({ state: 'detached' });

  assert.equal((await studio.api('GET', `/v1/webhooks/${id}`)).enabled, true);
  await studio.api('DELETE', `/v1/webhooks/${id}`);
});

test('the account menu closes, and Regions says that the demo cannot add any', async () => {
  const signOut = page.getByRole('button', { name: 'Sign out' });
  for (const close of [() => page.keyboard.press('Escape'), () => studio.goTo('Regions')]) {
    await page.locator('.account summary').click();
    await signOut.waitFor();
    await close();
    await signOut.waitFor({ state: 'hidden' });
  }
  await page.getByText('This studio cannot add regions').waitFor();
});

test('leaving a page saves a title, and asks about one that cannot be saved', async () => {
  const video = await studio.api('POST', '/v1/videos', { title: 'Untitled' });
  await page.goto(`${demo.origin}/#/video/${video.id}`);
  const title = page.getByLabel('Title', { exact: true });
  await title.fill('x'.repeat(201));
  await page.getByText('Unsaved changes').waitFor();
  for (const leave of [() => studio.goTo('People'), () => page.evaluate(() => history.back())]) {
    await Promise.all([page.waitForEvent('dialog').then((d) => d.dismiss()), leave()]);
    await page.waitForFunction((id) => location.hash.endsWith(id), video.id);
    assert.equal((await title.inputValue()).length, 201);
  }
  await title.fill('Caulking the seams');
  await Promise.all([page.waitForResponse((r) => r.request().method() === 'PATCH'), page.evaluate(() => location.assign('#/people'))]);
  assert.equal((await studio.api('GET', `/v1/videos/${video.id}`)).title, 'Caulking the seams');
  await studio.api('DELETE', `/v1/videos/${video.id}`);
});

test('a selected video without a rule is not published, and deleting it asks first', async () => {
  const video = await studio.api('POST', '/v1/videos', { title: 'No rule yet' });
  await studio.goTo('Videos');
  await page.getByLabel('Select No rule yet').check();
  const bar = page.getByRole('region', { name: 'Selected videos' });
  await bar.getByRole('button', { name: 'Publish', exact: true }).click();
  await bar.getByText('1 video has no rule yet and stays unpublished').waitFor();
  assert.equal((await studio.api('GET', `/v1/videos/${video.id}`)).publish, false);
  await bar.getByRole('button', { name: 'Delete' }).click();
  await bar.getByRole('alertdialog', { name: 'Move 1 video to the trash?' }).getByRole('button', { name: 'Delete' }).click();
  await page.getByLabel('Select No rule yet').waitFor({ state: 'detached' });

  const inTrash = page.getByRole('region', { name: 'No rule yet' });
  await page.getByRole('main').getByRole('link', { name: 'Trash' }).click();
  await inTrash.getByRole('button', { name: 'Restore' }).click();
  await page.waitForURL(`**/#/video/${video.id}`);
  await studio.press('Delete this video');
  await studio.press('Delete');
  await page.getByRole('main').getByRole('link', { name: 'Trash' }).click();
  await inTrash.waitFor();
  await snapshot(page, 'studio-trash.png');
  await assertNoAxeFindings(page, 'trash');
  await studio.press('Empty trash');
  await studio.press('Delete');
  await page.getByText('The trash is empty').waitFor();
  assert.deepEqual((await studio.api('GET', '/v1/trash')).videos, []);
  await studio.goTo('Videos');
  assert.deepEqual(studio.faults, []);
});

test('each file that cannot be uploaded is named, with the reason', async () => {
  const file = (name, text) => ({ name, mimeType: 'video/mp4', buffer: Buffer.from(text) });
  await studio.upload([file('Shopping list.mp4', 'tar and cotton\n'.repeat(99)), file('Nothing.mp4', '')]);
  await page.locator('.notice', { hasText: '“Nothing.mp4” was not uploaded' }).getByText('It is empty').waitFor();
  const row = page.locator('.row', { hasText: 'Shopping list' });
  await row.getByText('text file').waitFor();
  await row.locator('.ring.cut').waitFor();
  await row.getByRole('button', { name: 'Choose a file' }).waitFor();
  await studio.review('refused');
  await studio.api('DELETE', `/v1/videos/${(await row.getByRole('link').getAttribute('href')).split('/').pop()}`);
});
