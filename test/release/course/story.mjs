// The steps of docs/course.md. They are one story, so the first failure ends it.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { watchWords } from '../../browser/courseshop.mjs';
import { clientOf } from '../../browser/customers.mjs';
import { runningDemo } from '../../browser/demo.mjs';
import { command } from '../../browser/edges.mjs';
import { Guide } from '../../browser/guide.mjs';
import { Inbox } from '../../browser/inbox.mjs';
import { artifact } from '../../browser/screenshots.mjs';
import { eventually, Shop } from '../../browser/shop.mjs';
import { Teacher } from './teacher.mjs';
import { Viewer } from './viewer.mjs';

const demo = runningDemo();
const guide = new Guide('course.md');
const says = (label) => guide.says(label);
const folder = await mkdtemp(join(tmpdir(), 'streamgate-course-'));
const inFolder = (name) => join(folder, name);
const ffmpeg = (...args) => promisify(execFile)('ffmpeg', ['-v', 'error', '-y', ...args]);
const abiOf = async (name) => JSON.parse(await readFile(new URL(`../../../contracts/abi/${name}.json`, import.meta.url))).abi;

const [teachersWallet, secondOwnersWallet] = demo.wallets;
const tess = await Teacher.open(demo, guide, teachersWallet);
const { page, studio } = tess;
const viewers = [];
const course = 'Build a skiff';
const [first, second, free] = ['1 Lofting', '2 Planking', '3 Launch day'];
const mostActions = 20;
const ida = Inbox.at(demo, 'ida@yard.example');
let seriesLink;
let lessonLink;
let earlierCustomer;
let leaking;
let phone;

after(async () => {
  await Promise.all([tess.browser.close(), ...viewers.map((v) => v.close())]);
  await rm(folder, { recursive: true });
});

let hasFailed = false;
function step(name, run) {
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier step has failed');
    try {
      await run(t);
    } catch (e) {
      hasFailed = true;
      await page.screenshot({ path: await artifact('course-failure.png'), fullPage: true });
      throw e;
    }
  });
}

async function newViewer() {
  viewers.push(await Viewer.open(demo));
  return viewers.at(-1);
}

const emails = async () => (await fetch(`${demo.mailbox}/messages`)).json();

/** Opens a link of the newest email with a subject, in the demo's mailbox. */
async function followEmail(viewer, to, subject, part) {
  const isIt = (m) => m.to[0] === to && m.subject.includes(subject);
  const { text } = await eventually(`“${subject}” reaches ${to}`, async () => (await emails()).find(isIt));
  await viewer.goto(demo.mailbox);
  await viewer.press(text.match(/https:\S+/g).find((link) => link.includes(part)));
}

async function provesAddress(viewer, inbox, button) {
  await viewer.enter('#mail', inbox.address);
  await viewer.press(button);
  await viewer.enter('#code', (await inbox.next()).code);
  await viewer.browser.press('verify');
}

async function goesFromPassToPicture(viewer) {
  await viewer.reads('The pass is in your account');
  await viewer.press(`${says('Watch')} “${first}”`);
  await viewer.watches();
}

step('a teacher without a wallet joins an empty site, brands it, and connects Stripe', async () => {
  const shop = new Shop(demo);
  for (const { id } of (await shop.api('GET', '/v1/videos')).videos) command(demo, ['video', 'delete', id, '--yes']);
  assert.deepEqual((await shop.api('GET', '/v1/videos')).videos, []);
  assert.deepEqual((await shop.api('GET', '/v1/series')).series, []);

  await page.goto(command(demo, ['member', 'invite', 'Tess', '--role', 'owner']).trim());
  await tess.press('Create a passkey');
  await tess.brand({ Name: 'Ahrens Boatyard', Colour: '#0b5c7a', Contact: 'hello@yard.example' });
  await tess.connectStripe();
});

