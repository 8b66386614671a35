// What a lawful seller offers, by the pages alone: terms, consent, a trial, and ways to cancel and to withdraw.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { Inbox, signIn } from './inbox.mjs';
import { day, eventually, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';
import { loop } from './watchpage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const ida = Inbox.at(demo, 'ida@yard.example');
const devices = [];
let club;
let buyPage;
let phone;
let other;

const see = (text) => page.getByText(text).first().waitFor();
const newestOrder = async () => (await shop.api('GET', `/v1/card_orders?pass=${club}`)).card_orders[0];
const awaitState = (state) =>
  eventually(`the membership is ${state}`, async () => (await newestOrder()).membership.state === state);

async function newDevice() {
  const device = await openPhone(demo);
  devices.push(device);
  return device;
}

async function atStripe(button, times = 1) {
  const tab = await browser.context.newPage();
  await tab.goto(demo.stripe);
  for (let i = 0; i < times; i++) {
    await Promise.all([tab.waitForEvent('load'), tab.getByRole('button', { name: button }).first().click()]);
  }
  await tab.close();
}

const read = {};

/** Waits for her next email with a subject. The mailbox lists the newest first. */
async function nextEmail(subject) {
  read[subject] = (read[subject] ?? 0) + 1;
  const unread = async () => (await ida.all()).filter((m) => m.subject.includes(subject)).at(-read[subject]);
  const { text } = await eventually(`“${subject}” arrives`, unread);
  return { text, link: /https:\S+\/(cancel|withdraw)#\S+/.exec(text)?.[0] };
}

/** Follows a link in the footer of the watch page, which an edge serves. */
async function fromFooter(device, name) {
  const link = device.page.getByRole('contentinfo').getByRole('link', { name, exact: true });
  await eventually(`the footer has “${name}”`, async () => {
    await device.page.goto(demo.play);
    await device.page.locator(':is(#overlay, #locked) .button').first().waitFor();
    return link.isVisible();
  });
  await device.page.goto(await link.getAttribute('href'));
}

/** Returns what the page then says, without the address and the time. */
async function fillIn(device, form, address, button) {
  await fromFooter(device, form);
  await device.page.getByLabel('The email address you paid with').fill(address);
  await device.page.getByRole('button', { name: button }).click();
  await device.reads('We received your request');
  return (await device.page.locator('main').innerText()).replace(address, '').replace(/\w+ \d+, \d{4}.*/, '');
}

const cancelFor = (device, address) => fillIn(device, 'Cancel a membership', address, 'Cancel now');

async function payAtStripe({ page }) {
  await page.getByLabel(/I accept the/).check();
  await page.getByRole('button', { name: 'Pay' }).click();
}

before(async () => {
  club = await shop.createPass('Yoga Club', 30 * day);
  await shop.api('PUT', `/v1/videos/${demo.video}/gate`, { erc5643: { chain: demo.chain_id, contract: club } });
  await shop.api('PUT', '/v1/cards', { key: 'rk_test_demo' });
  command(demo, ['passes', 'email-login', club, 'on']);
  command(demo, ['site', 'set', '--name', 'Ahrens Boatyard', '--contact', 'hello@yard.example']);
  await studio.signIn();
  other = await newDevice();
});

after(() => Promise.all([browser.close(), closeAll(devices)]));

step('a creator enters her terms, and every footer leads to them', async () => {
  await page.goto(`${demo.origin}/#/site`);
  await page.getByText('Or enter the text').first().click();
  await page
    .getByLabel('Text for “Terms”')
    .fill('# 1. Scope\nBoats <b>may</b> leak.\n\nSee https://yard.example/more.');
  await page.getByLabel('Privacy policy', { exact: true }).fill('yard.example/privacy');
  await page.getByLabel('Privacy policy', { exact: true }).blur();
  await eventually('both are saved', async () => {
    const site = await shop.api('GET', '/v1/site');
    return site.terms_text && site.privacy_url === 'https://yard.example/privacy';
  });
  await studio.review('cancel-site');

  await fromFooter(other, 'Terms');
  await other.page.getByRole('heading', { name: '1. Scope' }).waitFor();
  await other.reads('Boats <b>may</b> leak.');
  await inspect(other.page, 'cancel-terms');
  assert.deepEqual(await other.page.locator('footer a:visible').allInnerTexts(), ['Terms', 'Privacy', 'Contact']);
});

step('she turns the options on, and Stripe is asked first', async () => {
  await atStripe('Remove the URL of the terms');
  await page.goto(`${demo.origin}/#/pass/${demo.chain_id}-${club}/sales`);
  await page.getByText('Cancelling, terms and invoices').click();
  const consent = page.getByLabel('Buyers accept my terms');
  await consent.click();
  await see(`enter ${demo.origin}/terms there`);
  await eventually('the box is empty again', async () => !(await consent.isChecked()));
  await studio.review('cancel-options');

  await atStripe('Add the URL of the terms');
  const options = {
    consent: 'Buyers accept my terms',
    invoices: 'Invoices with VAT',
    withdrawal_page: 'Withdraw from',
  };
  for (const [option, label] of Object.entries(options)) {
    await page.getByLabel(label).check();
    await eventually(`${option} is on`, async () => (await shop.api('GET', '/v1/cards')).options[option]);
    await page.locator('fieldset[aria-busy="true"]').waitFor({ state: 'detached' });
  }

  await studio.press('Set a price');
  await page.getByLabel('Price', { exact: true }).fill('9');
  await page.getByLabel('How often is it paid?').selectOption({ label: 'Every month' });
  await page.getByLabel('Free days').fill('7');
  await page.getByLabel('Let Stripe Tax').check();
  await page.getByLabel('Add the tax on top').check();
  await studio.review('cancel-price');
  await studio.press('Start selling');
  await see('7 days free · Tax on top');
  buyPage = (await shop.api('GET', `/v1/passes/${club}/card_sales`)).card_sales[0].url;
});

step('a member begins a trial, and her email has the price, the renewal and the terms', async () => {
  phone = await newDevice();
  await phone.page.goto(buyPage);
  await phone.reads('7-day free trial is for new members. Then it is €9 + tax a month');
  await inspect(phone.page, 'cancel-buy');
  await signIn(phone.page, ida);
  await payAtStripe(phone);
  await phone.reads('Free until');
  await inspect(phone.page, 'cancel-bought');

  const { text } = await nextEmail('Your pass');
  for (const part of [
    'Nothing was charged',
    '9 EUR a month',
    'Unless you cancel before',
    '/cancel\n',
    'Boats <b>may</b> leak',
  ]) {
    assert.ok(text.includes(part), `${part} in ${text}`);
  }
  assert.match((await newestOrder()).consent, /^I accept the \[terms\]/);

  await phone.press('Watch “First Light');
  await phone.watch.awaitState('active');
  await loop(phone.page);
  await atStripe('Skip a day', 4);
  await shop.api('POST', `/v1/card_orders/${(await newestOrder()).id}:settle`); // the origin learns the time
  await atStripe('Skip to the next payment');
  await eventually('the trial converts', async () => (await newestOrder()).amount === '10.80 EUR');
});

step('a stranger’s cancellation reveals nothing, and is undone from the email', async () => {
  const forNobody = await cancelFor(other, 'nobody@yard.example');
  assert.equal(await cancelFor(other, ida.address), forNobody);
  await inspect(other.page, 'cancel-received');
  await awaitState('ending');

  const laptop = await newDevice();
  await laptop.page.goto((await nextEmail('is cancelled')).link);
  await laptop.reads('Your membership is cancelled');
  await inspect(laptop.page, 'cancel-undo');
  await laptop.press('Resume for €9 + tax a month');
  await laptop.reads('Your membership continues');
  await awaitState('active');
  assert.deepEqual(await Inbox.at(demo, 'nobody@yard.example').all(), []);
});

step('a withdrawal reaches the seller, and can be taken back', async () => {
  await fillIn(other, 'Withdraw from a purchase', ida.address, 'Withdraw now');
  await studio.goTo('Passes');
  await see('first give them a few days to answer');
  await studio.review('cancel-withdrawn');
  await eventually('the seller’s email', async () => (await Inbox.at(demo, 'hello@yard.example').all()).length);

  await other.page.goto((await nextEmail('We received your withdrawal')).link);
  await other.reads('Did you withdraw');
  await inspect(other.page, 'cancel-withdrawal');
  await other.press('Keep my purchase');
  await other.reads('Should your membership renew too?');
  await other.press('Resume for');
  await other.reads('Your membership continues');
  await page.getByText('needs attention').waitFor({ state: 'hidden' });
});

step('in her account, cancelling takes two presses', async () => {
  const tab = await phone.browser.context.newPage();
  await tab.goto(`${demo.origin}/account`);
  await tab.getByRole('link', { name: 'Cancel membership' }).click();
  await tab.getByRole('heading', { name: 'Cancel your membership?' }).waitFor();
  await inspect(tab, 'cancel-ask');
  await tab.getByRole('button', { name: 'Cancel membership' }).click();
  await tab.getByRole('heading', { name: 'Your membership is cancelled' }).waitFor();
  await awaitState('ending');
  await nextEmail('is cancelled');

  await tab.getByRole('button', { name: 'Resume for' }).click();
  await tab.getByRole('heading', { name: 'Your membership continues' }).waitFor();
  await tab.close();
});

step('without her device she cancels from the footer, and watches until the period ends', async () => {
  await fromFooter(other, 'Cancel a membership');
  await inspect(other.page, 'cancel-form');
  await cancelFor(other, ida.address);
  const { text, link } = await nextEmail('is cancelled');
  assert.match(text, /You can watch until/);
  await awaitState('ending');

  await atStripe('Skip to the next payment');
  await awaitState('ended');
  await phone.watch.awaitFrames(25);
  await atStripe('Skip a day', 2); // the grace
  await phone.watch.awaitState('revoked');
  await phone.page.goto('about:blank');

  await other.page.goto(link);
  await other.reads('you keep your pass and your price');
  await inspect(other.page, 'cancel-rejoin');
});

step('she gets no second trial, and the email’s link brings her back at her price', async () => {
  await phone.page.goto(buyPage);
  await phone.reads('so you pay from today');
  assert.equal(await phone.page.getByText('7 days').count(), 0);

  const { token_id: token, sale } = await newestOrder();
  command(demo, ['cards', 'end-sale', club, sale]);
  await other.press('Rejoin for €9 + tax a month');
  await payAtStripe(other);
  await other.reads('Yoga Club');
  const isBack = (o) => o.membership.state === 'active' && o.state === 'fulfilled' && o;
  const order = await eventually('she is back', async () => isBack(await newestOrder()));
  assert.deepEqual([order.token_id, order.amount], [token, '10.80 EUR']);
});
