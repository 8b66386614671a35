// Reads and transfers passes on the demo's chain, signed in the page.
import { createPublicClient, createWalletClient, defineChain, http, parseAbi, parseAbiItem, type Address } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import type { DemoConfig } from '../api/api';
import type { Wanted } from './rule';
import { short } from '../text/short';

const abi = parseAbi([
  'function name() view returns (string)',
  'function ownerOf(uint256 tokenId) view returns (address)',
  'function transferFrom(address from, address to, uint256 tokenId)',
]);
const transfer = parseAbiItem('event Transfer(address indexed from, address indexed to, uint256 indexed tokenId)');

const maxName = 60; // characters; anybody can name a contract
const maxTokens = 100; // whose owners are read, one request each

export type DemoWallet = DemoConfig['wallets'][number];

/** A wallet of the demo, and its passes that the rule asks for. */
export interface Holding {
  wallet: DemoWallet;
  ids: bigint[];
}

export class Passes {
  private readonly chain;
  private readonly reader;

  constructor(private readonly demo: DemoConfig) {
    const rpc = new URL(demo.rpc, location.href).href;
    this.chain = defineChain({ id: demo.chain_id, name: 'dev chain', nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 }, rpcUrls: { default: { http: [rpc] } } });
    this.reader = createPublicClient({ chain: this.chain, transport: http(rpc), pollingInterval: 100, cacheTime: 0 });
  }

  /** The name of a contract, or its short address if it has none. */
  async name(address: Address): Promise<string> {
    const name = await this.reader.readContract({ address, abi, functionName: 'name' }).catch(() => '');
    const letters = [...name.replace(/\p{Bidi_Control}/gu, '').trim()];
    return letters.length > maxName ? `${letters.slice(0, maxName).join('')}…` : letters.join('') || short(address);
  }

  async holdings({ contract: address, ids }: Wanted): Promise<Holding[]> {
    const { wallets } = this.demo;
    const candidates = ids && ids.length <= maxTokens ? ids.map(BigInt) : (await this.received(address)).filter((id) => ids?.includes(String(id)) ?? true).slice(-maxTokens);
    const owners = await Promise.all(candidates.map((id) => this.ownerOf(address, id)));
    return wallets.map((wallet) => ({ wallet, ids: candidates.filter((_, i) => owners[i]?.toLowerCase() === wallet.address.toLowerCase()) }));
  }

  /** The tokens that the demo's wallets have ever received. */
  private async received(address: Address): Promise<bigint[]> {
    const logs = await this.reader.getLogs({ address, event: transfer, args: { to: this.demo.wallets.map((w) => w.address) }, fromBlock: 0n, strict: true });
    return [...new Set(logs.map((l) => l.args.tokenId))];
  }

  /** Undefined for a token that does not exist. */
  private async ownerOf(address: Address, id: bigint): Promise<Address | undefined> {
    try {
      return await this.reader.readContract({ address, abi, functionName: 'ownerOf', args: [id] });
    } catch (e) {
      if (e instanceof Error && /revert|returned no data/.test(e.message)) return undefined;
      throw e;
    }
  }

  /** Sends a pass to a wallet, from another one of the demo that holds it now. Returns the block. */
  async send(wanted: Wanted, to: DemoWallet): Promise<bigint> {
    const from = (await this.holdings(wanted)).find((h) => h.wallet !== to && h.ids.length > 0);
    const id = from?.ids[0];
    if (!from || id === undefined) throw new Error('No other wallet of the demo holds the pass.');
    const signer = createWalletClient({ account: privateKeyToAccount(from.wallet.key), chain: this.chain, transport: http() });
    const hash = await signer.writeContract({ address: wanted.contract, abi, functionName: 'transferFrom', args: [from.wallet.address, to.address, id] });
    const receipt = await this.reader.waitForTransactionReceipt({ hash, timeout: 30_000 });
    if (receipt.status !== 'success') throw new Error('The transfer was reverted.');
    return receipt.blockNumber;
  }
}
