// Sales for tokens. The chain makes a block every two seconds, so transactions wait in its pool.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { after, afterEach } from 'node:test';
import { promisify } from 'node:util';
import { answersOf, closeAll, openBuyer, openCreator } from './customers.mjs';
import { program, runningDemo } from './demo.mjs';
import { eventually, inspect, Shop } from './shop.mjs';
import { story } from './story.mjs';
import { makeFilm } from './studiopage.mjs';
import { loop } from './watchpage.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { decodeFunctionData, erc20Abi, parseEther } = load('viem');
const artefact = async (name) => JSON.parse(await readFile(new URL(`../../contracts/abi/${name}.json`, import.meta.url)));
const [Dollar, OddCoin, Collection] = await Promise.all(['Dollar', 'OddCoin', 'PassCollection'].map(artefact));
const run = promisify(execFile);
const demo = runningDemo();
const step = story();
const shop = new Shop(demo);
const [alice] = demo.wallets;
const film = await makeFilm('Steam bending', 4);
const inFolder = (name) => join(dirname(film), name);
const creator = await openCreator(demo, alice);
const { page, pages: studio, client: chain } = creator;
const name = `Ada's "Boats" <b>`;
const open = [];
let dollar;
let link;
let pass;

afterEach(() => closeAll(open.splice(0)));
after(async () => {
  await creator.browser.close();
  await rm(dirname(film), { recursive: true });
});

const see = (text) => page.getByText(text).first().waitFor();
const mined = async (hash) => chain.waitForTransactionReceipt({ hash: await hash });
const tell = (address, functionName, ...args) => mined(chain.writeContract({ address, abi: Dollar.abi, functionName, args, chain: null }));
const balanceOf = (address, who) => chain.readContract({ address, abi: erc20Abi, functionName: 'balanceOf', args: [who] });
const ask = (functionName, ...args) => chain.readContract({ address: pass, abi: Collection.abi, functionName, args });
const decoded = (uri) => JSON.parse(Buffer.from(uri.split(',')[1], 'base64'));

/** A viewer on a phone who has an amount of a token, at the refusal of a video. */
async function buyer({ token = dollar, amount = 20_000_000n, coins = 0n, at = link, changes = {} } = {}) {
  const b = await openBuyer(demo, changes, undefined, undefined, coins);
  open.push(b);
  b.address = b.client.account.address;
  await tell(token, 'mint', b.address, amount);
  await b.watch.open(at);
  return b;
}

step('a creator sells for 9 USDC, a wallet without ETH buys with one signature and watches, and the creator collects', async () => {
  await studio.signIn();
  await studio.upload(film);
  await page.getByText('Holders of a new pass').click();
  await page.getByLabel('What is it called?').fill(name);
  await studio.press('Create pass and publish');
  link = await page.getByRole('link', { name: 'See it as a stranger does' }).getAttribute('href');
  await page.getByRole('link', { name: 'Sell passes', exact: true }).click();
  [pass] = /0x\w{40}/.exec(page.url());
  dollar = (await shop.api('GET', `/v1/passes/${pass}`)).currencies[0].token;
  await studio.press('Sell passes');
  await page.getByLabel('Currency').selectOption('USDC');
  await page.getByLabel('Price in USDC').fill('9.0000001');
  await studio.press('Use Purse');
  await studio.press('Start the sale');
  await see('at most 6 decimals');
  await page.getByLabel('Price in USDC').fill('9');
  await studio.press('Start the sale');
  await see('Sell 100 passes for 9 USDC each?');
  await studio.review('stablecoin-sell');
  await studio.press('Confirm and start');
  await see('offered with 1 video');
  assert.equal(creator.sent(), 0, 'the operator pays');

  const b = await buyer();
  await b.reads(`${name}: 9 USDC, does not expire, 100 of 100 left`);
  await b.reads('The seller can take the pass back');
  await inspect(b.page, 'stablecoin-price');
  await b.signIn();
  await b.reads('one signature and no network fee');
  await inspect(b.page, 'stablecoin-offer');
  await b.page.getByRole('button', { name: `Buy ${name} for 9 USDC (does not expire)` }).click();
  await b.watch.awaitState('active');
  await loop(b.page);
  await b.watch.awaitFrames(5);
  assert.deepEqual([b.signed().length, b.sent().length], [1, 0]);
  assert.deepEqual([await balanceOf(dollar, b.address), await chain.getBalance({ address: b.address })], [11_000_000n, 0n]);

  await see('1 of 100 sold');
  await studio.review('stablecoin-sales');
  const before = await balanceOf(dollar, alice.address);
  await studio.press('Collect 9 USDC');
  await page.getByRole('button', { name: 'Collect' }).waitFor({ state: 'detached' });
  assert.equal((await balanceOf(dollar, alice.address)) - before, 9_000_000n);
});

