// Deploys passes on the demo's chain as anybody can: directly, without the command line's checks of a name.
import { createRequire } from 'node:module';

const load = createRequire(new URL('../../web/package.json', import.meta.url));
const { createWalletClient, http, publicActions } = load('viem');
const { privateKeyToAccount } = load('viem/accounts');
const { abi, bin: bytecode } = load('../contracts/abi/AccessPass.json');

/** Deploys a collection whose admin is `wallet`. Returns its gate, and `call`, which sends it a transaction. */
export async function deployPass(demo, wallet, name) {
  const account = privateKeyToAccount(wallet.key);
  const client = createWalletClient({ account, transport: http(demo.rpc), pollingInterval: 100 }).extend(publicActions);
  const mined = async (sent) => client.waitForTransactionReceipt({ hash: await sent });
  const args = [name, '', account.address];
  const { contractAddress: address } = await mined(client.deployContract({ abi, bytecode, args, chain: null }));
  const chain = demo.chain_id;
  return {
    gate: JSON.stringify({ erc721: { chain, contract: address }, confirmations: { [chain]: 1 } }),
    call: (functionName, ...args) => mined(client.writeContract({ address, abi, functionName, args, chain: null })),
  };
}
