// Answers requests (EIP-1193) in place of a wallet app, with a key of the demo.
import { createWalletClient, defineChain, type Hex, http } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import type { DemoConfig } from '../api/api';

export async function answer(demo: DemoConfig, key: Hex, method: string, params: unknown[]): Promise<unknown> {
  const account = privateKeyToAccount(key);
  if (method === 'eth_signTypedData_v4') return account.signTypedData(JSON.parse(params[1] as string));
  const rpc = new URL(demo.rpc, location.href).href;
  if (method.startsWith('eth_getTransaction')) return http(rpc)({}).request({ method, params });
  if (method !== 'eth_sendTransaction') throw Object.assign(new Error(`The demo's wallets do not support ${method}.`), { code: 4200 });
  const chain = defineChain({ id: demo.chain_id, name: 'dev chain', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 }, rpcUrls: { default: { http: [rpc] } } });
  const { to, data, value } = params[0] as { to: Hex; data: Hex; value: Hex };
  return createWalletClient({ account, chain, transport: http(rpc) }).sendTransaction({ to, data, value: BigInt(value) });
}
