// A site that sells one course by card, as a stranger and a search engine meet it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { strangerBuys } from '../../browser/courseshop.mjs';
import { closeAll, openPhone } from '../../browser/customers.mjs';
import { Inbox } from '../../browser/inbox.mjs';
import { eventually, inspect, Shop } from '../../browser/shop.mjs';
import { emptySite, publish, server, site, siteURL } from './fixture.mjs';
import { chain, fund, mailsTo, startProviders } from './providers.mjs';

await emptySite(await startProviders());
const shop = new Shop(site);
const phones = [];
let gate;
let series;

async function newPhone(options) {
  phones.push(await openPhone(site, options));
  return phones.at(-1);
}

async function addLesson(title, more = {}) {
  const id = await publish('/test/film.mp4', gate);
  await shop.api('PATCH', `/v1/videos/${id}`, { title, series, ...more });
  return id;
}

const hasLessons = (count) =>
  eventually(`the site has ${count} lessons`, async () => {
    const { offers } = await shop.call('GET', `${siteURL}/v1/offers`);
    return offers[0]?.total === count && offers[0].series;
  });

before(async () => {
  const { chains } = await server.cli('passes payments');
  await fund(chains[0].account);
  await server.run('echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key');

  const pass = await shop.createPass('Boat building');
  await server.cli(`passes email-login ${pass} on`);
  await server.cli(`passes sell ${pass} --card --price '79 EUR'`);
  gate = { erc721: { chain, contract: pass }, confirmations: { [chain]: 1 } };
  series = (await shop.api('POST', '/v1/series', { title: 'Building a faering', visibility: 'public', gate })).id;
});

after(() => closeAll(phones));

test('the pages are complete with one video, and no name, cover or description', async () => {
  const first = await addLesson('Lofting');
  await hasLessons(1);

  const { page } = await newPhone();
  const paths = { home: '/', course: `/series/${series}`, locked: `/watch/${first}` };
  for (const [name, path] of Object.entries(paths)) {
    await page.goto(siteURL + path);
    await page.locator('.main:visible', { hasText: '€79' }).first().waitFor();
    await inspect(page, `shop-bare-${name}`);
  }
  await server.cli(`video set ${first} --free`);
});

test('a stranger gets from the home page to the picture, and reads no word about crypto', async () => {
  await server.cli(`site set --name 'Ahrens Boatyard'`);
  await addLesson('Steaming the ribs');
  await addLesson('Caulking');
  await hasLessons(3);

  const inbox = new Inbox('ida@yard.example', () => mailsTo('ida@yard.example'));
  const course = { home: siteURL, title: 'Building a faering', locked: 'Steaming the ribs', count: 3 };
  await strangerBuys(await newPhone(), inbox, course);
});

test('a search engine reads the course without running a script', async () => {
  await shop.api('PATCH', `/v1/series/${series}`, { description: 'Oak & larch </script>' });
  const html = await eventually('the description arrives', async () => {
    const text = await (await fetch(`${siteURL}/series/${series}`)).text();
    return text.includes('larch') && text;
  });

  const data = JSON.parse(/<script type="application\/ld\+json">(.*?)<\/script>/s.exec(html)[1]);
  assert.deepEqual([data.name, data.description], ['Building a faering', 'Oak & larch </script>']);
  assert.deepEqual(
    [data.offers].flat().map((o) => `${Number(o.price)} ${o.priceCurrency}`),
    ['79 EUR'],
  );

  const cover = await fetch(/property="og:image" content="([^"]+)"/.exec(html)[1]);
  assert.equal(cover.headers.get('content-type'), 'image/jpeg');
});