step('three marked lessons, a free one and two prices reach the home page', async (t) => {
  // Five viewers need 23 bits, which are 92 s.
  const picture = 'mandelbrot=size=480x270:rate=5:maxiter=60:end_scale=1:end_pts=300,rotate=t/9:c=gray';
  const files = [inFolder(`${second}.mp4`), inFolder(`${first}.mp4`), inFolder(`${free}.mp4`)];
  await ffmpeg('-f', 'lavfi', '-i', picture, '-t', '8', '-vf', 'hflip', '-pix_fmt', 'yuv420p', files[0]);
  await ffmpeg('-f', 'lavfi', '-i', picture, '-t', '112', '-pix_fmt', 'yuv420p', files[1]);
  await ffmpeg('-f', 'lavfi', '-i', picture, '-t', '4', '-vf', 'vflip', '-pix_fmt', 'yuv420p', files[2]);

  await studio.goTo('Videos');
  const actions = await tess.countActions();
  const seen = await watchWords(page);
  await page.reload();
  await tess.reads('Drop your video');

  await tess.press('Sell a course');
  await tess.field('Course title').fill(course);
  await tess.field('Description').fill('From the first line on the floor to the morning you launch it.');
  await tess.press('Upload options');
  await guide.field(page, 'Watermark each viewer’s copy').check();
  await studio.upload(files, says('Choose files'));
  await page.getByRole('listitem').filter({ hasText: free }).getByText(says('Free'), { exact: true }).click();
  await tess.price('One payment').fill('90');
  await tess.price('Monthly membership').fill('12');
  await guide.photograph(page, 'course-page', 1900);
  await tess.press('Publish and start selling');
  await tess.reads(`${course} is on sale`);
  await page.getByText(/as soon as (it is|they are) ready/).waitFor({ state: 'detached', timeout: 300_000 });

  const home = await tess.browser.context.newPage();
  await eventually('the home page has the course', async () => {
    await home.goto(demo.edges[0], { waitUntil: 'networkidle' });
    const text = await home.locator('main').innerText();
    return [course, '3 lessons', '€90 once, or €12 a month as a member.'].every((words) => text.includes(words));
  });
  seriesLink = await page.getByRole('link', { name: 'View page' }).getAttribute('href');
  await home.goto(seriesLink);
  await home.locator('.lessons li', { hasText: free }).getByText('Free', { exact: true }).waitFor();
  assert.deepEqual(await home.locator('.lessons h3').allInnerTexts(), [first, second, free]);
  await home.close();

  t.diagnostic(`${actions.length} presses and fields: ${actions.join(' | ')}`);
  assert.ok(actions.includes('Course title') && actions.includes('Publish and start selling'), 'they are counted');
  assert.ok(actions.length <= mostActions, `${actions.length} presses and fields`);
  assert.ok(seen.pages.size > 0, 'the words are watched');
  assert.deepEqual([...seen.words], []);
});

step('she returns to add a trailer', async () => {
  await tess.open('Courses', course);
  await tess.press('Cover and trailer');
  await tess.press('Make a trailer from the first episode');
  await tess.press('Make the trailer');
  await tess.reads('Everybody can watch it');
  await page.getByRole('link', { name: first, exact: true }).click();
  lessonLink = await page.locator('.side .copy code', { hasText: '/watch/' }).first().innerText();
});

step('she emails her earlier customers', async () => {
  const orders = [
    'Order Number;Buyer Name;Purchase Email;Fully Refunded?',
    '1041;Jörg Möller;joerg@yard.example;0',
    '1042;Uwe;uwe@yard.example;1',
    '1043;Nina;nina@yard.example;0',
  ];
  await writeFile(inFolder('orders.csv'), orders.join('\r\n'), 'latin1');
  await tess.open('Courses', course);
  await tess.press('View and share');
  await tess.press('Invite earlier customers');
  await tess.press('Links for a whole list');
  await studio.upload(inFolder('orders.csv'), says('Import a CSV file'));
  await tess.press('Email their links');
  await tess.press('Send the emails');
  await tess.reads('Emails: 2 sent, 0 waiting, 0 refused');
  await studio.review('course-links');
  assert.deepEqual((await emails()).map((m) => m.to[0]).sort(), ['joerg@yard.example', 'nina@yard.example']);
});

