// Customers on phones, with passkeys or a wallet, and a creator with a wallet.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { authenticator, passwordManager } from './authenticator.mjs';
import { openWithWallet } from './mockwallet.mjs';
import { phone } from './shop.mjs';
import { StudioPage } from './studiopage.mjs';
import { loop, WatchPage } from './watchpage.mjs';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { generatePrivateKey, privateKeyToAccount } = load('viem/accounts');
const { createWalletClient, http, parseEther, publicActions } = load('viem');

/** A phone without a wallet. */
export async function openPhone(demo, { credentials = [], options = {}, quirks, context = phone, noAPI = false } = {}) {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const { browser, page } = await openWithWallet(demo, undefined, {}, { ...context, permissions });
  if (quirks) await page.addInitScript(passwordManager, quirks);
  if (noAPI) await page.addInitScript(() => delete window.PublicKeyCredential);
  const watch = new WatchPage(page);
  await watch.observe();
  const buttons = page.locator(':is(main, #overlay) .button:visible');
  const d = {
    browser,
    page,
    watch,
    keys: await authenticator(page, credentials, options),
    press: (name) => buttons.filter({ hasText: name }).click(),
    reads: (text) => page.getByText(text).first().waitFor(),
    calls: () => page.evaluate(() => window.manager.calls),
    clipboard: () => page.evaluate(() => navigator.clipboard.readText()),
    /** Waits for the first of these buttons, which must be the main one, and allows no others in the card. */
    async offers(...labels) {
      await page.locator('.main:visible', { hasText: labels[0] }).waitFor();
      const inCard = page.locator(':is(#overlay, #locked) .button:visible');
      const within = (await page.locator('#overlay').count()) > 0 ? inCard : buttons;
      assert.deepEqual(await within.allInnerTexts(), labels);
    },
    async readsNoWallet() {
      assert.doesNotMatch(await page.locator('body').ariaSnapshot(), /wallet/i);
    },
    async claims(url, button = 'Claim with a new passkey') {
      await page.goto(url);
      await d.press(button);
      await d.reads('The pass is on your passkey');
    },
    /** Goes from a claimed link to the picture. `otherWays` are offered after the passkey. */
    async watches(title = 'First Light', ...otherWays) {
      await d.press(`Watch “${title}`);
      await page.locator('.main:visible', { hasText: 'Sign in with a passkey' }).waitFor();
      const purchase = await page.locator('#locked [data-action^="offer"]').allInnerTexts();
      await d.offers('Sign in with a passkey', ...otherWays, ...purchase);
      await d.press('Sign in with a passkey');
      await watch.awaitState('active');
      await loop(page);
    },
  };
  return d;
}

export const purse = { name: 'Purse', announces: true };

export const clientOf = (demo, key = generatePrivateKey()) =>
  createWalletClient({ account: privateKeyToAccount(key), transport: http(demo.rpc), pollingInterval: 200 }).extend(publicActions);

/** What the wallet of a buyer answers. Its transactions wait for `beforeSending`. */
export function answersOf(client, beforeSending = () => undefined) {
  const { address } = client.account;
  const read = (method) => async (params) => ({ result: await client.request({ method, params }) });
  return {
    eth_requestAccounts: () => ({ result: [address] }),
    personal_sign: async ([raw]) => ({ result: await client.signMessage({ message: { raw } }) }),
    eth_signTypedData_v4: async ([, typed]) => ({ result: await client.account.signTypedData(JSON.parse(typed)) }),
    eth_getTransactionReceipt: read('eth_getTransactionReceipt'),
    eth_getTransactionByHash: read('eth_getTransactionByHash'),
    eth_getTransactionCount: read('eth_getTransactionCount'),
    eth_blockNumber: read('eth_blockNumber'),
    async eth_sendTransaction([{ to, data, value = 0 }]) {
      try {
        const prepared = await client.prepareTransactionRequest({ to, data, value: BigInt(value), chain: null });
        await beforeSending(prepared);
        return { result: await client.sendRawTransaction({ serializedTransaction: await client.account.signTransaction(prepared) }) };
      } catch (e) {
        return { rejection: { code: -32603, message: e.shortMessage } };
      }
    },
  };
}

/** A viewer with some wei, whose wallet does what `changes` say. */
export async function openBuyer(demo, changes = {}, beforeSending = () => undefined, context = phone, value = parseEther('1')) {
  const [client, bank] = [clientOf(demo), clientOf(demo, demo.wallets[1].key)];
  const { address } = client.account;
  if (value) await bank.waitForTransactionReceipt({ hash: await bank.sendTransaction({ to: address, value, chain: null }) });
  const answers = { ...answersOf(client, beforeSending), ...changes };
  const { browser, page, asked } = await openWithWallet(demo, purse, answers, context);
  const watch = new WatchPage(page);
  return {
    browser,
    page,
    watch,
    client,
    sent: () => asked.filter((a) => a.method === 'eth_sendTransaction').map((a) => a.params[0]),
    signed: () => asked.filter((a) => a.method === 'eth_signTypedData_v4'),
    reads: (text) => page.locator('#overlay', { hasText: text }).waitFor(),
    async signIn() {
      await watch.press('wallet:Purse');
      await watch.awaitState('denied');
      return this;
    },
  };
}

/** A browser whose wallet has the key of one of the demo's, and sends real transactions. With null, it is not installed yet. */
export async function openCreator(demo, { key, address }, wallet = purse) {
  const client = clientOf(demo, key);
  const answer = (promise) => promise.then((result) => ({ result }), (e) => ({ rejection: { code: -32603, message: e.details } }));
  const reads = ['call', 'estimateGas', 'gasPrice', 'getBalance', 'getCode', 'getTransactionReceipt'].map((m) => `eth_${m}`);
  const opened = await openWithWallet(demo, wallet, {
    ...Object.fromEntries(reads.map((method) => [method, (params) => answer(client.request({ method, params }))])),
    eth_requestAccounts: () => ({ result: [address] }),
    eth_sendTransaction: ([{ to, data, value = 0 }]) => answer(client.sendTransaction({ to, data, value: BigInt(value), chain: null })),
  });
  const sent = () => opened.asked.filter((a) => a.method === 'eth_sendTransaction').length;
  return { ...opened, client, sent, pages: new StudioPage(opened.page, demo) };
}

/** Closes the browsers of some customers, whose pages must have had no errors. */
export async function closeAll(customers) {
  await Promise.all(customers.map((c) => c.browser.close()));
  assert.deepEqual(
    customers.flatMap((c) => c.watch.faults),
    [],
  );
}
