// The storefront of a course, for each kind of visitor. test/release/setup/storefront.test.mjs has a real server.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { actionsOn, strangerBuys } from './courseshop.mjs';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { Inbox, signIn } from './inbox.mjs';
import { day, eventually, inspect, phone, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { main } from './tiers.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const [home] = demo.edges;
const title = 'Boats & <b>oars</b>';
const coursePage = `${home}/series/${demo.series}`;
const [free, second, third] = demo.videos;
const devices = [];
const passes = {};
let buyer;
let member;

const rule = (kind, contract) => ({ [kind]: { chain: demo.chain_id, contract } });
const mainButtons = (page) => page.locator('.main:visible').allInnerTexts();
const factsOf = (video) => shop.call('GET', `${home}/v1/videos/${video}`);

async function newDevice(context = {}) {
  devices.push(await openPhone(demo, { context: { ...phone, ...context } }));
  return devices.at(-1);
}

async function sell(name, lasts, ...prices) {
  const pass = await shop.createPass(name, lasts);
  command(demo, ['passes', 'email-login', pass, 'on']);
  for (const price of prices) await shop.api('POST', `/v1/passes/${pass}/card_sales`, price);
  return pass;
}

async function atStripe({ page }, ...buttons) {
  await page.goto(demo.stripe);
  for (const name of buttons) {
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name }).first().click()]);
  }
}

/** The bytes of a lesson's thumbnail, as the course's page shows it. */
async function thumbnailOn({ page }) {
  await page.goto(coursePage);
  const src = await page.locator('.lessons img').last().getAttribute('src');
  return page.evaluate(async (url) => (await (await fetch(url, { cache: 'no-cache' })).blob()).size, src);
}

before(async () => {
  await shop.api('PUT', '/v1/cards', { key: 'rk_test_demo' });
  passes.course = await sell('Boats', 0, { price: '79 EUR' });
  const forEver = { price: '199 EUR', lasts_seconds: 36_500 * day };
  const renewing = [{ price: '9.50 EUR', every: 'month' }, { price: '90 EUR', every: 'year' }];
  passes.club = await sell('Club', 30 * day, forEver, ...renewing);

  const description = 'Build a boat.\n\nSee https://yard.example/tools. <img src=x>\n\n- Draw a hull\n- Bend <i>oak</i>';
  const gate = { any: [rule('erc721', passes.course), rule('erc5643', passes.club)] };
  await shop.api('PATCH', `/v1/series/${demo.series}`, { title, description, gate, visibility: 'public' });
  await shop.api('PATCH', `/v1/videos/${second}`, { title: 'Steaming the ribs', listed: true });
  command(demo, ['video', 'set', free, '--free']);
  command(demo, ['video', 'poster', third, '--reset']);
  await eventually('the edge has it all', async () => {
    const { offers } = await shop.call('GET', `${home}/v1/offers`);
    return offers[0]?.count === 2 && (await factsOf(second)).offer?.plans.length === 4;
  });
});

after(() => closeAll(devices));

step('a stranger gets from the home page to the picture, and reads no word about crypto', main, async () => {
  buyer = await newDevice();
  await strangerBuys(buyer, Inbox.at(demo, 'ida@yard.example'), { home, title, locked: 'Steaming the ribs', count: 3 });
});

step('a locked lesson whose facts are late asks for no wallet meanwhile', async () => {
  const stranger = await newDevice();
  const { page } = stranger;
  await page.route(new RegExp(`/v1/videos/${third}(\\?.*)?$`), () => undefined);
  await page.goto(`${home}/watch/${third}`, { waitUntil: 'commit' });
  await page.getByRole('heading', { name: 'Sign in to watch' }).waitFor();
  await stranger.readsNoWallet();
});

step('the creator’s text stays text, and only its addresses are links', async () => {
  const { page } = await newDevice({ viewport: { width: 1280, height: 800 }, colorScheme: 'dark' });
  await page.goto(coursePage);
  await page.getByRole('heading', { name: title, level: 1 }).waitFor();

  assert.equal(await page.locator('.pitch .lead').innerText(), 'Build a boat.');
  assert.equal(await page.locator('.about p').innerText(), 'See https://yard.example/tools. <img src=x>');
  assert.deepEqual(await page.locator('.about li').allInnerTexts(), ['Draw a hull', 'Bend <i>oak</i>']);
  assert.equal(await page.locator('.about a').getAttribute('href'), 'https://yard.example/tools');
  await inspect(page, 'shop-course-dark');
});

