// One untidy input of each kind gives the same result on the command line, through the API and in the studio.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const film = await makeFilm('Splices', 10);
const video = command(demo, ['video', 'upload', film, '--wait']).trim();
const at = `/v1/videos/${video}`;
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
await studio.signIn();
await page.goto(`${demo.origin}/#/video/${video}`);
after(async () => {
  await browser.close();
  command(demo, ['video', 'delete', video]);
  await rm(dirname(film), { recursive: true });
});

const cli = (args, input) => JSON.parse(command(demo, [...args, '--json'], input));
const choose = (button, name, buffer) => studio.upload({ name, mimeType: 'application/octet-stream', buffer }, button);

/** Sends a file to the API, and returns the bytes of the answer. */
async function send(method, path, file) {
  const answer = await page.evaluate(async (r) => {
    const body = r.bytes && new Blob([new Uint8Array(r.bytes)], { type: 'application/octet-stream' });
    const resp = await fetch(r.path, { method: r.method, body, cache: 'no-store' });
    if (!resp.ok) throw new Error(await resp.text());
    return [...new Uint8Array(await resp.arrayBuffer())];
  }, { method, path, bytes: file && [...file] });
  return Buffer.from(answer);
}

async function assertNotesShown(notes, lines) {
  assert.deepEqual(notes.map((n) => n.line), lines);
  for (const n of notes) await page.locator('.read-notes li', { hasText: `Line ${n.line}: ${n.reason}` }).waitFor();
}

test('captions, and a file past the limit leaves them as they are', async () => {
  const file = Buffer.from('1\r\n-00:00:00,400 --> 00:00:02,000\r\nGröße<br>&quot;Set<T>&quot;\r\n', 'latin1');
  const read = JSON.parse(await send('POST', `${at}/captions:read?language=de`, file));
  assert.deepEqual(cli(['captions', 'check', video, '-', '--language', 'de'], file), read);
  assert.equal(read.preview[0].text, 'Größe\n"Set<T>"');
  await choose('Add captions', 'splices.de.srt', file);
  await assertNotesShown(read.notes, [2, 3]);
  await studio.press('Save captions');
  const section = page.locator('section', { has: page.getByRole('heading', { name: 'Captions', exact: true }) });
  const track = await section.getByRole('link', { name: 'Download' }).getAttribute('href');
  await choose('Replace', 'large.srt', Buffer.alloc((4 << 20) + 1, file));
  await page.getByRole('alert').getByText('larger than').waitFor();
  await studio.press('Cancel');
  assert.equal(String(await send('GET', track)), `WEBVTT\n\n00:00:00.000 --> 00:00:02.000\n${read.preview[0].webvtt}\n`);
});

test('chapters', async () => {
  const file = Buffer.from('\ufeffChapters:\r\n1. 0.00 Eye\r\n2. 0.08 水\r\n', 'utf16le');
  const read = JSON.parse(await send('POST', `${at}/chapters:read`, file));
  assert.deepEqual(cli(['video', 'chapters', video, '-', '--dry-run'], file), read);
  await studio.press('Paste or import a list');
  await choose('Choose a chapter file', 'chapters.txt', file);
  await assertNotesShown(read.notes, [1, 3]);
  await Promise.all([page.waitForResponse((r) => r.request().method() === 'PATCH'), studio.press('Save chapters')]);
  for (const { chapters } of [read, await studio.api('GET', at)]) {
    assert.deepEqual(chapters.map((c) => `${c.start} ${c.title}`), ['0 Eye', '8 水']);
  }
});

test('a transparent poster', async () => {
  const logo = 'color=black:s=40x40,format=rgba,pad=160:90:60:25:black@0';
  const file = execFileSync('ffmpeg', `-v error -f lavfi -i ${logo} -frames:v 1 -c:v png -f image2pipe -`.split(' '));
  const ways = [
    () => choose('Upload a picture', 'logo.png', file).then(() => page.getByText('Your choice').waitFor()),
    () => send('PUT', `${at}/poster`, file),
    () => command(demo, ['video', 'poster', video, '-'], file),
  ];
  const posters = new Set();
  for (const set of ways) {
    await set();
    posters.add((await studio.api('GET', at)).poster.cid);
    await send('DELETE', `${at}/poster`);
  }
  assert.equal(posters.size, 1);
});

test('a link to one item', async () => {
  const link = `https://opensea.io/assets/${demo.contract.toLowerCase()}/1?tab=offers`;
  const answers = [cli(['contract', 'lookup', link]), await studio.api('GET', `/v1/contracts:lookup?q=${encodeURIComponent(link)}`)];
  for (const { found } of answers) assert.deepEqual(found.map((f) => [f.name, f.token_id]), [['Wanderer Pass', '1']]);
  await page.getByRole('link', { name: 'Say who may watch' }).click();
  await page.getByLabel('Your pass').fill(link);
  await studio.press('Look it up');
  for (const choice of ['All holders of Wanderer Pass', 'Only the holder of no. 1']) await page.getByLabel(choice).waitFor();
});

test('a list of wallets', async () => {
  const [alice, bob] = demo.wallets.map((w) => w.address);
  const file = Buffer.from(`Crew;\r\nName;Börse\r\n0xAl#12;eth:${alice}\r\nCy;cy.eth\r\n"B;\nob";${bob}\r\n`, 'latin1');
  const read = JSON.parse(await send('POST', '/v1/wallets:read', file));
  assert.deepEqual(read.wallets.map((w) => w.address), [alice, bob]);
  assert.deepEqual(cli(['passes', 'give', demo.contract, '-', '--dry-run', '--skip-invalid'], file), read);
  await page.getByText('Only wallets on my list').click();
  await choose('Import a CSV file', 'crew.csv', file);
  await assertNotesShown(read.notes, [1, 2, 3, 4]);
  await studio.press('Save');
  await page.getByText('2 wallets on your list').waitFor();
  assert.equal(String((await studio.api('GET', `${at}/gate`)).allow).toLowerCase(), String([alice, bob]).toLowerCase());
  assert.deepEqual(studio.faults, []);
});
