// Wallets that can sign: those that announce themselves (EIP-6963), the one of a browser that only
// sets window.ethereum, and the demo's. The signing code of the demo's wallets is large and loaded
// on first use.
import type { DemoConfig } from '../api/api';
import { WalletError } from './walleterror';

export interface Wallet {
  id: string; // demo: the name; others: the uuid
  name: string;
  icon: string; // a data: URL, shown as an image only (EIP-6963)
  /** Whether the viewer must answer in a window of the wallet. */
  asks?: boolean;
  /** Requests the account. With `other`, the viewer chooses one in place of this address. */
  address(other?: string): Promise<string>;
  /** Signs with the account that address() returned, or with `account`. */
  sign(message: string, account?: string): Promise<string>;
  /** The chain that the wallet is on. Some wallets refuse messages that name another one. */
  chain?(): Promise<number | undefined>;
  account?: string; // of a demo wallet
  /** Sends another request (EIP-1193) to the wallet. */
  request?(method: string, params: unknown[]): Promise<unknown>;
  /** Describes a contract account; undefined for an account with a key. */
  contract?(account: string): Promise<ContractAccount | undefined>;
}

export interface ContractAccount {
  address: string;
  chain: number; // on which the contract is deployed
  needs: number; // required signatures, 1 if the contract does not tell
}

interface Provider {
  request(args: { method: string; params?: unknown[] }): Promise<unknown>;
}

interface Announced {
  info: { uuid: string; name: string; icon: string };
  provider: Provider;
}

/** The demo's wallets, whose keys the page gets from the edge. */
export function demoWallets(demo: DemoConfig): Wallet[] {
  return demo.wallets.map((w) => {
    return {
      id: w.name,
      name: w.name,
      icon: '',
      account: w.address,
      address: async () => w.address,
      chain: async () => demo.chain_id,
      async request(method, params) {
        const { answer } = await import('../demo/wallet');
        return answer(demo, w.key, method, params);
      },
      async sign(message) {
        const { privateKeyToAccount } = await import('viem/accounts');
        return privateKeyToAccount(w.key).signMessage({ message });
      },
    };
  });
}

/** Calls `found` for each wallet that announces itself, until `off`. */
export function discover(found: (w: Wallet) => void, off: AbortSignal, target: Window = window): void {
  const seen = new Set<string>();
  const announced = (e: Event): void => {
    const { info, provider } = (e as CustomEvent<Announced>).detail;
    if (!info?.uuid || seen.has(info.uuid)) return;
    seen.add(info.uuid);
    found(walletOf(info, provider));
  };
  target.addEventListener('eip6963:announceProvider', announced, { signal: off });
  target.dispatchEvent(new Event('eip6963:requestProvider'));
}

/** Flags by which providers in window.ethereum tell their names. Most of them also set isMetaMask. */
const flags = { isRabby: 'Rabby', isBraveWallet: 'Brave Wallet', isCoinbaseWallet: 'Coinbase Wallet', isTrust: 'Trust Wallet', isTrustWallet: 'Trust Wallet', isOkxWallet: 'OKX Wallet', isPhantom: 'Phantom', isMetaMask: 'MetaMask' };

/** The wallet in window.ethereum, for browsers whose wallet does not announce itself. */
export function injected(target: Window = window): Wallet | undefined {
  const provider = (target as { ethereum?: Provider & Record<string, unknown> }).ethereum;
  if (typeof provider?.request !== 'function') return undefined;
  const name = Object.entries(flags).find(([flag]) => provider[flag] === true)?.[1] ?? 'Your wallet';
  return walletOf({ uuid: 'injected', name, icon: '' }, provider);
}

function walletOf(info: Announced['info'], provider: Provider): Wallet {
  let account = '';
  const ask = async (method: string, params?: unknown[]): Promise<unknown> => {
    try {
      return await provider.request(params ? { method, params } : { method });
    } catch (e) {
      throw new WalletError(e);
    }
  };
  return {
    id: info.uuid,
    name: info.name,
    icon: info.icon.startsWith('data:image/') ? info.icon : '',
    asks: true,
    async address(other) {
      if (other) {
        await ask('wallet_requestPermissions', [{ eth_accounts: {} }]).catch((e: WalletError) => {
          if (e.why !== 'unsupported') throw e; // otherwise the viewer can still switch accounts in the wallet
        });
      }
      const accounts = (await ask('eth_requestAccounts')) as string[];
      account = accounts.find((a) => a.toLowerCase() !== other?.toLowerCase()) ?? accounts[0] ?? '';
      if (!account) throw new WalletError({ code: 4100 });
      return account;
    },
    async sign(message, as = account) {
      return (await ask('personal_sign', [hex(message), as])) as string;
    },
    chain: async () => Number(await ask('eth_chainId').catch(() => 0)) || undefined,
    request: ask,
    contract: (at) => contractAt(provider, at),
  };
}

const getThreshold = '0xe75235b8'; // of a Safe
const delegated = '0xef0100'; // EIP-7702: an account with a key that delegates to a contract's code

async function contractAt(provider: Provider, address: string): Promise<ContractAccount | undefined> {
  try {
    const code = (await provider.request({ method: 'eth_getCode', params: [address, 'latest'] })) as string;
    if (code === '0x' || code.startsWith(delegated)) return undefined;
    const chain = Number(await provider.request({ method: 'eth_chainId' }));
    const needs = await provider.request({ method: 'eth_call', params: [{ to: address, data: getThreshold }, 'latest'] }).catch(() => 1);
    return { address, chain, needs: Number(needs) || 1 };
  } catch {
    return undefined; // the wallet forwards no chain requests: treat it as an account with a key
  }
}

/** The UTF-8 bytes of a text in hex, as wallets expect them (EIP-1474). */
function hex(text: string): string {
  return `0x${Array.from(new TextEncoder().encode(text), (b) => b.toString(16).padStart(2, '0')).join('')}`;
}