step('one of them watches, and saves the lesson', async () => {
  earlierCustomer = await newViewer();
  const { browser } = earlierCustomer;
  await followEmail(earlierCustomer, 'joerg@yard.example', 'Your pass', '/claim#');
  await earlierCustomer.reads('Your email address');
  assert.equal(await browser.sees('main', 'valid for'), false);
  await provesAddress(earlierCustomer, Inbox.at(demo, 'joerg@yard.example'), says('Continue with email'));
  await goesFromPassToPicture(earlierCustomer);
  await browser.screenshot('course-marked');
  const requests = await browser.run(({ video }) => {
    video.pause();
    return performance.getEntriesByType('resource').map((request) => request.name);
  });
  const [session] = /^.*\/play\/[^/]+\//.exec(requests.find((url) => url.includes('/play/')));
  leaking = ffmpeg('-i', `${session}master.m3u8`, '-map', '0:v:0', '-vf', 'scale=400:-2', '-preset', 'veryfast', inFolder('leak.mp4'));
  leaking.catch(() => undefined); // the last step reports it
});

step('a stranger watches the trailer, and joins by card', async () => {
  phone = await newViewer();
  const { browser } = phone;
  await phone.goto(demo.edges[0]);
  await browser.find('h1', 'Ahrens Boatyard');
  await phone.reads('€90 once, or €12 a month as a member.');
  await browser.screenshot('course-home');
  await phone.press(says('Watch the trailer'));
  await browser.until('the trailer', () => document.querySelector('.showcase .picture > div').shadowRoot.querySelector('video').currentTime > 0);

  await phone.press('Buy for €90');
  await browser.click('label.plan', 'Monthly');
  await phone.reads('Renews at €12 a month until you cancel.');
  await browser.screenshot('course-buy');
  await provesAddress(phone, ida, 'Continue');
  await phone.enter('[name=name]', 'Ida Löwe');
  await phone.press('Pay');
  await phone.reads('Your membership (€12 a month) renews on');
  await browser.screenshot('course-paid');
  await goesFromPassToPicture(phone);

  const tab = await tess.browser.context.newPage();
  await tab.goto(seriesLink);
  await tab.getByRole('radio', { name: 'Monthly' }).waitFor();
  await guide.photograph(tab, 'course', 720);
  await tab.close();
});

step('she loses her phone, and signs it out from a new one', async () => {
  const lost = phone;
  phone = await newViewer();
  await phone.goto(lessonLink);
  await phone.press(says('Already bought it? Sign in'));
  await phone.press(says('Sign in with email'));
  await provesAddress(phone, ida, 'Email me a code');
  await phone.watches();

  await phone.goto(demo.edges[0]);
  await phone.press(says('Your account'));
  await phone.reads('Your membership (€12 a month) renews on');
  await phone.browser.screenshot('course-account');
  await phone.browser.click('#devices button', says('Sign out'));
  await lost.browser.until('the picture is gone', ({ video }) => video.readyState === video.HAVE_NOTHING);
  await lost.browser.screenshot('course-lost-phone');
  await lost.close();
});

