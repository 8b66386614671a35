// One customer on two devices, with nothing but an email address and a card, in each browser.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { openBrowser } from '../../browser/engines/launch.mjs';
import { awaitState, element, pressInBar } from '../../browser/engines/viewer.mjs';
import { Inbox } from '../../browser/inbox.mjs';
import { eventually, Shop } from '../../browser/shop.mjs';
import { emptySite, publish, server, site, siteURL, studioURL } from './fixture.mjs';
import { chain, fund, mailsTo, startProviders } from './providers.mjs';

await emptySite(await startProviders());
const shop = new Shop(site);
const stoppedAt = 100; // s
let boats;
let knots;

async function sellCourse(name) {
  const pass = await shop.createPass(name);
  await server.cli(`passes email-login ${pass} on`);
  await server.cli(`passes sell ${pass} --card --price '49 EUR'`);

  const video = await publish('lesson.mp4', { erc721: { chain, contract: pass }, confirmations: { [chain]: 1 } });
  await eventually('the site has the offer', async () => {
    const { offer } = await shop.call('GET', `${siteURL}/v1/videos/${video}`);
    return offer?.plans?.length;
  });
  return { name, pass, lesson: `${siteURL}/watch/${video}` };
}

before(async () => {
  const { chains } = await server.cli('passes payments');
  await fund(chains[0].account);
  await server.run('echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key');
  await server.run('ffmpeg -v error -f lavfi -i testsrc2=s=320x180:r=10:d=300 -f lavfi -i sine=d=300 lesson.mp4');

  boats = await sellCourse('Boat building');
  knots = await sellCourse('Knots');
});

async function openCheckout(browser, course) {
  await browser.goto(course.lesson);
  await browser.click('#locked a', 'Buy for €49');
}

async function signIn(browser, inbox) {
  await browser.type('#mail', inbox.address);
  await browser.press('email');
  await browser.type('#code', (await inbox.next()).code);
  await browser.press('verify');
}

async function pay(browser) {
  await browser.click('button[value="pay"]');
  await browser.find('main', 'The pass is in your account');
}

/** Browsers may want a press after a login that came from another page. */
async function watches(browser) {
  await awaitState(browser, 'active');
  await browser.until('a picture', ({ video }) => video.readyState >= video.HAVE_CURRENT_DATA);
  if ((await element(browser)).paused) await browser.press('big-play');

  const { currentTime } = await element(browser);
  await browser.until('a second of the lesson', ({ video }, from) => video.currentTime > from + 1, currentTime);
}

async function stopMidway(browser) {
  await browser.run(({ video }, time) => {
    video.currentTime = time;
  }, stoppedAt);
  await browser.until('the seek', ({ video }, time) => video.currentTime > time + 0.5, stoppedAt);

  await browser.run(() => performance.clearResourceTimings());
  await pressInBar(browser, 'play-pause');
  await browser.until('the position is sent', () =>
    performance.getEntriesByType('resource').some((r) => r.name.includes('/v1/library/positions/')),
  );
  return (await element(browser)).currentTime;
}

async function refund(course, email) {
  const hers = (await shop.orders(course.pass)).filter((o) => o.email === email);
  assert.equal(hers.length, 1);
  await server.cli(`cards refund ${hers[0].order_id}`);
}

for (const name of process.env.ENGINES.split(',')) {
  test(`in ${name}, both of her devices have both courses, and a refund stops both pictures`, async (t) => {
    const address = `ida@${name}.example`;
    const inbox = new Inbox(address, () => mailsTo(address));
    // Neither has an authenticator, and so neither can make a passkey.
    const phone = await openBrowser(t, site, { name });
    const laptop = await openBrowser(t, site, { name });
    await phone.resize(390, 844);

    await openCheckout(phone, boats);
    await signIn(phone, inbox);
    await pay(phone);
    await phone.press('watch');
    await watches(phone);
    const position = await stopMidway(phone);

    await laptop.goto(boats.lesson);
    await laptop.press('customer');
    await laptop.press('email');
    await signIn(laptop, inbox);
    await watches(laptop);
    await laptop.until('her position', ({ video }, time) => video.currentTime >= time, stoppedAt);
    const began = await laptop.run(({ video }) => video.played.start(video.played.length - 1));
    assert.ok(
      began >= stoppedAt - 5 && began <= position + 1,
      `she stopped at ${position} s, and went on at ${began} s`,
    );
    await laptop.screenshot('accounts-continued');

    await openCheckout(laptop, knots);
    await laptop.press('account');
    await pay(laptop);

    for (const device of [phone, laptop]) {
      await device.goto(`${studioURL}/account`);
      for (const course of [boats, knots]) await device.find('#passes li', course.name);
      await device.goto(knots.lesson);
      await watches(device);
    }
    assert.equal((await inbox.codes()).length, 2, 'one code for each device');

    await refund(knots, address);
    for (const device of [phone, laptop]) {
      await awaitState(device, 'revoked');
      assert.equal((await element(device)).readyState, 0);
    }
    await phone.screenshot('accounts-refunded');

    await phone.goto(boats.lesson);
    await watches(phone);
  });
}
