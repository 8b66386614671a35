// Two tabs edit the same video, series and site. No edit is lost silently, also across a trim and an undo.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const film = await makeFilm('Oars', 20, '320x180');
const beside = (name) => join(dirname(film), name);
const upload = (title) => command(demo, ['video', 'upload', film, '--title', title, '--wait']).trim();
const video = upload('Oars');
const videoPath = `/v1/videos/${video}`;
const passGate = { erc721: { chain: demo.chain_id, contract: demo.contract }, seats_per_token: 1 };
command(demo, ['gate', 'set', video, '-'], JSON.stringify(passGate));
command(demo, ['video', 'chapters', video, '-'], '0:00 Wood\n0:06 Blade\n0:10 Grip\n');
await writeFile(beside('en.vtt'), 'WEBVTT\n\n00:06.000 --> 00:07.000\nOne\n\n00:08.000 --> 00:09.000\nTwo\n');
command(demo, ['captions', 'add', video, beside('en.vtt'), '--language', 'en']);

const browser = await openBrowser(demo);
const a = new StudioPage(browser.page, demo);
const b = new StudioPage(await browser.context.newPage(), demo);
await a.signIn();
const series = (await a.api('POST', '/v1/series', { title: 'Rowing' })).id;
const seriesPath = `/v1/series/${series}`;
after(async () => {
  await browser.close();
  await rm(dirname(film), { recursive: true });
  assert.deepEqual([...a.faults, ...b.faults], []);
});

const stored = (path = videoPath) => a.api('GET', path);
const field = (tab, label) => tab.page.getByLabel(label, { exact: true });
const see = (tab, text) => tab.page.getByText(text).first().waitFor();
const conflict = b.page.locator('.conflict');
const refusal = 'Nothing was changed, because this was edited elsewhere';

/** Loads a page anew in both tabs, and waits for an element of it. */
async function open(hash, ready) {
  for (const tab of [a, b]) {
    await tab.page.goto('about:blank');
    await tab.page.goto(`${demo.origin}/#/${hash}`);
    await ready(tab).first().waitFor();
  }
}

const button = (name) => (tab) => tab.page.getByRole('button', { name, exact: true });
const openVideo = (ready = button('Edit')) => open(`video/${video}`, ready);

/** Does something, and expects the origin to answer the resulting write with this status. */
async function writes(tab, status, does) {
  const isWrite = (resp) => resp.request().headers()['if-match'] !== undefined;
  const [resp] = await Promise.all([tab.page.waitForResponse(isWrite), does()]);
  assert.equal(resp.status(), status, resp.url());
}

async function type(input, text) {
  await input.fill(text);
  await input.blur();
}

/** Both tabs type into one field. The second keeps its text, shows that of the first, and overwrites it on request. */
async function bothType(locate, read, [first, second] = ['From A', 'From B']) {
  await writes(a, 200, () => type(locate(a), first));
  await writes(b, 412, () => type(locate(b), second));
  await conflict.getByText(first).waitFor();
  assert.equal(await locate(b).inputValue(), second);
  assert.equal(await read(), first);

  await writes(b, 200, () => b.press('Overwrite'));
  await conflict.waitFor({ state: 'detached' });
  assert.equal(await read(), second);
}

test('edits of different parts do not get in each other’s way', async () => {
  await openVideo();
  await writes(a, 200, () => type(field(a, 'Title'), 'Two oars'));
  await writes(b, 200, () => type(field(b, 'Description'), 'Of spruce'));
  await writes(a, 200, () => type(field(a, 'Title'), 'Three oars'));
  const { title, description } = await stored();
  assert.deepEqual([title, description], ['Three oars', 'Of spruce']);
});

for (const [label, read] of [
  ['Title', (v) => v.title],
  ['Description', (v) => v.description],
  ['Title of chapter 1', (v) => v.chapters[0].title],
]) {
  test(`a video: ${label}`, async () => {
    await openVideo();
    await bothType(
      (tab) => field(tab, label),
      async () => read(await stored()),
    );
  });
}

test('a conflict outlasts more typing, holds up leaving, and can be discarded', async () => {
  await openVideo();
  const description = field(b, 'Description');
  await writes(a, 200, () => type(field(a, 'Description'), 'Carved from one plank.\nOiled twice.'));
  await writes(b, 412, () => type(description, 'Glued'));
  await conflict.getByText('Oiled twice').waitFor();
  await type(description, 'Glued from strips');
  await b.declineToLeave();
  await b.review('conflict', field(b, 'Title'));

  await b.press('Discard my version');
  await conflict.waitFor({ state: 'detached' });
  assert.match(await description.inputValue(), /^Carved/);
  assert.match((await stored()).description, /^Carved/);
});

