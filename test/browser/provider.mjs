// Controls the provider through which a demo's nodes reach the chain. Wallets and `demo.rpc` reach it directly.
import { createRequire } from 'node:module';

const { createClient, http } = createRequire(new URL('../../web/package.json', import.meta.url))('viem');

const call = (demo, method, value) => createClient({ transport: http(demo.rpc) }).request({ method, params: [value] });

/** Sets the round trip to the provider. */
export const setProviderDelay = (demo, milliseconds) => call(demo, 'dev_setProviderDelay', milliseconds);

/** Makes all requests to the provider fail, or lets them through again. */
export const setProviderDown = (demo, isDown) => call(demo, 'dev_setProviderDown', isDown);

/** Gives pending transactions a receipt before their block exists, as Base does. Wallets see these receipts too. */
export const setEarlyReceipts = (demo, isOn) => call(demo, 'dev_setEarlyReceipts', isOn);

/** Sets the time between blocks. With 0, each transaction is mined at once. */
export const setBlockTime = (demo, seconds) => call(demo, 'dev_setBlockTime', seconds);
