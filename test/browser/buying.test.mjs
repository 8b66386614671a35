// Buyers with wallets, on phones. The chain makes a block every two seconds, so transactions wait in its pool.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { afterEach, before, test } from 'node:test';
import { closeAll, openBuyer } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { day, eventually, inspect, Shop } from './shop.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { parseEther } = load('viem');
const demo = runningDemo();
const shop = new Shop(demo);
const ourChain = `0x${demo.chain_id.toString(16)}`;
const price = parseEther('0.02');
const open = [];
let course;
let membership;

async function buyer(changes, beforeSending) {
  const b = await openBuyer(demo, changes, beforeSending);
  open.push(b);
  await b.watch.open(demo.play);
  return b;
}

async function offer(number) {
  const sale = await shop.sell(course, { price_wei: String(price), number });
  await shop.offer(demo.video, sale);
  return sale;
}

/** Returns a function that resolves once it has been called so often. */
function barrier(parties) {
  let resolve;
  const promise = new Promise((done) => {
    resolve = done;
  });
  let arrived = 0;
  return () => {
    if (++arrived === parties) resolve();
    return promise;
  };
}

/** Two buyers confirm the purchase of the last pass at the same moment. Returns the one who loses. */
async function race(changes) {
  await offer(1);
  const together = barrier(2);
  const both = [await (await buyer(changes, together)).signIn(), await (await buyer(changes, together)).signIn()];
  await Promise.all(both.map((b) => b.watch.press('get-pass')));
  const winner = await Promise.any(both.map((b) => b.watch.awaitState('active').then(() => b)));
  return both.find((b) => b !== winner);
}

before(async () => {
  [course, membership] = await Promise.all([shop.createPass('Yoga Course'), shop.createPass('Yoga Membership', 30 * day)]);
  await shop.gate(course, membership);
});

afterEach(() => closeAll(open.splice(0)));

test('each sale has its pass, duration and price, before the sign-in and on its button', async () => {
  const terms = (eth) => ({ price_wei: String(parseEther(eth)), number: 9 });
  await shop.offer(demo.video, ...(await Promise.all([shop.sell(course, terms('0.02')), shop.sell(membership, terms('0.003'))])));
  const b = await buyer();
  await b.reads('Yoga Course: 0.02 ETH, does not expire, 9 of 9 left');
  await b.reads('Yoga Membership: 0.003 ETH, valid for 30 days, 9 of 9 left');
  await inspect(b.page, 'buying-two-prices');
  await b.signIn();
  await b.page.getByRole('button', { name: 'Buy Yoga Course for 0.02 ETH (does not expire)' }).waitFor();
  await inspect(b.page, 'buying-two-buttons');
  await b.page.getByRole('button', { name: 'Buy Yoga Membership for 0.003 ETH (valid for 30 days)' }).click();
  await b.watch.awaitState('active');
  assert.deepEqual(
    b.sent().map((tx) => [tx.chainId, BigInt(tx.value)]),
    [[ourChain, parseEther('0.003')]],
  );
});

test('a wallet that does not switch chains is asked to send nothing', async () => {
  await offer(9);
  const refuse = (code) => () => ({ rejection: { code, message: 'no' } });
  const wallets = {
    'reports success': { chain: () => ({ result: '0x1' }), change: () => ({ result: null }) },
    'does not know the chain': { chain: () => ({ result: '0x1' }), change: refuse(4902) },
    'does not tell its chain': { chain: refuse(-32603), change: () => ({ result: null }) },
  };
  let now = { chain: () => ({ result: ourChain }) };
  const b = await buyer({ eth_chainId: () => now.chain(), wallet_switchEthereumChain: () => now.change() });
  await b.signIn();
  for (const [name, wallet] of Object.entries(wallets)) {
    now = wallet;
    await b.watch.press('get-pass');
    await b.watch.awaitState('claiming');
    await b.reads(`Nothing was sent. Switch your wallet to chain ${demo.chain_id}`);
    assert.deepEqual(b.sent(), [], `a wallet that ${name}`);
  }
  await inspect(b.page, 'buying-wrong-chain');

  const answers = ['0x1', '0x1']; // it reports the switch before it has switched
  now = { chain: () => ({ result: answers.shift() ?? ourChain }), change: () => ({ result: null }) };
  await b.watch.press('get-pass');
  await b.watch.awaitState('active');
});

test('of two buyers of the last pass, the loser learns why, and has lost only the fee', async () => {
  const loser = await race({});
  await loser.reads('The passes have just sold out. You paid only the network fee.');
  assert.equal(await loser.page.locator('[data-action="get-pass"]').count(), 0);
  assert.equal(await loser.page.locator('#overlay .main:visible').count(), 1);
  const spent = parseEther('1') - (await loser.client.getBalance(loser.client.account));
  assert.ok(spent > 0n && spent < price / 10n, `${spent} wei`);
  await inspect(loser.page, 'buying-lost-race');
});

test('so does one whose wallet gives no receipts', async () => {
  const loser = await race({ eth_getTransactionReceipt: undefined });
  await loser.reads('The passes have just sold out. You pay at most the network fee.');
});

test('a buyer whose page still offers the last pass pays nothing', async () => {
  await offer(1);
  const first = await (await buyer()).signIn();
  const mayEstimate = first.watch.awaitState('active');
  const reverted = () => mayEstimate.then(() => ({ rejection: { code: 3, message: 'execution reverted' } }));
  const late = await (await buyer({ eth_sendTransaction: reverted })).signIn();
  await late.watch.press('get-pass');
  await first.watch.press('get-pass');
  await late.reads('The passes have just sold out.');
  assert.equal(await late.page.locator('[data-action="get-pass"]').count(), 0);
});

test('a purchase that is stuck in the pool offers a way back, and is not sent again after a reload', async () => {
  await offer(9);
  const skipNonce = (tx) => {
    tx.nonce++;
  };
  const b = await buyer({}, skipNonce);
  await b.page.clock.install();
  await b.signIn();
  await b.watch.press('get-pass');
  await b.reads('Your pass is on its way');
  await b.page.clock.fastForward(60_000);
  await b.reads('Check the purchase in your wallet before you buy again.');
  await inspect(b.page, 'buying-slow');
  await b.watch.press('back');
  await b.watch.awaitState('denied');

  await b.page.reload();
  await b.reads('An earlier payment may still arrive.');
  await b.watch.press('get-pass');
  await b.reads('Your pass is on its way');
  assert.equal(b.sent().length, 1);
  await b.client.sendTransaction({ to: b.client.account.address, nonce: 0, chain: null });
  await eventually('the video plays', async () => (await b.watch.state()) === 'active');
});