step('wallets and marketplaces read the picture, the description, the link and the royalty', async () => {
  await run('ffmpeg', ['-v', 'error', '-i', film, '-frames:v', '1', inFolder('pass.png')]);
  await studio.upload(inFolder('pass.png'), 'Choose a picture');
  await page.locator('.pass-picture img').waitFor();
  await studio.press('Edit description and royalty');
  await page.getByLabel('Description').fill('Ten lessons,\n"all" for ever');
  await page.getByLabel('Royalty in percent').fill('7,5 %');
  await studio.press('Save');
  await see('your own wallet, which gets the royalty');
  await page.getByLabel('Wallet of the owner').fill(alice.address);
  await studio.review('stablecoin-profile');
  await studio.press('Save');
  await see('7.5 % of each resale');
  await page.getByText('Being written to the blockchain').waitFor({ state: 'detached' });

  const token = decoded(await ask('tokenURI', 100_001n));
  assert.deepEqual([token.name, token.description], [`${name} #100001`, 'Ten lessons,\n"all" for ever']);
  assert.equal(decoded(await ask('contractURI')).image, token.image);
  assert.deepEqual([await ask('owner'), await ask('royaltyInfo', 100_001n, 1000n)], [alice.address, [alice.address, 75n]]);
  const stranger = await buyer();
  const typeOf = async (url) => (await fetch(url, { credentials: 'omit' })).headers.get('content-type');
  assert.equal(await page.evaluate(typeOf, token.image), 'image/jpeg');
  await stranger.page.goto(token.external_url);
  assert.equal(new URL(stranger.page.url()).pathname, '/', 'the video is unlisted');
  assert.deepEqual(studio.faults, []);
});

step('a buyer who cannot pay is told before signing, and buys once they can', async () => {
  const b = await (await buyer({ amount: 8_999_999n })).signIn();
  const tooLittle = `This wallet has 8.999999 USDC on chain ${demo.chain_id}, and the pass costs 9 USDC.`;
  const isRefusedWith = async (text) => {
    await eventually(text, async () => {
      await b.watch.press('get-pass');
      await b.reads('You did not get the pass');
      return (await b.page.locator('#overlay').innerText()).includes(text);
    });
  };
  await b.reads(tooLittle);
  await inspect(b.page, 'stablecoin-too-little');
  await isRefusedWith(tooLittle);
  await tell(dollar, 'setPaused', true);
  await isRefusedWith('The issuer of USDC has stopped payments to this sale.');
  await tell(dollar, 'setPaused', false);
  await isRefusedWith(tooLittle);
  assert.deepEqual(b.signed(), []);
  await tell(dollar, 'mint', b.address, 1n);
  await eventually('the wallet is asked', async () => {
    if ((await b.watch.state()) === 'denied') await b.watch.press('get-pass');
    return b.signed().length > 0;
  });
  await b.watch.awaitState('active');
});

step('a wallet whose signature the token refuses pays with an approval of the exact price', async () => {
  const wrapped = () => ({ result: `0x${'11'.repeat(90)}` }); // as smart accounts with their own format sign
  const b = await (await buyer({ coins: parseEther('1'), changes: { eth_signTypedData_v4: wrapped } })).signIn();
  await b.watch.press('get-pass');
  await b.reads('Try again to pay the network fee yourself.');
  await inspect(b.page, 'stablecoin-refused-signature');
  await b.watch.press('get-pass');
  await b.reads('Once the approval is confirmed');
  await b.watch.awaitState('active');
  assert.equal(b.sent().length, 2);
  assert.equal(decodeFunctionData({ abi: erc20Abi, data: b.sent()[0].data }).args[1], 9_000_000n);
});