test('a video: captions', async () => {
  await openVideo();
  for (const [tab, number] of [
    [a, 1],
    [b, 2],
  ]) {
    await tab.press('Edit');
    await field(tab, `Text of caption ${number}`).fill(`Corrected ${number}`);
  }

  await writes(a, 200, () => a.press('Save captions'));
  await writes(b, 412, () => b.press('Save captions'));
  await conflict.getByText('Corrected 1').waitFor();
  assert.equal(await field(b, 'Text of caption 2').inputValue(), 'Corrected 2');
  await b.review('conflict-captions', conflict);
  await b.press('Discard my version');
});

test('a video: the thumbnail', async () => {
  await openVideo();
  const frame = (tab, n) => tab.page.getByRole('button', { name: 'Use the frame at' }).nth(n).click();
  await writes(a, 204, () => frame(a, 1));
  await writes(b, 412, () => frame(b, 2));
  await see(b, refusal);
  await see(b, 'Your choice');
  await writes(b, 204, () => frame(b, 2));
});

test('a video: the schedule', async () => {
  await openVideo();
  for (const [tab, year] of [
    [a, 2098],
    [b, 2099],
  ]) {
    await tab.page.getByLabel('At a time').check();
    await field(tab, 'Day and time').fill(`${year}-06-15T12:00`);
  }

  await writes(a, 200, () => a.press('Schedule'));
  await writes(b, 412, () => b.press('Schedule'));
  await see(b, refusal);
  assert.match((await stored()).publish_at, /^2098/);
  await a.api('POST', `${videoPath}:unpublish`, {});
});

test('a video: the series that it is in', async () => {
  const other = (await a.api('POST', '/v1/series', { title: 'Sculling' })).id;
  await openVideo((tab) => field(tab, 'Series'));
  await writes(a, 200, () => field(a, 'Series').selectOption(other));
  await writes(b, 412, () => field(b, 'Series').selectOption(series));
  await see(b, refusal);
  assert.equal((await stored()).series, other);
  await a.api('DELETE', `/v1/series/${other}`);
});

test('a video: the sites of both tabs are added', async () => {
  await open(`video/${video}/share`, (tab) => field(tab, 'Your site’s address'));
  for (const [tab, site] of [
    [a, 'https://a.example'],
    [b, 'https://b.example'],
  ]) {
    await field(tab, 'Your site’s address').fill(site);
    await writes(tab, 200, () => field(tab, 'Your site’s address').press('Enter'));
  }
  const { sites, all_videos } = await stored(`${videoPath}/sites`);
  const allowed = [...sites, ...all_videos].filter((site) => !site.includes('www'));
  assert.deepEqual(allowed, ['https://a.example', 'https://b.example']);
});

async function bothChangeTheRule(hash, read) {
  const seats = (tab) => tab.page.getByLabel('Viewers for each pass');
  await open(hash, seats);
  await seats(a).selectOption('5');
  await seats(b).selectOption('10');

  await writes(a, 200, () => a.press('Save'));
  await writes(b, 412, () => b.press('Save'));
  await conflict.getByText('at a time: 5').waitFor();
  assert.equal(await seats(b).inputValue(), '10');
  assert.equal((await read()).seats_per_token, 5);
  await b.review('conflict-gate');

  await writes(b, 200, () => b.press('Overwrite'));
  await button('Saved')(b).waitFor();
  assert.equal((await read()).seats_per_token, 10);
}

test('a video: the rule', () => bothChangeTheRule(`video/${video}/gate`, () => stored(`${videoPath}/gate`)));

test('chapters do not get their untrimmed times back', async () => {
  await openVideo();
  const title = field(a, 'Title of chapter 2');
  await writes(a, 200, () => title.pressSequentially('s')); // the field keeps the focus, and so the typed times
  command(demo, ['video', 'trim', video, '--from', '2', '--wait']);
  await writes(a, 412, () => title.pressSequentially('!'));
  await a.press('Discard my version');

  await writes(b, 412, () => type(field(b, 'Title of chapter 3'), 'Handle'));
  await conflict.getByText('the video was trimmed or replaced').waitFor();
  await conflict.getByText('0:08 Grip').waitFor();
  await b.review('conflict-chapters', b.heading('Chapters'));
  await b.press('Discard my version');
  assert.deepEqual(
    (await stored()).chapters.map((c) => c.start),
    [0, 4, 8],
  );
});

test('an undo in an older tab warns of the corrections that it would lose', async () => {
  await openVideo(button('Undo the last change'));
  await b.settled();
  await a.press('Edit');
  await field(a, 'Text of caption 1').fill('After the trim');
  await writes(a, 200, () => a.press('Save captions'));

  await b.press('Undo the last change');
  await writes(b, 412, () => b.press('Bring it back'));
  await see(b, refusal);
  await b.press('Undo the last change');
  await see(b, 'The captions have changed since then');
  assert.equal((await stored()).replaced.restored_file, undefined);
});

