// The page that sells a course: failures and reloads at each step, two tabs, returning, bundles, and one film.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { after, before } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { watchWords } from './courseshop.mjs';
import { runningDemo } from './demo.mjs';
import { eventually, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { makeFilm, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const films = (...names) => Promise.all(names.map((name) => makeFilm(name, 2, '320x180')));
const friend = { allow: [demo.wallets[0].address.toLowerCase()] };
let oars;
let sails;

const get = (path) => shop.api('GET', path);
const see = (words, on = page) => on.getByText(words).first().waitFor();
const open = (id, on = page) => on.goto(`${demo.origin}/#/course/${id}`);
const price = (plan, on = page) => on.getByRole('textbox', { name: plan });
const tick = (name) => page.getByRole('checkbox', { name });
const publishButton = (on = page) => on.getByRole('button', { name: /^Publish (and start|the changes)/ });
const seriesCalled = async (title) => (await get('/v1/series')).series.filter((s) => s.title === title);
const ownPasses = async () => (await get('/v1/passes')).passes.filter((p) => /^[BCMV]0/.test(p.symbol));
const salesOf = async (pass) => (await get(`/v1/passes/${pass.contract}/card_sales`)).card_sales;

async function lessonsOf(id) {
  const { videos = [] } = await get(`/v1/series/${id}`);
  return Promise.all(videos.map((video) => get(`/v1/videos/${video}`)));
}

/** The open prices of each pass. No two passes may have the same name. */
async function prices() {
  const all = {};
  for (const pass of await ownPasses()) {
    assert.equal(all[pass.name], undefined, `a second pass “${pass.name}”`);
    const open = (await salesOf(pass)).filter((sale) => !sale.ended_at);
    all[pass.name] = open.map((sale) => [sale.price, sale.every].join(' ').trim()).sort();
  }
  return all;
}

/** The names of the passes in a series' gate, and its other rules. */
async function waysInto(id) {
  const { gate } = await get(`/v1/series/${id}`);
  const passes = await ownPasses();
  const nameOf = (rule) => passes.find((p) => p.contract.toLowerCase() === rule.erc5643?.contract.toLowerCase())?.name;
  return (gate.any ?? [gate]).map((rule) => nameOf(rule) ?? JSON.stringify(rule).toLowerCase()).sort();
}

async function publishChanges() {
  await publishButton().click();
  await see('Everything is published.');
}

/**
 * Fails each different write twice: before it reaches the origin, and after the origin has carried it out. After each
 * failure, the page is reloaded and published again. Returns the writes.
 */
async function publishThroughFailures() {
  const attempts = new Map();
  await page.route('**/v1/**', async (route) => {
    const request = route.request();
    const isWrite = request.method() !== 'GET' && !request.url().endsWith(':countLoss');
    if (!isWrite) return route.continue();

    const write = `${request.method()} ${new URL(request.url()).pathname} ${request.postData()}`;
    attempts.set(write, (attempts.get(write) ?? 0) + 1);
    if (attempts.get(write) > 2) return route.continue();
    if (attempts.get(write) === 2) await deliver(request);
    return route.abort();
  });

  const failed = page.getByText('Nothing is lost.');
  const done = page.getByText(/Everything is published\.| is on sale$/);
  for (;;) {
    await publishButton().and(page.locator(':enabled')).or(done).waitFor();
    if (await done.isVisible()) break;
    await publishButton().click();
    await failed.or(done).first().waitFor();
    await page.reload();
  }
  await page.unrouteAll({ behavior: 'wait' });
  return [...attempts.keys()];
}

/** Sends a request of the page, which never gets the answer. */
async function deliver(request) {
  const options = { method: request.method(), headers: await request.allHeaders(), ca: readFileSync(demo.ca) };
  const response = await new Promise((done, fail) =>
    https
      .request(request.url(), options, done)
      .on('error', fail)
      .end(request.postData() ?? undefined),
  );
  const answer = await text(response);
  assert.ok(response.statusCode < 300, `${request.url()} answered ${answer}`);
}

before(async () => {
  page.on('dialog', (dialog) => dialog.accept()); // reloading with unsaved work asks
  await studio.signIn();
});

after(() => browser.close());

step('without Stripe, the page says what is still needed', async () => {
  await studio.goTo('Courses');
  await page.getByRole('link', { name: 'Sell a course' }).click();
  await see('Still needed: a title, a lesson, a price, and Stripe.');
  assert.ok(await publishButton().isDisabled());
  await studio.review('sell-empty');

  await studio.press('Connect Stripe');
  await page.getByLabel('Restricted key').fill('rk_test_demo');
  await studio.press('Connect');
  await see('Still needed: a title, a lesson, and a price.');
});

step('a lost answer and a reload make one series', async () => {
  await price('One payment').fill('79');
  await page.route('**/v1/series', (route) => deliver(route.request()).then(() => route.abort()));
  await page.getByLabel('Course title').fill('Oars');
  await see('Not saved.');
  await page.unrouteAll({ behavior: 'wait' });
  await page.reload();

  await page.waitForURL(/course\/\w{16}$/);
  const made = await seriesCalled('Oars');
  assert.equal(made.length, 1);
  oars = made[0].id;
  assert.equal(await price('One payment').inputValue(), '79');
});

step('interrupted uploads keep their lessons, and the same files continue them', async () => {
  const files = await films('10 Leathers', '2 Blades', '1 Spruce');
  await page.route('**/v1/uploads', (route) => route.abort());
  await studio.upload(files, 'Choose files');
  await tick('“1 Spruce” is free').check();
  await page.unrouteAll({ behavior: 'wait' });
  await page.reload();

  await tick('“10 Leathers” is free').waitFor();
  await studio.upload(files, 'Choose files');
  await page.getByText('Ready to publish').nth(2).waitFor();
  await studio.upload(files.slice(0, 1), 'Choose files');
  await see('Not added, because a lesson has the same name: 10 Leathers.mp4');
  assert.deepEqual(
    (await lessonsOf(oars)).map((v) => v.title),
    ['1 Spruce', '2 Blades', '10 Leathers'],
  );
});

step('publishing survives a failure and a reload at each step', async () => {
  await price('Monthly membership').fill('1.200');
  await see('without a separator for thousands');
  assert.ok(await publishButton().isDisabled());
  await price('Monthly membership').fill('9,5');
  await see('€9.50 a month');
  await page.getByText('Currency, tax, codes and free days').click();
  await page.getByLabel('Free days').fill('7');
  await tick('Accept the promotion codes').check();
  await studio.review('sell');

  // Two passes, two tests of a price, the gate, two sales, the free lesson, the visibility, listing and publishing.
  assert.equal((await publishThroughFailures()).length, 11);
  assert.deepEqual(await prices(), { Oars: ['79 EUR'], Membership: ['9.50 EUR month'] });
  for (const pass of await ownPasses()) {
    assert.equal((await salesOf(pass)).length, 1);
    assert.equal(pass.email_login, 'on');
  }
  assert.deepEqual(await waysInto(oars), ['Membership', 'Oars']);
  assert.equal((await get(`/v1/series/${oars}`)).visibility, 'public');
  const lessons = (await lessonsOf(oars)).map((v) => [v.state, v.listed, !!v.free]);
  assert.deepEqual(
    lessons,
    [true, false, false].map((free) => ['published', true, free]),
  );
});

step('a new price survives failures too, and keeps the options of the old one', async () => {
  await open(oars);
  await price('Monthly membership').fill('12');
  assert.equal((await publishThroughFailures()).length, 3);

  assert.deepEqual((await prices()).Membership, ['12 EUR month']);
  const [sale] = await salesOf((await ownPasses()).find((p) => p.name === 'Membership'));
  assert.deepEqual([sale.trial_days, sale.promotion_codes], [7, true]);
});

step('a price that Stripe refuses leaves the old one on sale', async () => {
  await price('One payment').fill('0.01');
  await publishButton().click();
  await see('Nothing is lost.');
  assert.deepEqual((await prices()).Oars, ['79 EUR']);
  await studio.press('Discard the changes');
  await page.reload();
  await see('Everything is published.');
});

step('another currency needs a yes, and changes no price unless all are possible', async () => {
  await page.getByText('Currency, tax, codes and free days').click();
  await page.getByLabel('Currency', { exact: true }).fill('JPY');
  await publishButton().click();
  await see('79 EUR to 79 JPY');
  await studio.press('Change the currency');
  await see('12 JPY is not possible.');

  assert.deepEqual(await prices(), { Oars: ['79 EUR'], Membership: ['12 EUR month'] });
  await studio.press('Discard the changes');
  await page.reload();
  await see('Everything is published.');
});

step('she returns to add a lesson, and moves it with the keyboard', async () => {
  await studio.goTo('Courses');
  await page.getByRole('link', { name: 'Oars', exact: true }).click();
  await studio.upload(await films('3 Looms'), 'Choose files');
  await page.getByRole('button', { name: 'Move “3 Looms” up' }).press('Enter');
  await see('“3 Looms” is now number 3 of 4.');
  await publishChanges();

  const lessons = await lessonsOf(oars);
  assert.deepEqual(
    lessons.map((v) => v.title),
    ['1 Spruce', '2 Blades', '3 Looms', '10 Leathers'],
  );
  assert.deepEqual([lessons[2].publish, lessons[2].listed], [true, true]);
});

step('two tabs publish a second course with a bundle, and keep the gate that it had', async () => {
  sails = (await shop.api('POST', '/v1/series', { title: 'Sails', gate: { ...friend, seats_per_token: 2 } })).id;
  await open(sails);
  await studio.upload(await films('Canvas'), 'Choose files');
  await see('Ready to publish');
  await price('One payment').fill('39');
  await tick('Monthly membership').check();
  await page.getByLabel('Add a bundle').selectOption('Oars');
  await price('Bundle with “Oars”').fill('99');

  const tab = await browser.context.newPage();
  await open(sails, tab);
  await publishButton(tab).waitFor();
  await Promise.all([page, tab].map((on) => publishButton(on).click()));
  await Promise.all([page, tab].map((on) => see('Sails is on sale', on)));
  await tab.close();
  await studio.review('sell-published');

  const all = { Oars: ['79 EUR'], Sails: ['39 EUR'], 'Sails + Oars': ['99 EUR'], Membership: ['12 EUR month'] };
  assert.deepEqual(await prices(), all);
  assert.deepEqual(await waysInto(oars), ['Membership', 'Oars', 'Sails + Oars']);
  assert.deepEqual(await waysInto(sails), ['Membership', 'Sails', 'Sails + Oars', JSON.stringify(friend)]);
  assert.equal((await get(`/v1/series/${sails}`)).gate.seats_per_token, 2);

  await studio.goTo('Courses');
  await see('€39 · €12 a month · €99');
  await studio.review('sell-list');
  await open(oars);
  assert.equal(await price('Bundle with “Sails”').inputValue(), '99');
});

step('leaving the membership asks first, and leaves it on sale', async () => {
  await open(sails);
  await studio.heading('Sails').first().waitFor();
  await tick('Monthly membership').uncheck();
  await publishButton().click();
  const question = page.getByRole('alertdialog', { name: 'Its members lose it at once.' });
  await question.getByRole('button', { name: 'Cancel' }).click();
  assert.ok((await waysInto(sails)).includes('Membership'));

  await publishButton().click();
  await question.getByRole('button', { name: 'Publish anyway' }).click();
  await see('Everything is published.');
  assert.deepEqual(await waysInto(sails), ['Sails', 'Sails + Oars', JSON.stringify(friend)]);
  assert.deepEqual((await prices()).Membership, ['12 EUR month']);
});

step('she stops selling a course, whose buyers keep it, and deletes it', async () => {
  await page.getByRole('link', { name: 'Stop selling or delete' }).click();
  await see('Buyers and members go on watching.');
  await studio.review('sell-delete');
  await studio.press('Continue');
  await see('Not for sale by card.');
  assert.deepEqual(await prices(), { Oars: ['79 EUR'], Sails: [], 'Sails + Oars': [], Membership: ['12 EUR month'] });
  assert.deepEqual(await waysInto(sails), ['Sails', 'Sails + Oars', JSON.stringify(friend)]);

  await page.getByRole('link', { name: 'Stop selling or delete' }).click();
  await page.getByLabel('Delete the course and its videos').check();
  await studio.press('Continue');
  await studio.press('Delete');
  await page.getByRole('list', { name: 'Courses' }).waitFor();
  assert.deepEqual(await seriesCalled('Sails'), []);
  assert.deepEqual((await get('/v1/videos?q=Canvas')).videos, []);
});

step('a video with another rule joins a course only after a question', async () => {
  await open('new');
  await page.getByLabel('Course title').fill('Archive');
  await studio.press('Add from your videos');
  await tick('2 Blades').check();
  await studio.press('Add 1 video');
  await see('1 video will leave “Oars”.');
  await studio.press('Move');
  await price('One payment').fill('5');
  await publishButton().click();
  await page.getByRole('alertdialog', { name: '1 video has another rule now.' }).waitFor();
  await studio.press('Cancel');
  assert.equal((await seriesCalled('Archive'))[0].gate, undefined);
  assert.deepEqual((await prices()).Archive, []);
});

step('“People who pay” sells one film and one show, without a word about crypto', async () => {
  await studio.goTo('Videos');
  await studio.upload(await films('Regatta'));
  await studio.heading('Who may watch?').waitFor();
  const seen = await watchWords(page);
  await page.reload();
  await page.getByLabel('Price in EUR').fill('4');
  await studio.review('sell-film');
  await studio.press('Publish');
  await see('People who pay can open it.');
  assert.deepEqual([...seen.words], []);

  await page.getByRole('link', { name: 'Edit details' }).click();
  await studio.press('Change the price');
  await page.getByLabel('Price in EUR').fill('6');
  await page.getByLabel('Price in EUR').locator('..').getByRole('button', { name: 'Save' }).click();
  await see('€6');
  await studio.review('sell-film-page');

  await page.goto(`${demo.origin}/#/show`);
  await studio.heading('New live show').waitFor();
  await page.getByLabel('Title').fill('Launch');
  await studio.press('Create the show');
  await page.getByLabel('Price in EUR').fill('8');
  await studio.press('Save');
  await eventually('the show has its rule', async () =>
    (await get('/v1/videos?q=Launch')).videos.some((v) => v.gate?.erc5643),
  );

  const { Regatta, Launch } = await prices();
  assert.deepEqual([Regatta, Launch], [['6 EUR'], ['8 EUR']]);
  assert.deepEqual(studio.faults, []);
});
