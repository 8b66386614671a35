// Opens each page of the studio in Chromium and prints the calls that it makes, as JSON.
//
// usage: node pages.mjs '{"demo": …, "part": "pages", "video": "id"}'
import { openBrowser } from '../../browser/chromium.mjs';
import { StudioPage } from '../../browser/studiopage.mjs';

const { demo, part, video } = JSON.parse(process.argv[2]);
const browser = await openBrowser(demo);
const { page } = browser;
const studio = new StudioPage(page, demo);
await studio.signIn();
const cookie = (await page.context().cookies(demo.origin)).map((c) => `${c.name}=${c.value}`).join('; ');

const overview = [['Overview', '#/overview', 'Latest payments']];
const pages = [
  ['Videos', '#/videos', 'Videos'],
  ['Videos, with a search', '#/videos', 'Videos', () => page.getByRole('searchbox').fill('planking')],
  ['a series', '#/series/benchseries00007', 'Season 8'],
  ['a video', `#/video/${video}`, 'Share'],
  ['who may watch it', `#/video/${video}/gate`, 'Who may watch'],
  ['Activity', '#/activity', 'Every decision, as it happens'],
  ['Activity, only who was cut off', '#/activity', 'Every decision, as it happens', () => page.getByRole('button', { name: 'Cut off' }).click()],
  ['Analytics', '#/analytics', 'Analytics'],
  ['Regions', '#/regions', 'Regions'],
  ['People', '#/people', 'People and programs'],
];

/** Puts calls into steps: a call that began after another one had ended may need its answer. */
function steps(calls) {
  const out = [];
  const placed = [];
  for (const c of calls.sort((a, b) => a.began - b.began)) {
    const step = placed.reduce((n, p) => (p.ended <= c.began ? Math.max(n, p.step + 1) : n), 0);
    placed.push({ ...c, step });
    out[step] ??= [];
    out[step].push({ method: c.method, path: c.path, body: c.body, cookie, status: c.status });
  }
  return out;
}

const found = [];
for (const [name, address, heading, act] of { pages, overview }[part]) {
  await page.goto('about:blank');
  const calls = new Map();
  const follow = async (request) => {
    const url = new URL(request.url());
    if (!url.pathname.startsWith('/v1/') || request.resourceType() === 'eventsource') return;
    const call = { method: request.method(), path: url.pathname + url.search, body: request.postData() ?? '' };
    const key = JSON.stringify(call);
    if (calls.has(key)) return; // it asks again every few seconds
    const made = { ...call, began: performance.now(), ended: Infinity };
    calls.set(key, made);
    const answer = await request.response().catch(() => null);
    await answer?.finished().catch(() => undefined);
    if (answer) Object.assign(made, { ended: performance.now(), status: answer.status() }); // else the page has given it up
  };
  page.on('request', follow);
  await page.goto(`${demo.origin}/${address}`);
  await studio.heading(heading).first().waitFor();
  await studio.settled();
  if (act) {
    calls.clear(); // only what the action asks for
    await act();
    await page.waitForTimeout(1_000);
    await studio.settled();
  }
  // Pictures come last. Pages that ask again every few seconds are never idle.
  await page.waitForFunction(() => [...document.images].every((i) => i.complete || i.loading === 'lazy'));
  page.off('request', follow);
  found.push({ name, video, steps: steps([...calls.values()].filter((c) => c.ended < Infinity)) });
}
await browser.close();
console.log(JSON.stringify(found));
