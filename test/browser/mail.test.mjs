// Links by email, by the pages alone: from the studio to the picture, and back in after losing a phone.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { eventually, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const browser = await openBrowser(demo);
const studio = new StudioPage(browser.page, demo);
const { page } = studio;
const phones = [];
const address = 'ida+yoga@yard.example';
const name = '<b>Ida</b> Löwe';
const ownWords = 'We have <i>moved</i>. Your course is now on our own site.';
let course;
let lost; // her first phone
let found;

const see = (text) => page.getByText(text).first().waitFor();
const confirm = (label) => page.getByRole('alertdialog').getByRole('button', { name: label }).click();
const order = (text) => page.getByRole('list', { name: 'Claim links' }).getByRole('listitem').filter({ hasText: text });
const messages = async () => (await fetch(`${demo.mailbox}/messages`)).json();
const arrival = (subject, to = address) =>
  eventually(`“${subject}” arrives`, async () => (await messages()).find((m) => m.subject.includes(subject) && m.to[0] === to));

async function newPhone() {
  phones.push(await openPhone(demo));
  return phones.at(-1);
}

/** Opens a link of the newest email, in the demo's mailbox. */
async function followInMailbox(phone, part) {
  await phone.page.goto(demo.mailbox);
  await phone.page.locator('article', { hasText: address }).first().getByRole('link', { name: part }).click();
}

/** Does what Microsoft's scanner does: loads each link, runs its scripts, and presses what can be pressed. */
async function scan(message) {
  const orders = await shop.orders(course);
  const scanner = await openPhone(demo, { quirks: { rejects: { create: 'NotAllowedError', get: 'NotAllowedError' } } });
  for (const link of message.text.match(/https:\S+/g)) {
    await scanner.page.goto('about:blank');
    await scanner.page.goto(link);
    await scanner.page.locator('h1', { hasNotText: 'One moment' }).waitFor();
    for (const button of await scanner.page.locator('main button.main:visible').all()) await button.click();
    await scanner.page.locator('h1', { hasNotText: 'One moment' }).waitFor();
  }
  await scanner.browser.close();
  assert.deepEqual(await shop.orders(course), orders);
}

before(async () => {
  command(demo, ['site', 'set', '--name', 'Müller, Yoga & Co', '--contact', 'hello@yard.example']);
  course = await shop.createPass('Yoga Course');
  await shop.gate(course);
  await studio.signIn();
});

after(() => Promise.all([browser.close(), closeAll(phones)]));

step('the creator explains the move, and previews that in German', async () => {
  await studio.goTo('Site');
  const preview = page.getByRole('region', { name: 'Preview' });
  await preview.getByText('This is a single payment').waitFor();
  await page.getByLabel('With a link that you send').fill(ownWords);
  await preview.getByLabel('Language of the email').selectOption('de');
  await preview.getByText(`Hallo Alex, ${ownWords} Dein Pass`).waitFor();
  await studio.review('mail-own-words', page.getByRole('region', { name: 'Your words in emails' }));

  const printed = command(demo, ['site', 'preview-email', 'link']);
  assert.ok(printed.startsWith(`Subject: Your pass: Sample Course\n\nHello Alex,\n\n${ownWords}\n\n`), printed);
  await page.goto(`${demo.origin}/#/pass/${demo.chain_id}-${course}/links`);
});

step('the creator sends one link, and those of a list', async () => {
  await page.getByLabel('Email address or order number').fill('uwe@yard.example');
  await studio.press('Create link');
  await see('Send this link to uwe@yard.example');
  await page.getByLabel('Email address or order number').fill(address);
  await page.getByLabel('Name (optional)').fill(name);
  await studio.press('Send by email');
  await order(address).getByText('Email sent').waitFor();
  const [only, ...others] = await messages();
  assert.deepEqual([only.from, only.subject, others], ['Müller, Yoga & Co <passes@demo.example>', 'Your pass: Yoga Course', []]);

  await page.getByText('Links for a whole list').click();
  await page.getByLabel('One person or order on each line').fill(`${address}\nuwe@yard.example\nnina@yard.example\nOtto`);
  await studio.press('Check the list');
  await studio.press('Email their links');
  await confirm('Send the emails');
  await see('2 emails are being sent');
  await see('it has no address that works');
  await see('Emails: 3 sent, 0 waiting, 0 refused');
  assert.ok((await arrival('Your pass', 'nina@yard.example')).text.includes(ownWords));

  await order('Otto').getByRole('button', { name: 'Email link' }).click();
  await page.getByLabel('Email address', { exact: true }).fill('otto@yard.example');
  await studio.press('Send');
  await arrival('Your pass', 'otto@yard.example');
  await order('Otto').getByText('Email sent').waitFor();
  await studio.review('mail');
});