step('a collector buys for USDC, and resells', async () => {
  await tess.installWallet();
  await tess.press('Sales');
  await tess.press('Sell passes');
  await tess.field('Currency').selectOption('USDC');
  await tess.field('Price in USDC').fill('99');
  await tess.field('Number of passes').fill('10');
  await studio.press('Use Purse');
  await eventually('her address', () => tess.field('Your wallet, which gets the money').inputValue());
  await tess.press('Start the sale');
  await studio.review('course-usdc');
  await tess.press('Confirm and start');
  await tess.reads('offered with 2 videos');

  const [contract] = /0x\w{40}/.exec(page.url());
  const dollar = { address: (await studio.api('GET', `/v1/passes/${contract}`)).currencies[0].token, abi: await abiOf('Dollar') };
  const [seller, buyer] = [clientOf(demo), clientOf(demo, secondOwnersWallet.key)];
  const mined = async (hash) => buyer.waitForTransactionReceipt({ hash: await hash });
  await mined(buyer.writeContract({ ...dollar, functionName: 'transfer', args: [seller.account.address, 100_000_000n], chain: null }));

  const collector = await newViewer();
  collector.installWallet(seller);
  await collector.goto(seriesLink);
  await collector.browser.click('label.plan', '99 USDC');
  await collector.reads(`${course}: 99 USDC, does not expire, 10 of 10 left`);
  await collector.browser.screenshot('course-series');
  await collector.press('Buy for 99 USDC');
  await collector.press('Purse');
  await collector.watches();
  assert.equal(collector.asked.includes('eth_sendTransaction'), false, 'a wallet without ETH only signs');

  const balance = () => buyer.readContract({ ...dollar, functionName: 'balanceOf', args: [teachersWallet.address] });
  const before = await balance();
  await tess.press('Collect');
  await eventually('she has the money', async () => (await balance()) - before === 99_000_000n);

  const { holders } = await studio.api('GET', `/v1/passes/${contract}/holders`);
  const args = [seller.account.address, buyer.account.address, BigInt(holders.find((h) => h.source === 'sale').token_id)];
  await mined(buyer.sendTransaction({ to: seller.account.address, value: 10n ** 17n, chain: null }));
  await mined(seller.writeContract({ address: contract, abi: await abiOf('PassCollection'), functionName: 'transferFrom', args, chain: null }));
  await collector.reads('Your pass has moved on');
  await collector.browser.screenshot('course-resold');
  await collector.close();

  const secondOwner = await newViewer();
  secondOwner.installWallet(buyer);
  await secondOwner.goto(lessonLink);
  await secondOwner.press('Purse');
  await secondOwner.watches();
  await secondOwner.close();
});

step('the member cancels, and runs out; an earlier customer does not', async () => {
  await phone.goto(demo.edges[0]);
  await phone.reads('Your membership (€12 a month) renews on');
  await phone.browser.screenshot('course-library');
  await phone.follow(says('Manage your membership'));
  await phone.enter('[name=email]', 'ida@yard.example');
  await phone.press('Sign in');
  await phone.press('Cancel the membership');
  await phone.reads('ends on');
  await tess.open('Courses', course);
  await tess.page.getByText('Advanced').click();
  await tess.page.getByRole('link', { name: 'Sales and orders of “Membership”' }).click();
  await tess.page.locator('.facts div', { hasText: 'Cancelled in 30 days' }).getByText('1', { exact: true }).waitFor();
  await phone.goto(lessonLink);
  await phone.watches();
  await tess.findsCustomer('Jörg Möller', 'Has the pass');
  await tess.findsCustomer('Ida Löwe', 'Valid until');
  await studio.review('course-customers');

  await leaking;
  for (const button of ['next-payment', 'day', 'day', 'day']) {
    await fetch(`${demo.stripe}/press`, { method: 'POST', body: new URLSearchParams({ button }), redirect: 'manual' });
  }
  await phone.reads('Your membership ended');
  await phone.browser.screenshot('course-ended');
  await phone.close();
  await earlierCustomer.goto(lessonLink);
  await earlierCustomer.watches();
});

step('the leaked copy names its customer, who loses the picture', async () => {
  await tess.open('Videos', first);
  await guide.see(page, 'Leaks');
  await studio.upload(inFolder('leak.mp4'), says('Trace a copy'));
  await tess.reads('The copy came from Jörg Möller');
  await page.getByRole('button', { name: 'Cancel order' }).waitFor();
  await page.getByRole('region', { name: 'Leaks' }).screenshot({ path: await guide.pathOf('course-leak') });
  await tess.press('Cancel order');
  await tess.press('Cancel the order');
  await earlierCustomer.reads('This pass was cancelled or replaced');
  guide.assertFollowed();
  assert.deepEqual(studio.faults, []);
});