step('a token like USDT is sold from the command line, to a wallet with an old allowance and no receipts', async () => {
  await writeFile(inFolder('key'), alice.key, { mode: 0o600 });
  const flags = ['--rpc', demo.rpc, '--json', '--key-file', inFolder('key')];
  const contract = async (...args) => JSON.parse((await run(program, ['contract', ...args, ...flags])).stdout).contract;
  const odd = (await mined(chain.deployContract({ abi: OddCoin.abi, bytecode: OddCoin.bin, chain: null }))).contractAddress;
  const own = await contract('deploy', 'access-pass', '--name', 'Own Pass');
  const sale = await contract('sell', own, '--number', '5', '--price', '2,50 odd', '--token', odd);
  await shop.gate(own);
  await shop.offer(demo.video, sale);

  const poor = await (await buyer({ token: odd, at: demo.play })).signIn();
  await poor.watch.press('get-pass');
  await poor.reads('This wallet needs some ETH');

  const b = await buyer({ token: odd, at: demo.play, coins: parseEther('1'), changes: { eth_getTransactionReceipt: undefined } });
  await mined(b.client.writeContract({ address: odd, abi: OddCoin.abi, functionName: 'approve', args: [sale, 1n], chain: null }));
  await b.signIn();
  await b.page.getByRole('button', { name: 'Buy Own Pass for 2.5 ODD' }).click();
  await b.watch.awaitState('active');
  const approved = b.sent().slice(0, -1).map(({ data }) => decodeFunctionData({ abi: erc20Abi, data }).args[1]);
  assert.deepEqual(approved, [0n, 2_500_000n]);
  await contract('collect', sale);
  assert.equal(await balanceOf(odd, alice.address), 2_500_000n);
});

step('a member without ETH buys again in the library', async () => {
  const membership = await shop.createPass('Club', 20);
  await shop.api('PUT', `/v1/videos/${demo.video}/gate`, { erc5643: { chain: demo.chain_id, contract: membership } });
  await shop.offer(demo.video, await shop.sell(membership, { number: 9, price: { amount: '3000000', symbol: 'USDC' } }));
  const b = await (await buyer({ at: demo.play })).signIn();
  await b.watch.press('get-pass');
  await b.watch.awaitState('active');
  await b.page.locator('a.name').click();
  const held = b.page.locator('#held li', { hasText: 'Club' });
  await held.getByRole('button', { name: 'Buy Club for 3 USDC' }).click({ timeout: 90_000 });
  await held.getByText('Your access ends soon').waitFor();
  assert.deepEqual([b.signed().length, b.sent().length, await balanceOf(dollar, b.address)], [2, 0, 14_000_000n]);
});

step('a wallet without ETH pays with an approval if somebody else covers its gas', async () => {
  const cheap = await shop.createPass('Taster');
  await shop.gate(cheap);
  await shop.offer(demo.video, await shop.sell(cheap, { number: 9, price: { amount: '500000', symbol: 'USDC' } })); // not sponsored
  const withGasPaid = async (params) => {
    await mined(chain.sendTransaction({ to: b.address, value: parseEther('0.01'), chain: null }));
    return answersOf(b.client).eth_sendTransaction(params);
  };
  const b = await (await buyer({ at: demo.play, changes: { eth_sendTransaction: withGasPaid } })).signIn();
  await b.watch.press('get-pass');
  await b.watch.awaitState('active');
  assert.deepEqual([b.signed().length, b.sent().length], [0, 2]);
});

step('a signature still pays after the demo has skipped a day', async () => {
  await page.goto(demo.stripe);
  await Promise.all([page.waitForEvent('load'), studio.press('Skip a day')]);
  await eventually('the chain is ahead', async () => Number((await chain.getBlock()).timestamp) > Date.now() / 1000 + 3600);

  const b = await (await buyer()).signIn();
  await b.watch.press('get-pass');
  await b.watch.awaitState('active');
  assert.deepEqual([b.signed().length, b.sent().length], [1, 0]);
});