test('a trim from an older tab does not cut the file that an undo has brought back', async () => {
  await openVideo(button('Undo the last change'));
  await b.press('Choose the part to keep');
  await a.press('Undo the last change');
  await writes(a, 200, () => a.press('Bring it back'));

  await field(b, 'Start').fill('0:02');
  await b.press('Trim the video');
  await writes(b, 412, () => b.press('Trim'));
  await see(b, 'The video has another file now, which is 0:20 long');
  assert.equal(await field(b, 'Start').inputValue(), '0:02');
  assert.equal((await stored()).replacement, undefined);
  await b.review('conflict-trim', b.heading('Trim'));

  await b.press('Use these times');
  await b.press('Trim the video');
  await see(b, 'Keep 0:16 of 0:20?');
});

test('a video: the trailer', async () => {
  await openVideo();
  const make = async (tab, length, status) => {
    await field(tab, 'Length of the trailer').fill(length);
    await tab.press('Make a trailer from the beginning');
    await writes(tab, status, () => tab.press('Make the trailer'));
  };
  await make(a, '0:02', 201);
  await make(b, '0:03', 412);
  await see(b, refusal);
});

for (const [label, name] of [
  ['Course title', 'title'],
  ['Description', 'description'],
]) {
  test(`a series: ${label}`, async () => {
    await open(`course/${series}`, (tab) => field(tab, label));
    await bothType(
      (tab) => field(tab, label),
      async () => (await stored(seriesPath))[name],
    );
  });
}

test('a series: how viewers find it', async () => {
  await open(`course/${series}`, (tab) => field(tab, 'Course title'));
  for (const [tab, n, status] of [
    [a, 1, 200],
    [b, 2, 412],
  ]) {
    await tab.page.locator('summary', { hasText: 'How viewers find it' }).click();
    await writes(tab, status, () => tab.page.locator('[name=visibility]').nth(n).check());
  }
  await conflict.getByText('From its videos').waitFor();
  await b.press('Discard my version');
});

test('a series: the link to the shop', async () => {
  const link = (tab) => tab.page.locator('#shop-url:enabled');
  await open(`series/${series}`, link);
  // The page polls, so only an edit that has begun can be out of date. This one fails, and stays in its field.
  await writes(b, 400, () => type(link(b), 'ftp://b.example'));
  await bothType(link, async () => (await stored(`${seriesPath}/offer`)).url, [
    'https://a.example/',
    'https://b.example/',
  ]);
});

test('a series: the rule', async () => {
  await a.api('PATCH', seriesPath, { gate: passGate });
  await bothChangeTheRule(`series/${series}/gate`, async () => (await stored(seriesPath)).gate);
});

test('a series: the order', async () => {
  const lessons = [];
  for (const title of ['First', 'Second', 'Third']) {
    lessons.push((await a.api('POST', '/v1/videos', { title, series })).id);
  }

  await open(`course/${series}`, button('Move “Third” up'));
  await writes(a, 200, () => a.press('Move “Third” up'));
  await writes(b, 412, () => b.press('Move “First” down'));
  await conflict.getByText('2. Third').waitFor();
  await b.press('Discard my version');
  assert.deepEqual((await stored(seriesPath)).videos, [lessons[0], lessons[2], lessons[1]]);
});

const pages = ['https://a.example/page', 'https://b.example/page'];
for (const [name, id, texts] of [
  ['name', 'name'],
  ['about', 'about'],
  ['accent', 'accent', ['#112233', '#445566']],
  ['contact', 'contact', ['a@example.org', 'b@example.org']],
  ...['terms', 'privacy', 'legal_notice'].flatMap((page) => [
    [`${page}_url`, page.replace('_', '-'), pages],
    [`${page}_text`, `${page.replace('_', '-')}-text`],
  ]),
  ['purchase_email_text', 'purchase-text'],
  ['link_email_text', 'link-text'],
]) {
  test(`the site: ${name}`, async () => {
    await open('site', (tab) => field(tab, 'Name'));
    for (const tab of [a, b]) {
      await tab.page.locator('main details').evaluateAll((all) => all.map((d) => d.setAttribute('open', '')));
    }
    await bothType(
      (tab) => tab.page.locator(`#${id}`),
      async () => (await stored('/v1/site'))[name],
      texts,
    );
  });
}

test('the site: the logo', async () => {
  await open('site', (tab) => field(tab, 'Name'));
  for (const [tab, colour, status] of [
    [a, 'red', 200],
    [b, 'blue', 412],
  ]) {
    const logo = beside(`${colour}.png`);
    execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', `color=${colour}:size=64x64`, '-frames:v', '1', logo]);
    await writes(tab, status, () => tab.upload(logo, 'Choose a logo'));
  }
  await see(b, refusal);
  await b.page.getByAltText('The logo on a light page').waitFor();
});
