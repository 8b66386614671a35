// A creator generates captions with a stand-in transcription server, corrects them, and turns them on for all new videos.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const segments = [
  { start: 0, end: 3, text: 'Hello, I am Jon.' },
  { start: 3, end: 5.5, text: 'Jon ties a bowline.' },
];
const transcript = { status: 200, body: { text: 'x', segments } };
let answer = transcript;

const server = createServer(async (request, response) => {
  await once(request.resume(), 'end');
  response.writeHead(answer.status, { 'Content-Type': 'application/json' });
  response.end(JSON.stringify(answer.body));
});

const demo = runningDemo();
await once(server.listen(demo.sparePort, '127.0.0.1'), 'listening');
const [film, nextFilm] = await Promise.all([makeFilm('Knots', 6), makeFilm('Splices', 6)]);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const section = page.locator('section', { has: page.getByRole('heading', { name: 'Captions', exact: true }) });
const editor = page.getByRole('region', { name: 'Edit captions' });
const mark = section.getByText('Automatic', { exact: true });
let video;

after(async () => {
  await browser.close();
  server.close();
  await Promise.all([film, nextFilm].map((f) => rm(dirname(f), { recursive: true })));
});

const press = (name) => section.getByRole('button', { name, exact: true }).click();
const field = (name, number) => editor.getByLabel(`${name} of caption ${number}`, { exact: true });
const tracks = async () => (await studio.api('GET', `/v1/videos/${video}/captions`)).captions;
const trackPath = async () => `/v1/videos/${video}/captions/${(await tracks())[0].id}`;
const storedFile = async () => page.evaluate(async (path) => (await fetch(path)).text(), await trackPath());

async function storeFile(body) {
  const put = async ([path, body]) => (await fetch(`${path}?shift=0`, { method: 'PUT', body })).status;
  assert.equal(await page.evaluate(put, [await trackPath(), body]), 200);
}

async function upload(file) {
  await studio.upload(file);
  await page.waitForURL(/#\/new\/./);
  video = page.url().split('/').pop();
  await page.goto(`${demo.origin}/#/video/${video}`);
}

async function save() {
  await press('Save captions');
  await section.getByText('Your corrections are saved.').waitFor();
}

test('a refusal shows the server’s reason, and trying again adds the track', async () => {
  await studio.signIn();
  await upload(film);
  await section.getByText('The sound is transcribed on this server.').waitFor();
  assert.equal(await section.getByLabel('Spoken language').inputValue(), '');

  answer = { status: 503, body: { error: 'model is loading' } };
  await section.getByLabel('Spoken language').selectOption('en');
  await press('Generate captions');
  await section.getByText(/answered 503: model is loading.*The next attempt is at/).waitFor();
  await page.reload();
  await section.getByText('The captions in English are delayed').waitFor();
  await press('Cancel');
  await section.getByText('are delayed').waitFor({ state: 'detached' });

  answer = { status: 401, body: { error: { message: 'Incorrect API key' } } };
  await section.getByLabel('Spoken language').selectOption('en');
  await press('Generate captions');
  await section.getByText('answered 401: Incorrect API key').waitFor();
  await studio.review('captions-failed', section);

  answer = transcript;
  await press('Try again');
  await mark.waitFor();
  await section.getByText('The captions are ready').waitFor();
  await studio.review('captions-generated', section);
});

test('saving without a change sends nothing', async () => {
  await press('Edit');
  await field('Text', 1).fill('other');
  await field('Text', 1).fill(segments[0].text);
  await press('Save captions');
  await editor.waitFor({ state: 'detached' });

  assert.equal((await tracks())[0].automatic, true);
});

test('a correction survives a failed save, and makes the track the creator’s own', async () => {
  await press('Edit');
  await editor.getByText('this track is your own').waitFor();
  await editor.getByLabel('Find').fill('Jon');
  await editor.getByLabel('Replace with').fill('Joan');
  await press('Replace all');
  await editor.getByText('2 matches replaced').waitFor();
  await studio.review('captions-editor', editor);
  await field('Text', 2).fill('10:00:00 - 11:00:00\n\n<i> & --> {\\an8}');
  await studio.declineToLeave();

  await field('Start', 2).fill('3.25');
  await field('End', 2).fill('1');
  await press('Save captions');
  await editor.locator('[aria-invalid=true]:focus').waitFor();
  await field('End', 2).fill('5');

  await page.route('**/captions/*?shift=0', (route) => route.abort(), { times: 1 });
  await press('Save captions');
  await editor.getByRole('alert').getByText('does not answer').waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /Joan/);

  await save();
  await mark.waitFor({ state: 'detached' });
  const file = await storedFile();
  assert.match(file, /\nHello, I am Joan\.\n/);
  assert.ok(
    file.endsWith('\n00:00:03.250 --> 00:00:05.000\n10:00:00 - 11:00:00\n&lt;i&gt; &amp; --&gt; {\\an8}\n'),
    file,
  );
});

