// One purchase is one payment. The gate wants 8 confirmations, as on Polygon, and receipts come early, as on Base.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { before, test } from 'node:test';
import { clientOf, closeAll } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { insist, LossyBuyer } from './lossy.mjs';
import { setBlockTime, setEarlyReceipts } from './provider.mjs';
import { day, eventually, inspect, Shop } from './shop.mjs';

const { parseEther } = createRequire(new URL('../../web/package.json', import.meta.url))('viem');
const { abi } = JSON.parse(await readFile(new URL('../../contracts/abi/Dollar.json', import.meta.url)));
const demo = runningDemo();
const shop = new Shop(demo);
const bank = clientOf(demo, demo.wallets[0].key);
const atOnce = 8;
const funds = 50_000_000n;
const ways = {
  'a signature': { price: { amount: '9000000', symbol: 'USDC' } },
  'an approval': { price: { amount: '500000', symbol: 'USDC' } }, // too cheap to be sponsored
  'the coin': { price_wei: String(parseEther('0.02')) },
};
const sales = {};
let pass;
let dollar;

const balanceOf = (address, who) => bank.readContract({ address, abi, functionName: 'balanceOf', args: [who] });
const countOf = (address, blockTag) => bank.getTransactionCount({ address, blockTag });

before(async () => {
  const chain = demo.chain_id;
  pass = await shop.createPass('Club', 30 * day);
  dollar = (await shop.api('GET', `/v1/passes/${pass}`)).currencies[0].token;
  for (const [way, terms] of Object.entries(ways)) sales[way] = await shop.sell(pass, { number: 200, ...terms });
  await shop.api('PUT', `/v1/videos/${demo.video}/gate`, {
    erc5643: { chain, contract: pass },
    confirmations: { [chain]: 8 },
  });
  await setBlockTime(demo, 3);
  await setEarlyReceipts(demo, true);
});

/** Buyers who could afford several passes. */
async function buyers(count) {
  const all = Array.from({ length: count }, () => new LossyBuyer(demo));
  let nonce = await countOf(bank.account.address, 'pending');
  for (const { address } of all) {
    await bank.sendTransaction({ to: address, value: parseEther('0.2'), chain: null, nonce: nonce++ });
    await bank.writeContract({
      address: dollar,
      abi,
      functionName: 'mint',
      args: [address, funds],
      chain: null,
      nonce: nonce++,
    });
  }
  await eventually('the buyers have money', async () => (await countOf(bank.account.address, 'latest')) === nonce);

  for (const b of all) await b.signIn();
  return all;
}

async function assertOnePayment(b, way, what) {
  await eventually(
    'nothing is pending',
    async () => (await countOf(b.address, 'latest')) === (await countOf(b.address, 'pending')),
  );
  assert.equal(await balanceOf(pass, b.address), 1n, `passes: ${what}`);
  assert.equal(funds - (await balanceOf(dollar, b.address)), BigInt(ways[way].price?.amount ?? 0), `paid: ${what}`);
}

/** Runs some stories at once, each with a buyer of its own who must end up having paid once. */
async function play(way, stories) {
  await shop.offer(demo.video, sales[way]);
  const entries = Object.entries(stories);
  const all = await buyers(entries.length);
  const run = async ([what, story], i) => {
    await story(all[i]).catch((cause) => assert.fail(new Error(what, { cause })));
    await assertOnePayment(all[i], way, what);
  };
  try {
    await Promise.all(entries.map(run));
  } finally {
    await closeAll(all);
  }
}

async function reloadAndInsist(b) {
  await b.watch.page.reload();
  await insist(b.watch);
}

const interruptions = {
  async 'two tabs at once'(b) {
    await Promise.all([b.watch, await b.openTab()].map(insist));
  },
  async 'a reload while the payment is pending'(b) {
    await b.watch.press('get-pass');
    await b.watch.page.getByText('It takes one or two blocks').first().waitFor();
    await reloadAndInsist(b);
  },
  async 'a reload before the confirmations, in a browser that forgets'(b) {
    await b.watch.press('get-pass');
    await eventually('the pass is minted', () => balanceOf(pass, b.address));
    await b.watch.page.getByText('Your pass is almost there').first().waitFor();
    await b.watch.page.evaluate(() => localStorage.clear());
    await reloadAndInsist(b);
  },
  async 'a reload while the wallet is in front'(b) {
    let release;
    const isReloaded = new Promise((done) => {
      release = done;
    });
    for (const method of ['eth_signTypedData_v4', 'eth_sendTransaction']) {
      const answer = b.answers[method];
      b.answers[method] = (params) => isReloaded.then(() => answer(params));
    }

    await b.watch.press('get-pass');
    await eventually('the wallet is asked', () => b.prompted);
    await b.watch.page.reload();
    release();
    await insist(b.watch);
  },
};

for (const way of Object.keys(ways)) {
  let exchanges = [];

  test(`with ${way}, reloads and two tabs pay once`, async () => {
    const undisturbed = async (b) => {
      b.begin();
      await b.watch.press('get-pass');
      await b.watch.page.getByText('Your pass is almost there').first().waitFor({ timeout: 120_000 });
      await b.watch.awaitState('active');
      assert.equal(b.prompted, way === 'an approval' ? 2 : 1);
      exchanges = [...b.exchanges];
    };
    await play(way, { undisturbed, ...interruptions });
  });

  test(`with ${way}, each request and each answer is lost in turn`, async (t) => {
    const lost = [];
    const losing = (name, part) => async (b) => {
      b.begin({ name, part });
      await insist(b.watch);
      if (!b.loss) lost.push(name);
    };
    const stories = exchanges.flatMap((name) =>
      ['request', 'answer'].map((part) => [`${part} of ${name}`, losing(name, part)]),
    );
    for (let i = 0; i < stories.length; i += atOnce) await play(way, Object.fromEntries(stories.slice(i, i + atOnce)));

    // Which polls occur depends on when a block comes, but those that move money always do.
    const paying = lost.filter((name) => /POST claims|eth_s/.test(name));
    assert.equal(paying.length, way === 'the coin' ? 2 : 4);
    t.diagnostic(`${lost.length} losses in ${stories.length} purchases: ${exchanges.join('; ')}`);
  });
}

test('a buyer whose wallet gave no answer is sent there, and can pay if nothing was sent', async () => {
  const unanswered = async (b) => {
    const { page } = b.watch;
    b.begin({ name: 'eth_sendTransaction after 0 prompts', part: 'request' });
    await b.watch.press('get-pass');
    await page.getByText('Your wallet has not said whether it sent the payment').first().waitFor();
    await inspect(page, 'payonce-unanswered');
    await page.getByRole('button', { name: 'My wallet shows no payment: pay now' }).waitFor({ timeout: 120_000 });
    await inspect(page, 'payonce-again');
    await insist(b.watch);
  };
  await play('the coin', { unanswered });
});
