// A customer on her phone, by the pages alone: from a claim link to the end of a membership, and beyond.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { after, before, test } from 'node:test';
import { closeAll, openBuyer, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command, publish } from './edges.mjs';
import { day, eventually, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop } from './watchpage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const [edge] = demo.edges;
const email = 'ida@yard.example';
const lessons = ['Breath', 'Balance', 'Rest']; // in the order of the course
const open = [];
let course;
let membership;
let monthly; // the video for members
let ida; // her first phone

const gateOf = (kind, contract) => JSON.stringify({ [kind]: { chain: demo.chain_id, contract }, confirmations: { [demo.chain_id]: 1 } });

async function publishFilm(title, gate) {
  const film = await makeFilm(title, 12, '320x180');
  const id = publish(demo, film, gate);
  await rm(dirname(film), { recursive: true });
  return id;
}

async function track(opening) {
  open.push(await opening);
  return open.at(-1);
}

const heading = ({ page }, name) => page.getByRole('heading', { name }).first().waitFor();
const tiles = ({ page }) => page.locator('.tile h3').allInnerTexts();
const pass = ({ page }, name) => page.locator('#held li', { hasText: name });

async function goHome(d) {
  await d.page.locator('a.name').click();
  await d.page.locator('body[data-state="signed-in"]').waitFor();
}

const seek = ({ page }, seconds) => page.locator('streamgate-player').evaluate((player, to) => (player.currentTime = to), seconds);

async function renew(order, lasts_seconds) {
  const { token_id } = (await shop.orders(membership)).find((o) => o.order_id === order);
  await shop.api('POST', `/v1/passes/${membership}:renew`, { token_id, lasts_seconds });
}

before(async () => {
  // Like most sites that sell courses, this one lists nothing.
  for (const { id } of (await shop.api('GET', '/v1/videos')).videos) command(demo, ['video', 'set', id, '--listed=false']);
  [course, membership] = await Promise.all([shop.createPass('Yoga Course'), shop.createPass('Yoga Membership', 30 * day)]);
  const series = command(demo, ['series', 'create', 'Morning Yoga']).trim();
  const ids = {};
  for (const title of ['Balance', 'Breath', 'Rest']) {
    ids[title] = await publishFilm(title, gateOf('erc721', course));
    command(demo, ['video', 'set', ids[title], '--series', series]);
  }
  command(demo, ['series', 'order', series, ...lessons.map((title) => ids[title])]);
  monthly = await publishFilm('Class of the month', gateOf('erc5643', membership));
  ida = await track(openPhone(demo));
});

after(() => closeAll(open));

step('the claim page leads to the first lesson', async () => {
  await ida.claims(await shop.link(course, email));
  assert.equal(await ida.page.locator('.main').innerText(), 'Watch “Breath”');
  assert.deepEqual(await ida.page.locator('.course a').allInnerTexts(), lessons.slice(1));
  await inspect(ida.page, 'customer-claimed');
  await ida.watches('Breath');
  await ida.watch.awaitFrames(5);
});

step('the home page has her course in order, and where she stopped', async () => {
  await seek(ida, 4);
  await ida.watch.awaitFrames(5);
  await goHome(ida);
  await heading(ida, 'Your videos');
  await heading(ida, 'Morning Yoga');
  assert.deepEqual(await tiles(ida), lessons);
  assert.match(await ida.page.locator('#go-on').innerText(), /Breath\s+You stopped at 0:0[4-9]/);
  await pass(ida, 'Yoga Course').waitFor();
  await ida.readsNoWallet();
  assert.doesNotMatch(await ida.page.locator('body').innerText(), /0x/);
  await inspect(ida.page, 'customer-home');

  await ida.press('Continue watching');
  await ida.watch.awaitState('active');
  await ida.watch.awaitFrames(1);
  await seek(ida, 11.5);
  await ida.page.locator('[data-action="cancel-next"]').click();
  await goHome(ida);
  assert.equal(await ida.page.locator('#go-on h2').innerText(), 'Balance');
});

step('on a second device, she signs in on the home page', async () => {
  const tablet = await track(openPhone(demo, { credentials: await ida.keys.credentials() }));
  await tablet.page.goto(edge);
  await tablet.reads('Sign in to see the videos that your passes open');
  assert.deepEqual(await tiles(tablet), []);
  await tablet.press('Sign in');
  await inspect(tablet.page, 'customer-new-device');
  await tablet.press('Sign in with a passkey');
  await heading(tablet, 'Morning Yoga');
  assert.deepEqual(await tiles(tablet), lessons);
  await tablet.press('Start watching');
  await tablet.watch.awaitState('active');
  await heading(tablet, 'Breath');
});

step('a second purchase joins the first, and every page gives its end', async () => {
  await ida.claims(await shop.link(membership, email), 'Use the passkey that I have');
  const until = /Valid until \w+ \d+, \d{4}/;
  await ida.reads(until);
  await ida.press('Watch “Class of the month”');
  await ida.watch.awaitState('active');
  await ida.reads(until);
  await goHome(ida);
  assert.match(await pass(ida, 'Yoga Membership').innerText(), until);
  assert.deepEqual((await tiles(ida)).sort(), [...lessons, 'Class of the month'].sort());
  await inspect(ida.page, 'customer-two-passes');
});