step('the buyer’s page has sharp thumbnails and no price, and so may everybody’s thumbnails', async () => {
  const stranger = await newDevice();
  const [sharp, blurred] = [await thumbnailOn(buyer), await thumbnailOn(stranger)];
  assert.ok(sharp > blurred, `${sharp} and ${blurred} bytes`);
  assert.equal(await buyer.page.getByText('€').count(), 0);
  await buyer.page.locator('#go-on-here .main').waitFor();
  await inspect(buyer.page, 'shop-course-bought');

  command(demo, ['site', 'set', '--sharp-thumbnails']);
  await eventually('strangers see them too', async () => (await thumbnailOn(stranger)) === sharp);
});

step('a customer signs in from the course’s page, and from a locked lesson', async () => {
  const laptop = await newDevice();
  await laptop.page.goto(`${home}/watch/${third}`);
  await laptop.press('Already bought it? Sign in');
  await laptop.offers('Sign in with email', 'Sign in with a passkey', 'Get the course');
  await laptop.readsNoWallet();

  await laptop.page.goto(coursePage);
  await laptop.page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await laptop.press('Sign in with email');
  await laptop.page.getByRole('heading', { name: 'Sign in with email' }).waitFor();
  const ida = Inbox.at(demo, 'ida@yard.example');
  await ida.next(); // her first code
  await signIn(laptop.page, ida);
  await laptop.page.locator('#go-on-here .main').waitFor();
});

