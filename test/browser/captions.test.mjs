// A creator adds captions in the studio, a viewer reads them, and they outlive a shorter file.
import assert from 'node:assert/strict';
import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const [film, shorter] = await Promise.all([makeFilm('Knots', 6), makeFilm('Knots, cut', 2)]);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const section = page.locator('section', { has: page.getByRole('heading', { name: 'Captions', exact: true }) });
let video;

after(async () => {
  if (video) await studio.api('DELETE', `/v1/videos/${video.id}`);
  await browser.close();
  await Promise.all([film, shorter].map((f) => rm(dirname(f), { recursive: true })));
});

/** Polls until `probe` returns something, and returns that. */
async function until(what, probe) {
  for (const end = Date.now() + 60_000; Date.now() < end; await page.waitForTimeout(100)) {
    const found = await probe();
    if (found) return found;
  }
  throw new Error(`gave up waiting for: ${what}`);
}

const text = (name, content, encoding = 'utf8') => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content, encoding) });

test('a file is shown as it is read before it is saved, and can be downloaded', async () => {
  await studio.signIn();
  await Promise.all([page.waitForResponse((r) => r.url().endsWith('/v1/uploads') && r.status() === 201), studio.upload(film)]);
  video = (await studio.api('GET', '/v1/videos?page_size=200')).videos.find((v) => v.title === 'Knots');
  await page.goto(`${demo.origin}/#/video/${video.id}`);

  // "Καλημέρα φίλοι" in Windows-1253, from a timeline that starts at ten.
  const greek = '1\r\n10:00:01,000 --> 10:00:02,000\r\n\xca\xe1\xeb\xe7\xec\xdd\xf1\xe1 \xf6\xdf\xeb\xef\xe9<br>Set<T>\r\n\r\n2\r\n10:00:03,000 --> later\r\nlost\r\n';
  await studio.upload(text('knots.el.srt', greek, 'latin1'), 'Add captions');
  await section.getByText('1 caption, 0:01–0:02 · SubRip · WINDOWS-1253').waitFor();
  await section.getByRole('list', { name: 'The first captions' }).getByText('Καλημέρα φίλοι Set<T>').waitFor();
  await section.getByText('Line 6: The times cannot be read').waitFor();
  await section.getByRole('link', { name: 'transcription server' }).waitFor(); // this site has none
  assert.equal(await section.getByRole('button', { name: 'Generate captions' }).count(), 0);
  await studio.review('draft', section);
  await section.getByLabel('Language').selectOption('en');
  await section.getByRole('alert').getByText('choose the language').waitFor();
  assert.ok(await section.getByRole('button', { name: 'Save captions' }).isDisabled());
  await section.getByLabel('Language').selectOption({ label: 'Greek' });
  await studio.press('Save captions');
  const [download] = await Promise.all([page.waitForEvent('download'), section.getByRole('link', { name: 'Download' }).click()]);
  assert.equal(download.suggestedFilename(), 'Knots.el.vtt');
  const copy = join(dirname(film), 'downloaded.vtt');
  await download.saveAs(copy);
  assert.equal(await readFile(copy, 'utf8'), 'WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nΚαλημέρα φίλοι\nSet&lt;T&gt;\n');
});

test('the player shows ruby and escaped text', async () => {
  await studio.upload(text('knots.ttml', '<tt><body><p end="6s"><span ruby="container"><span ruby="base">Boot</span><span ruby="text">boat</span></span> a&lt;b &amp; c</p></body></tt>'), 'Replace');
  await section.getByLabel('Language').selectOption('de');
  await section.locator('rt').getByText('boat').waitFor();
  await studio.press('Save captions');
  await section.getByRole('button', { name: 'Add captions' }).waitFor();
  const at = `/v1/videos/${video.id}`;
  await studio.api('PATCH', at, { chapters: [{ start: 0, title: 'Bowline' }, { start: 4, title: 'Reef knot' }] });
  await until('the captions are packaged', async () => !(await studio.api('GET', `${at}/captions`)).pending);
  await studio.api('PUT', `${at}/gate`, { public: true });
  await studio.api('POST', `${at}:publish`, {});

  const watch = await browser.context.newPage();
  await watch.goto((await studio.api('GET', at)).watch_url);
  await watch.locator('[data-action="captions"]:not([hidden])').dispatchEvent('click');
  const cue = await until('a caption', () => watch.locator('video').first().evaluate((v) => {
    const html = v.textTracks[0]?.cues?.[0]?.getCueAsHTML();
    return html && [html.querySelector('ruby > rt')?.textContent, html.lastChild.textContent];
  }));
  assert.deepEqual(cue, ['boat', ' a<b & c']);
  await snapshot(watch, 'captions-player.png');
  await watch.close();
});

test('a shorter file is announced, and captions and chapters are kept', async () => {
  await page.reload();
  await studio.upload(shorter, 'Replace the file');
  const question = page.getByRole('alertdialog', { name: 'The new file lasts 0:02, the old one 0:06' });
  await question.getByText('after the new end: “Reef knot”').waitFor();
  await studio.review('shorter', page.locator('section', { has: question }));
  await studio.press('Replace the file');
  await section.getByText('Check the timing').waitFor(); // without a reload
  await page.getByText('The new file is 4 s shorter').waitFor();
  await studio.review('review', section);
  await studio.press('They still fit');
  await section.getByText('Check the timing').waitFor({ state: 'detached' });
  assert.equal((await studio.api('GET', `/v1/videos/${video.id}`)).chapters.length, 2);
  assert.deepEqual(studio.faults, []);
});