test('the end of a membership is announced, explained, and undone by a renewal', async () => {
  const uwe = await track(openPhone(demo));
  const { url } = await shop.api('POST', `/v1/passes/${membership}/claim_links`, { order_id: 'uwe', lasts_seconds: 1 });
  const ended = /Your membership ended on \w+ \d+, \d{4}/;
  await uwe.page.goto(url);
  await uwe.press('Claim with a new passkey');
  await uwe.page.getByText(/The pass is on your passkey|Your membership ended/).waitFor();
  await uwe.page.goto(`${edge}/watch/${monthly}`);
  await uwe.press('Sign in with a passkey');
  await uwe.reads(ended);
  await uwe.reads('ask whoever gave you the pass to renew it');
  await uwe.offers('Check again');
  await inspect(uwe.page, 'customer-refused');

  await renew('uwe', 25);
  await uwe.watch.awaitState('active');
  await loop(uwe.page);
  await uwe.reads('Your access ends soon');
  await inspect(uwe.page, 'customer-ends-soon');
  await uwe.watch.awaitState('revoked');
  await uwe.reads(ended);
  await uwe.readsNoWallet();
  await inspect(uwe.page, 'customer-cut-off');

  // With a shop, each page leads there, and none to a video that does not play.
  command(demo, ['video', 'offer', monthly, '--url', 'https://yard.example/join', '--words', 'Renew your membership']);
  const way = 'Renew your membership (yard.example)';
  for (const [name, page] of Object.entries({ home: edge, claim: url, watch: `${edge}/watch/${monthly}` })) {
    await eventually(`the ${name} page offers the shop`, async () => {
      await uwe.page.goto(page);
      await uwe.reads(ended);
      return (await uwe.page.locator('.main:visible').allInnerTexts()).join() === way;
    });
    if (name !== 'watch') assert.doesNotMatch(await uwe.page.content(), new RegExp(`${monthly}|Class of the month`));
    await inspect(uwe.page, `customer-ended-${name}`);
  }

  await renew('uwe', 3 * day);
  await uwe.watch.awaitState('active');
  await goHome(uwe);
  assert.match(await pass(uwe, 'Yoga Membership').innerText(), /ends soon[\s\S]*Renew your membership/);
  assert.deepEqual(await tiles(uwe), ['Class of the month']);
  await inspect(uwe.page, 'customer-home-ends-soon');
});

/** Makes a sale the only offer of the members' video. */
async function offer(terms) {
  const sale = await shop.sell(membership, { price_wei: '3000000000000000', number: 9, ...terms });
  await shop.offer(monthly, sale);
  return sale;
}

async function member() {
  const buyer = await track(openBuyer(demo));
  await buyer.watch.open(`${edge}/watch/${monthly}`);
  await buyer.signIn();
  await buyer.watch.press('get-pass');
  await buyer.reads('Your membership ended on');
  return buyer;
}

test('a member with a wallet buys again, after the cut-off and on the home page', async () => {
  const sale = await offer({ lasts_seconds: 6 });
  assert.equal((await shop.sale(membership, sale)).per_wallet, 9);
  const buyer = await member();
  // On a busy machine the pass may end before the video starts, so that there is no cut-off.
  if ((await buyer.watch.state()) === 'revoked') await buyer.watch.press('another-pass');
  await buyer.watch.press('get-pass');
  await eventually('the second purchase is mined', async () => (await shop.sale(membership, sale)).sold === 2);

  await offer({});
  await buyer.page.goto(edge);
  await buyer.page.getByText('Your membership ended on').waitFor();
  await inspect(buyer.page, 'customer-home-buy');
  await buyer.page.getByRole('button', { name: 'Buy Yoga Membership for 0.003 ETH (valid for 30 days)' }).click();
  await buyer.page.getByRole('link', { name: 'Start watching' }).or(buyer.page.getByRole('link', { name: 'Continue watching' })).waitFor();
  assert.match(await pass(buyer, 'Yoga Membership').innerText(), /Valid until/);
  assert.equal(buyer.sent().length, 3);
});

test('a sale that allows one purchase names its limit, and a free trial is for once', async () => {
  const trial = await shop.sell(membership, { price_wei: '0', number: 9 });
  assert.equal((await shop.sale(membership, trial)).per_wallet, 1);
  await offer({ lasts_seconds: 6, per_wallet: 1 });
  const buyer = await member();
  assert.equal(await buyer.page.locator('[data-action="another-pass"]').count(), 0);
  await eventually('the limit is named', async () => {
    await buyer.page.reload();
    await buyer.reads('Your membership ended on');
    return (await buyer.watch.text('#overlay')).includes('the sale’s limit of 1 for each wallet');
  });
  assert.equal(await buyer.page.locator('[data-action="get-pass"]').count(), 0);
});