test('a track that was changed meanwhile is overwritten only on request', async () => {
  await press('Edit');
  await field('Text', 1).fill('Mine');
  await storeFile('WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nTheirs\n');
  await press('Save captions');
  await editor.getByRole('alert').getByText('Theirs').waitFor();
  assert.match(await storedFile(), /Theirs/);

  await press('Overwrite');
  await editor.waitFor({ state: 'detached' });
  assert.match(await storedFile(), /Mine/);
});

test('times from before a trim cannot overwrite the trimmed track', async () => {
  await press('Edit');
  await field('Text', 1).fill('Before the trim');
  command(demo, ['video', 'trim', video, '--from', '0.5', '--wait']);
  const trimmed = await storedFile();

  await press('Save captions');
  await editor.getByText('the video was trimmed or replaced').waitFor();
  assert.equal(await editor.getByRole('button', { name: 'Overwrite' }).count(), 0);
  assert.equal(await storedFile(), trimmed);

  await press('Cancel');
  await press('Discard');
});

test('of 5,000 captions, those that are not touched stay exactly as they are', async () => {
  const stamp = (seconds) => new Date(1000 * seconds).toISOString().slice(11, 23);
  const cue = (i) =>
    `\n${stamp(i)} --> ${stamp(i + 1)} line:0\n<i>No. ${i + 1}</i> &amp; &lt;\n<ruby>字<rt>じ</rt></ruby>\n`;
  const cues = Array.from({ length: 5000 }, (_, i) => cue(i));
  await storeFile(`WEBVTT\n${cues.join('')}`);

  await press('Edit');
  await editor.getByText('5,000 captions').waitFor();
  assert.equal(await editor.locator('textarea').count(), 50);
  await studio.review('captions-long', editor);
  await press('Delete caption 2');
  await press('Undo');
  await press('Delete caption 1');
  await editor.getByLabel('Go to time').selectOption({ label: '01:22:31' });
  await field('Text', '5,000').press('Control+Home');
  await field('Text', '5,000').pressSequentially('Last: ');
  await save();

  assert.equal(await storedFile(), `WEBVTT\n${cues.slice(1).join('').replace('No. 5000', 'Last: No. 5000')}`);
});

test('all new videos get captions while the option is on, and the upload says who hears them', async () => {
  const option = section.getByRole('checkbox', { name: 'in English for all new videos' });
  await option.click();
  await option.and(page.locator(':checked:enabled')).waitFor();
  await studio.goTo('Videos');
  await page.getByText('The sound of new videos is transcribed on this server').waitFor();

  await upload(nextFilm);
  await mark.waitFor();
  assert.ok(await option.isChecked());

  const json = { available: true, host: 'speech.example', new_videos_language: 'en' };
  await page.route('**/v1/transcription', (route) => route.fulfill({ json }));
  await page.reload();
  await section.getByText('The sound is sent to speech.example').waitFor();
  await studio.goTo('Videos');
  await page.getByText('The sound of new videos is sent to speech.example').waitFor();
  await studio.review('captions-upload', page.locator('.drop'));
  await page.unroute('**/v1/transcription');

  await page.goBack();
  await Promise.all([page.waitForResponse((r) => r.request().method() === 'PUT'), option.click()]);
  assert.equal((await studio.api('GET', '/v1/transcription')).new_videos_language, undefined);
  assert.deepEqual(studio.faults, []);
});
