// A browser with a wallet whose answers the test gives.
import { createRequire } from 'node:module';
import { openBrowser } from './chromium.mjs';

const { privateKeyToAccount } = createRequire(new URL('../../web/package.json', import.meta.url))('viem/accounts');

/** Runs in the page: a wallet whose answers the test gives. One that does not announce itself only sets window.ethereum. */
export function install({ name, announces, flags }) {
  const provider = {
    ...flags,
    async request({ method, params }) {
      const { result, rejection } = await window.walletAsked(method, params ?? []);
      if (rejection) throw rejection; // a plain object, as wallets reject
      return result;
    },
  };
  if (!announces) window.ethereum = provider;
  const detail = Object.freeze({ info: { uuid: name, name, icon: '' }, provider });
  const announce = () => announces && window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail }));
  window.addEventListener('eip6963:requestProvider', announce);
}

/**
 * Opens a browser that has one wallet, or none, and no demo wallets. `answers` has the wallet's
 * answers by method; a function can change from call to call.
 */
export async function openWithWallet(demo, wallet, answers = {}, context = {}) {
  const browser = await openBrowser({ ...demo, context });
  const { page } = browser;
  await browser.context.route('**/demo/config.json', (r) => r.fulfill({ status: 404, json: {} }));
  const asked = [];
  const sign = async ([message, address]) => {
    const { key } = demo.wallets.find((w) => w.address.toLowerCase() === address.toLowerCase());
    return { result: await privateKeyToAccount(key).signMessage({ message: { raw: message } }) };
  };
  const all = { eth_chainId: () => ({ result: `0x${demo.chain_id.toString(16)}` }), eth_getCode: () => ({ result: '0x' }), personal_sign: sign, ...answers };
  await page.exposeFunction('walletAsked', (method, params) => {
    asked.push({ method, params });
    return all[method] ? all[method](params) : { rejection: { code: -32601, message: `no method ${method}` } };
  });
  if (wallet) await page.addInitScript(install, wallet);
  return { browser, page, asked };
}
