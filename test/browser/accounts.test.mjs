// Email accounts, by the pages alone. test/release/setup/accounts.test.mjs has the main path in other browsers.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { closeAll, openPhone } from './customers.mjs';
import { pageOf, startSite } from './customersite.mjs';
import { runningDemo } from './demo.mjs';
import { changeSites, command } from './edges.mjs';
import { enterAddress, enterCode, Inbox, signIn } from './inbox.mjs';
import { eventually, inInstagram, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { loop } from './watchpage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const site = await startSite(demo);
const ida = Inbox.at(demo, 'ida@yard.example');
const inApp = { context: inInstagram, noAPI: true };
const onLaptop = { context: { viewport: { width: 1280, height: 800 } } };
const accountPage = `${demo.origin}/account`;
const devices = [];
let course;
let buyPage;
let phone;
let laptop;

async function newDevice(options) {
  const device = await openPhone(demo, options);
  devices.push(device);
  return device;
}

async function getsPicture({ page, watch }) {
  await page.waitForURL(/\/watch\//);
  await watch.awaitState('active');
  await loop(page);
  await watch.awaitFrames(5);
}

/** Waits until the player of a page or frame has shown another picture. */
const picture = (where) =>
  where.evaluate(() => {
    const video = document.querySelector('streamgate-player').shadowRoot.querySelector('video');
    return new Promise((done) => video.requestVideoFrameCallback(() => done()));
  });

async function windowOf(page, button) {
  const [popup] = await Promise.all([page.waitForEvent('popup'), button.click()]);
  return popup;
}

const payments = async () =>
  (await shop.api('GET', `/v1/card_orders?pass=${course}`)).card_orders.filter((o) => o.state !== 'unpaid');

before(async () => {
  changeSites(demo, '--add', site.url);
  course = await shop.createPass('Yoga Course');
  await shop.gate(course);
  await shop.api('PUT', '/v1/cards', { key: 'rk_test_demo' });
  command(demo, ['passes', 'sell', course, '--card', '--price', '9 EUR']);
});

after(async () => {
  site.stop();
  await closeAll(devices);
});

step('without email sign-in, a buyer in an app pays for a link, and claims it in her browser', async () => {
  const app = await newDevice(inApp);
  const offer = app.page.getByRole('link', { name: 'Buy for €9' }).first();
  await eventually('the edge has the offer', async () => {
    await app.page.goto(demo.play);
    await app.page.locator(':is(#overlay, #locked) .button').first().waitFor();
    return (await offer.count()) > 0;
  });
  buyPage = await offer.getAttribute('href');

  await app.page.goto(buyPage);
  await app.reads('After paying, you get a link');
  await inspect(app.page, 'accounts-by-link');
  await app.press('Continue to payment');
  await app.page.getByLabel('Email').fill('uwe@yard.example');
  await app.page.getByRole('button', { name: 'Pay' }).click();
  await app.reads('Open in Safari or Chrome');

  const uwe = Inbox.at(demo, 'uwe@yard.example');
  const { text } = await eventually('his email', async () => (await uwe.all())[0]);
  const browser = await newDevice();
  await browser.claims(/https:\S+\/claim#\w+/.exec(text)[0]);
  await browser.watches();
  await browser.page.goto('about:blank');
});

step('she buys inside an app, which reloads its page while she reads the email', async () => {
  command(demo, ['passes', 'email-login', course, 'on']);
  phone = await newDevice(inApp);
  const { page } = phone;
  await page.goto(buyPage);
  await page.getByLabel('Your email address').waitFor();
  await inspect(page, 'accounts-buy');
  await enterAddress(page, ' Ida@Yard.example ');
  const { code } = await ida.next();

  await page.reload();
  await enterCode(page, code === '00000000' ? '11111111' : '00000000');
  await phone.reads('That code is wrong');
  await inspect(page, 'accounts-code');
  await enterCode(page, `${code.slice(0, 4)} ${code.slice(4)}`);

  await phone.reads('This is a stand-in for Stripe');
  assert.equal(await page.getByLabel('Email').inputValue(), ida.address);
  await page.getByRole('button', { name: 'Pay' }).click();
  await phone.reads('The pass is in your account');
  await inspect(page, 'accounts-bought');
  await phone.press('Watch “First Light');
  await getsPicture(phone);
  assert.equal((await ida.codes()).length, 1);
});

step('on her laptop, a second purchase is stopped before the payment', async () => {
  laptop = await newDevice(onLaptop);
  await laptop.page.goto(buyPage);
  await signIn(laptop.page, ida);
  await laptop.reads('You already have this pass');
  await inspect(laptop.page, 'accounts-owned');
  await laptop.page.reload();
  await laptop.page.locator('.notice', { hasText: 'You already have this pass' }).waitFor();
  await laptop.page.getByText('Buy a second pass').click();
  await laptop.press('Continue to payment');
  await laptop.reads('Nothing was charged');
  assert.equal((await payments()).length, 2, 'his and hers');

  await laptop.press('Watch');
  await getsPicture(laptop);
  await phone.watch.awaitFrames(5);
});

step('a login that has ended at the edge is renewed without a press', async () => {
  // Cookies ignore ports, so the origin's is in the same jar.
  const cookies = await laptop.browser.context.cookies();
  await laptop.page.goto('about:blank');
  for (const { name } of cookies.filter((c) => c.name !== '__Host-customer'))
    await laptop.browser.context.clearCookies({ name });
  await laptop.page.goto(`${demo.play}?t=3`);
  await eventually('the video plays', async () => (await laptop.watch.state().catch(() => '')) === 'active');
  assert.equal(laptop.page.url(), `${demo.play}?t=3`);
  await getsPicture(laptop);
});

step('the link in the email continues in another browser, and a scanner does not use it up', async () => {
  const [tablet, scanner, mailApp] = [await newDevice(), await newDevice(onLaptop), await newDevice()];
  await tablet.page.goto(demo.play);
  await tablet.press('Already bought it? Sign in');
  await inspect(tablet.page, 'accounts-locked');
  await tablet.press('Sign in with email');
  await tablet.page.getByLabel('Your email address').waitFor();
  await inspect(tablet.page, 'accounts-sign-in');
  await enterAddress(tablet.page, ida.address);
  const { link } = await ida.next();

  await scanner.page.goto(link);
  await scanner.reads(`Continue as ${ida.address}`);
  await mailApp.page.goto(link);
  await mailApp.press(`Continue as ${ida.address}`);
  await getsPicture(mailApp);
  await mailApp.page.goto('about:blank');
});

step('a login in somebody else’s link signs nobody in, and no link leads to another site', async () => {
  const body = { return: demo.play };
  await laptop.page.goto(accountPage);
  const { message, signature } = await laptop.page.evaluate(async (request) => {
    const headers = { 'Content-Type': 'application/json' };
    return (await fetch('/v1/account:signIn', { method: 'POST', headers, body: JSON.stringify(request) })).json();
  }, body);
  assert.match(message, /wants you to sign in/);

  const victim = await newDevice();
  await victim.page.goto(`${demo.play}#${new URLSearchParams({ email_state: 'x', message, signature })}`);
  await victim.watch.awaitState('signed-out');
  assert.equal(victim.page.url(), demo.play);

  await laptop.page.goto(`${accountPage}?${new URLSearchParams({ return: 'https://evil.example/watch/x' })}`);
  await laptop.reads('This link no longer works');
});

step('both kinds of embed sign in with a window', async () => {
  const { page } = laptop;
  const player = `<streamgate-player video="${demo.video}" muted></streamgate-player>`;
  await page.goto(pageOf(site, `${player}<script type="module" src="${demo.edges[0]}/embed.js"></script>`));
  await page.locator('[data-action="play"]').click();
  const confirmation = await windowOf(page, page.locator('[data-action="email"]:visible'));
  await confirmation.getByText(`Sign in at ${new URL(site.url).host}?`).waitFor();
  await inspect(confirmation, 'accounts-confirm-site');
  await confirmation.locator('[data-action="confirm"]').click();
  await picture(page);

  const other = await newDevice(onLaptop);
  const src = `${demo.edges[0]}/embed/${demo.video}`;
  await other.page.goto(pageOf(site, `<iframe title="Lesson" src="${src}" allow="autoplay; fullscreen"></iframe>`));
  const frame = other.page.frameLocator('iframe');
  await frame.locator('[data-action="play"]').click();
  const popup = await windowOf(other.page, frame.locator('[data-action="window"]'));
  await popup.locator('[data-action="email"]:visible').click();
  await Promise.all([popup.waitForEvent('close'), signIn(popup, ida)]);
  await picture(other.page.frames()[1]);
  await other.page.goto('about:blank');
});

step('her account has the pass, the receipt and her devices, and signs one out', async () => {
  const { page } = laptop;
  await page.goto(`${demo.edges[0]}/`);
  await page.getByRole('link', { name: 'Your account' }).click();
  await page.locator('#passes', { hasText: 'Yoga Course' }).waitFor();
  await page.locator('#payments').getByRole('link', { name: 'Receipt' }).waitFor();
  assert.equal(await page.locator('#devices li').count(), 4);
  await page.getByText('Move a pass to a wallet').click();
  await laptop.reads('a week after it signed in');
  await inspect(page, 'accounts-account');
  await page.setViewportSize({ width: 390, height: 844 });
  await inspect(page, 'accounts-account-phone');

  await page.locator('#devices li', { hasText: 'Instagram' }).getByRole('button', { name: 'Sign out' }).click();
  await eventually('her phone has stopped', async () => (await phone.watch.state().catch(() => 'active')) !== 'active');
  await phone.page.goto(demo.play);
  await phone.page.locator('[data-action="email"]:visible').waitFor();

  await page.locator('#passes').getByRole('link', { name: 'Watch' }).click();
  await getsPicture(laptop);
});

step('signing out everywhere stops every picture', async () => {
  await phone.page.goto(accountPage);
  await signIn(phone.page, ida);
  await phone.press('Sign out everywhere');
  await phone.page.getByLabel('Your email address').waitFor();

  await eventually(
    'her laptop has stopped',
    async () => (await laptop.watch.state().catch(() => 'active')) !== 'active',
  );
  await laptop.page.goto(accountPage);
  await laptop.page.getByLabel('Your email address').waitFor();
});

step('signing out on a video also leaves the account', async () => {
  await laptop.page.goto(demo.play);
  await laptop.press('Sign in with email');
  await signIn(laptop.page, ida);
  await getsPicture(laptop);

  await laptop.watch.press('sign-out');
  await laptop.watch.awaitState('signed-out');
  await eventually('the origin has heard of it', async () => {
    await laptop.page.goto(accountPage);
    await laptop.page.locator('#mail, #devices').first().waitFor();
    return laptop.page.locator('#mail').isVisible();
  });
});

step('a claim link delivers to an account, and an address without a pass is told so', async () => {
  const [noor, typo] = [Inbox.at(demo, 'noor@yard.example'), Inbox.at(demo, 'nor@yard.example')];
  const app = await newDevice(inApp);
  await app.page.goto(await shop.link(course, 'gift-1'));
  await app.page.getByLabel('Your email address').waitFor();
  await inspect(app.page, 'accounts-claim');
  await signIn(app.page, noor);
  await app.reads('The pass is in your account');

  await laptop.page.goto(demo.play);
  await laptop.press('Already bought it? Sign in');
  await laptop.press('Sign in with email');
  await signIn(laptop.page, typo);
  await laptop.page.locator('[data-action="email"]', { hasText: 'Use another email address' }).waitFor();
  await inspect(laptop.page, 'accounts-refused');
  await laptop.press('Use another email address');
  await signIn(laptop.page, noor);
  await getsPicture(laptop);
});

step('a customer with a passkey moves his pass to an account only by choice', async () => {
  const olaf = Inbox.at(demo, 'olaf@yard.example');
  const { url } = JSON.parse(command(demo, ['passes', 'link', course, 'old-1', '--mail', olaf.address, '--json']));
  const [own, second] = [await newDevice(), await newDevice(onLaptop)];
  await own.claims(url);

  await second.page.goto(accountPage);
  await signIn(second.page, olaf);
  await second.page.locator('#others', { hasText: 'Yoga Course' }).waitFor();
  assert.equal(await second.page.locator('#passes').count(), 0);
  await inspect(second.page, 'accounts-others');

  await second.page.goto(buyPage);
  await second.press('Continue to payment');
  await second.reads('It was ordered with this address before');
  await second.press('Buy a second pass');
  await second.reads('This is a stand-in for Stripe');

  await own.page.getByText('Move the pass to an email account').click();
  await signIn(own.page, olaf);
  await own.page.locator('[data-action="account"]', { hasText: 'Move the pass' }).click();
  await own.reads('The pass is in your account');
  await second.page.goto(`${demo.play}#email`);
  await getsPicture(second);
});

step('five wrong codes say so, and a new one comes at once', async () => {
  const cy = Inbox.at(demo, 'cy@typo.example');
  const { page, press, reads } = await newDevice();
  await page.goto(accountPage);
  await enterAddress(page, cy.address);
  const wrong = (await cy.next()).code === '00000000' ? '11111111' : '00000000';
  for (let i = 0; i < 5; i++) await Promise.all([page.waitForResponse('**/v1/account:verify'), enterCode(page, wrong)]);
  await reads('too many wrong codes');

  await press('Send a new code');
  await enterCode(page, (await cy.next()).code);
  await reads('This account has no pass yet');
});