step('a German reader’s plan carries over to the checkout, and her email is German', async () => {
  member = await newDevice({ locale: 'de-AT' });
  const { page } = member;
  await page.goto(coursePage);
  await page.getByRole('radio', { name: 'Monatlich' }).check();
  await inspect(page, 'shop-course-german');
  await page.locator('#plans').getByRole('link', { name: /^Mitglied werden für €\s9,50 im Monat$/ }).click();
  assert.ok(await page.getByRole('radio', { name: 'Monatlich' }).isChecked());
  await inspect(page, 'shop-checkout-german');

  const nina = Inbox.at(demo, 'nina@yard.example');
  await page.locator('#mail').fill(nina.address);
  await page.locator('form [data-action="email"]').click();
  const [{ subject }] = await eventually('her code', async () => (await nina.all())[0] && nina.all());
  assert.match(subject, /dein Code/);
  await page.locator('#code').fill(/\d{8}/.exec(subject)[0]);
  await page.locator('[data-action="verify"]').click();
  await page.getByRole('button', { name: 'Pay' }).click();
  await page.locator('.sums', { hasText: 'Verlängert sich für' }).waitFor();
  await page.locator('[data-action="watch"]').click();
  await page.waitForURL(/\/watch\//);
  await member.watch.awaitState('active');
  await page.reload();
  await page.locator('#who', { hasText: 'Angemeldet' }).waitFor();
});

step('after a failed payment, the course and its lessons lead to her card, and sell nothing', async () => {
  const { page } = member;
  await atStripe(member, 'Let the card fail', 'Skip to the next payment', 'Skip a day', 'Skip a day');
  await eventually('her pass has ended', async () => {
    await page.goto(coursePage);
    await page.locator('.beside .panel').waitFor();
    return page.locator('#member').isVisible();
  });
  assert.equal(await page.locator('.main:visible').getAttribute('data-action'), 'portal');
  assert.equal(await page.getByRole('radio').count(), 0);
  await inspect(page, 'shop-course-failed');

  await page.goto(`${home}/watch/${third}`);
  await page.locator('#locked.failed .main[data-action="portal"]').waitFor();
  assert.equal(await page.locator('[data-action^="offer"]').count(), 0);
  await inspect(page, 'shop-locked-failed');
});

step('a former member is offered her plan again', async () => {
  const { page } = member;
  const order = async () => (await shop.api('GET', `/v1/card_orders?pass=${passes.club}`)).card_orders[0];
  await shop.api('POST', `/v1/card_orders/${(await order()).id}:stopRenewing`);
  await eventually('the membership has ended', async () => {
    await atStripe(member, 'Skip to the next payment');
    return (await order()).membership.state === 'ended';
  });

  for (const [name, url] of Object.entries({ course: coursePage, locked: `${home}/watch/${third}` })) {
    await eventually(`the ${name} page offers it`, async () => {
      await page.goto(url);
      await page.locator('.main:visible').first().waitFor();
      return /^Wieder beitreten für €\s9,50 im Monat$/.test((await mainButtons(page))[0]);
    });
    await inspect(page, `shop-${name}-ended`);
  }
});

step('a second plan in another tab closes the first, and a buyer who presses nothing more is signed in', async () => {
  const { page, browser } = await newDevice();
  await page.goto(coursePage);
  await page.locator('#plans').getByRole('radio', { name: 'Yearly' }).check();
  await page.locator('#plans .main').click();
  await signIn(page, Inbox.at(demo, 'uwe@yard.example'));
  await page.getByRole('button', { name: 'Pay' }).waitFor();

  const tab = await browser.context.newPage();
  const { offer } = await factsOf(second);
  await tab.goto(`${offer.plans.find((plan) => plan.price === '79 EUR').url}&video=${second}`);
  await tab.getByRole('button', { name: 'Continue to payment' }).click();
  await tab.getByRole('button', { name: 'Pay' }).click();
  await tab.getByRole('heading', { name: 'The course is yours' }).waitFor();

  await page.reload();
  await page.getByText('This page has expired').waitFor();
  await page.goto(coursePage);
  await page.locator('#go-on-here .main').waitFor();
});

step('an announced show sells its ticket', async () => {
  const ticket = await sell('Launch', 0, { price: '15 EUR' });
  const start = new Date(Date.now() + 3 * day * 1000).toISOString();
  const { id } = await shop.api('POST', '/v1/shows', { title: 'The launch', publish_at: start });
  await shop.api('PUT', `/v1/videos/${id}/gate`, rule('erc721', ticket));
  await shop.api('PATCH', `/v1/videos/${id}`, { description: 'Ask at https://yard.example/ask' });

  const { page } = await newDevice();
  await page.goto(`${home}/watch/${id}`);
  await page.getByRole('heading', { name: 'Watch this show live' }).waitFor();
  await page.getByRole('link', { name: 'Add to calendar' }).waitFor();
  await page.getByRole('link', { name: 'https://yard.example/ask' }).waitFor();
  assert.deepEqual(await actionsOn(page), ['Add to calendar', 'Buy for €15', 'Already bought it? Sign in']);
  await inspect(page, 'shop-show');

  await page.getByRole('link', { name: 'Buy for €15' }).click();
  await page.locator('.item', { hasText: /The launch.*Starts on/ }).waitFor();
});

step('no page promises all lessons for a plan that lacks one', async () => {
  await shop.api('PATCH', `/v1/series/${demo.series}`, { gate: null });
  await shop.api('PUT', `/v1/videos/${third}/gate`, rule('erc5643', passes.club));
  const { page } = await newDevice();
  await eventually('the home page has the price of the whole course', async () => {
    await page.goto(home);
    return /^€199 once/.test(await page.locator('.showcase .price').innerText());
  });

  await page.getByRole('link', { name: 'See the course' }).click();
  await page.locator('.lessons li:last-child', { hasText: 'Not in every plan' }).waitFor();
  await page.getByRole('radio', { name: 'Boats 1 video' }).check();
  await page.locator('#plans').getByRole('link', { name: 'Buy for €79' }).click();
  await page.getByText('This plan does not open every lesson').waitFor();

  await buyer.page.goto(home);
  await buyer.page.locator('.tile', { hasText: 'Steaming the ribs' }).getByText('Lesson 2').waitFor();
  assert.equal(await buyer.page.getByRole('heading', { name: title, level: 2 }).count(), 1);
});

step('wallets stay in front beside another’s NFT, and beside a sale on the chain', async () => {
  const { page } = await newDevice();
  const offersWallets = async (what) => {
    await page.goto(`${home}/watch/${third}`);
    await page.getByRole('link', { name: 'MetaMask' }).waitFor();
    assert.equal(await page.locator('#locked').count(), 0, what);
    await page.getByRole('link', { name: 'Buy for €79' }).waitFor();
  };
  const setGate = (...any) => shop.api('PATCH', `/v1/series/${demo.series}`, { gate: { any } });

  await setGate(rule('erc721', passes.course), rule('erc721', demo.contract));
  await eventually('the edge has the gate', async () => (await factsOf(third)).for_wallets);
  await offersWallets('another’s NFT');
  assert.match((await mainButtons(page)).join(), /^MetaMask$/);

  await setGate(rule('erc721', passes.course));
  const sale = await shop.sell(passes.course, { number: 9, price_wei: '20000000000000000' });
  await shop.api('POST', `/v1/passes/${passes.course}/sales/${sale}:offer`);
  await eventually('the edge has the sale', async () => (await factsOf(third)).offer.sales?.length === 1);
  await offersWallets('a sale on the chain');
  assert.deepEqual(await mainButtons(page), ['Buy for €79'], 'for a phone without a wallet');
});
