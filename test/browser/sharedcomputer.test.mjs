// Two customers with email accounts use one computer. Neither pays for the other, and neither pays twice.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { closeAll, openPhone } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { Inbox, signIn } from './inbox.mjs';
import { day, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';

const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const [cy, zoe] = ['cy', 'zoe'].map((name) => Inbox.at(demo, `${name}@yard.example`));
const computer = await openPhone(demo);
const { page } = computer;
let club;
let monthly;
let hisLink;

async function switchTo(tab, inbox) {
  await tab.goto(`${demo.origin}/account?prompt=other`);
  await signIn(tab, inbox);
  await tab.locator('#devices').waitFor();
}

async function paysAs({ address }) {
  await computer.reads('This is a stand-in for Stripe');
  assert.equal(await page.getByLabel('Email').inputValue(), address);
  assert.equal(await page.getByLabel('Email').isEditable(), false);
  await page.getByRole('button', { name: 'Pay' }).click();
  await computer.reads('The pass is in your account');
}

before(async () => {
  club = await shop.createPass('Yard Club', 30 * day);
  const chain = demo.chain_id;
  const gate = { erc5643: { chain, contract: club }, confirmations: { [chain]: 1 } };
  await shop.api('PUT', `/v1/videos/${demo.video}/gate`, gate);
  await shop.api('PUT', '/v1/cards', { key: 'rk_test_demo' });

  command(demo, ['passes', 'email-login', club, 'on']);
  command(demo, ['passes', 'sell', club, '--card', '--price', '9 EUR', '--every', 'month']);
  monthly = (await shop.api('GET', `/v1/passes/${club}/offer`)).url;
  command(demo, ['passes', 'sell', club, '--card', '--price', '90 EUR', '--every', 'year']);
});

after(() => closeAll([computer]));

step('a tab that still shows her address does not buy for his account unnoticed', async () => {
  await switchTo(page, zoe);
  await page.goto(monthly);
  await computer.reads(`Signed in as ${zoe.address}`);

  const tab = await computer.browser.context.newPage();
  await switchTo(tab, cy);
  await tab.close();
  await computer.press('Continue to payment');
  await computer.reads('Another tab has changed the account');
  await computer.reads(`Signed in as ${cy.address}`);

  await computer.press('Continue to payment');
  await paysAs(cy);
  hisLink = page.url();
});

step('while she is signed in, his link asks for his address, and does not sell him the pass again', async () => {
  await switchTo(page, zoe);
  await page.goto(hisLink);
  await computer.reads(`This device is signed in as ${zoe.address}, but the pass is in another account`);
  await inspect(page, 'sharedcomputer-link');

  await computer.press('Watch “First Light');
  await signIn(page, cy);
  await page.waitForURL(/\/watch\//);
  await computer.watch.awaitState('active');
});

step('nor does it let her pay for his plan', async () => {
  await switchTo(page, zoe);
  await page.goto(hisLink);
  await computer.press('See all plans');
  await computer.reads('To change the membership of your link, sign in with its email address');
  await inspect(page, 'sharedcomputer-plans');
  assert.equal(await page.getByRole('button', { name: /^Change to/ }).count(), 0);
});

step('he changes plans with his own address, even after email sign-in was turned off', async () => {
  command(demo, ['passes', 'email-login', club, 'off']);
  await page.reload();
  await computer.press('Use another address');
  await signIn(page, cy);
  await computer.reads('Your membership (€9 a month)');

  await page.goto(monthly);
  await computer.reads(`Signed in as ${cy.address}`);
  await inspect(page, 'sharedcomputer-change');
  await computer.press('Change to €90 a year');
  await paysAs(cy);

  await computer.press('Your account');
  await page.locator('#payments li', { hasText: '€90' }).getByRole('link', { name: 'Receipt' }).waitFor();
  await computer.reads('Your membership (€90 a year)');
  assert.equal(await page.locator('#passes li').count(), 1);
});