step('a scanner changes nothing, and she gets from the email to the picture', async () => {
  await scan(await arrival('Your pass'));
  lost = await newPhone();
  await lost.page.goto(demo.mailbox);
  await lost.reads(`Hello ${name},`);
  await inspect(lost.page, 'mailbox');
  await followInMailbox(lost, '/claim#');
  await lost.press('Claim with a new passkey');
  await lost.reads('The pass is on your passkey');
  await lost.watches();
  await lost.watch.awaitFrames(5);
});

step('on a new phone, the watch page leads her to an email with her links', async () => {
  await studio.press('Turn recovery on');
  await confirm('Turn it on');
  await see('Recovery by email is on');

  found = await newPhone();
  await found.page.goto(demo.play);
  await found.press('Sign in with a passkey');
  const link = found.page.getByRole('link', { name: 'Lost your link or passkey?' });
  await found.page.goto(await link.getAttribute('href'));
  const ask = async (typed) => {
    await found.page.getByLabel('Your email address').fill(typed);
    await found.page.getByRole('button', { name: 'Send me my links' }).click();
    await found.reads('Check your email');
    return found.page.locator('main').innerText();
  };
  await found.reads('Enter the address that you ordered with');
  await inspect(found.page, 'recover-form');
  const forStranger = await ask('nobody@yard.example');
  await found.press('Use another address');
  assert.equal(await ask(` ${address.toUpperCase()}`), forStranger);
  await scan(await arrival('Your links'));
  assert.equal((await messages()).length, 5);
  await lost.watch.awaitFrames(5);
});

step('one step moves her pass, the lost phone loses the picture, and she is told', async () => {
  await followInMailbox(found, '/recover#');
  await found.reads('Move your passes to a new passkey');
  await inspect(found.page, 'recover-offer');
  await found.press('Create a new passkey');
  await found.reads('The pass is on your passkey');
  await lost.watch.awaitState('revoked');

  await found.page.getByText('Move the pass to a wallet').click();
  await found.page.getByLabel('Your wallet’s address').fill(demo.wallets[1].address);
  await found.page.getByRole('button', { name: 'Move the pass', exact: true }).click();
  await found.reads('only after seven days');
  await found.page.reload();
  await found.watches();
  await found.watch.awaitFrames(5);

  assert.match((await arrival('moved to a new passkey')).text, /- Yoga Course/);
  await found.page.goto(/https:\S+recover#\w+/.exec((await arrival('Your links')).text)[0]);
  await found.reads('This link has expired or was used');
  assert.deepEqual(studio.faults, []);
});

step('her page in the studio says why the lost phone cannot watch', async () => {
  await studio.goTo('Customers');
  await page.getByRole('link', { name }).click();
  const answer = page.getByRole('region', { name: 'Can they watch?' });
  await answer.getByText('Their pass is on another passkey or account').waitFor();

  const history = await page.getByRole('list', { name: 'History' }).innerText();
  assert.match(history, /Was cut off.*on another passkey.*Recovered the pass by email.*Got the pass.*A link was created/s);
  await studio.review('customer-recovered');
});

step('her page says that two devices compete for one seat', async () => {
  const gate = { erc721: { chain: demo.chain_id, contract: course }, seats_per_token: 1 };
  await shop.api('PUT', `/v1/videos/${demo.video}/gate`, gate);
  await found.page.goto(demo.play);
  await found.watch.awaitState('active');

  phones.push(await openPhone(demo, { credentials: await found.keys.credentials() }));
  const tablet = phones.at(-1);
  await tablet.page.goto(demo.play);
  await tablet.press('Sign in with a passkey');
  await see('They are watching on too many devices');
  await page.getByRole('list', { name: 'History' }).getByText('All seats were taken').first().waitFor();
});
