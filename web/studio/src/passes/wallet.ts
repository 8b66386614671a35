// Sends transactions with the creator's browser wallet.
import { WalletError } from '../../../player/src/signin/walleterror';
import type { Wallet } from '../../../player/src/signin/wallets';
import { short } from '../../../player/src/text/short';
import { t } from '../lang';
import { money, type Schemas, same } from './pass';

type Transaction = Schemas['Transaction'];
type Receipt = { status: string; blockNumber: string | null; blockHash: string | null };

const mostPolls = 600; // of a receipt, one each second

/** An account of a wallet, on one chain. */
export class Sender {
  private constructor(
    private readonly wallet: Wallet,
    private readonly chain: number,
    readonly account: string,
  ) {}

  /** Asks for the account, which must be `as` if that is given, and switches the wallet to the chain. */
  static async connect(wallet: Wallet | undefined, chain: number, as?: string): Promise<Sender> {
    if (!wallet) throw new Error(t('Open this page in a browser that has your wallet.'));
    const sender = new Sender(wallet, chain, await wallet.address());
    if (as && !same(as, sender.account)) {
      throw new Error(t('Only {account} can do this. Switch your wallet to that account.', { account: short(as) }));
    }
    if ((await wallet.chain?.()) !== chain) await sender.ask('wallet_switchEthereumChain', { chainId: sender.chainId });
    if ((await wallet.chain?.()) !== chain) throw new Error(t('Switch your wallet to the chain of this pass.'));
    return sender;
  }

  private get chainId(): string {
    return `0x${this.chain.toString(16)}`;
  }

  private async ask<T = string>(method: string, ...params: unknown[]): Promise<T> {
    return (await this.wallet.request?.(method, params)) as T;
  }

  async exists(contract: string): Promise<boolean> {
    return (await this.ask('eth_getCode', contract, 'latest')) !== '0x';
  }

  /** Whether a contract would accept a transaction. */
  async accepts({ to, data }: Transaction): Promise<boolean> {
    try {
      await this.ask('eth_call', { from: this.account, to, data }, 'latest');
    } catch (e) {
      if (e instanceof WalletError && e.why === 'broken') return false;
      throw e;
    }
    return this.exists(to);
  }

  /** Sends transactions in order, and waits for each. It sends none unless all would succeed and can be paid. */
  async send(...all: Transaction[]): Promise<void> {
    const calls = all.map(({ to, data }) => ({ from: this.account, to, data }));
    let gas = 0n;
    for (const call of calls) gas += BigInt(await this.ask('eth_estimateGas', call));
    const fees = gas * BigInt(await this.ask('eth_gasPrice'));
    if (calls.length > 1 && fees > BigInt(await this.ask('eth_getBalance', this.account, 'latest'))) {
      throw new Error(t('Your wallet needs about {amount} for the fees.', { amount: money(fees, this.chain) }));
    }
    for (const call of calls)
      await this.mined(await this.ask('eth_sendTransaction', { ...call, chainId: this.chainId }));
  }

  /** The receipt of a transaction, once its block exists. Base gives one earlier, when calls do not see its effects yet. */
  private async receipt(hash: string): Promise<Receipt | null> {
    const receipt = await this.ask<Receipt | null>('eth_getTransactionReceipt', hash);
    if (!receipt?.blockNumber || Number(receipt.blockHash) === 0) return null;
    const head = await this.ask('eth_blockNumber').catch(() => null); // not all wallets tell
    return head && BigInt(head) < BigInt(receipt.blockNumber) ? null : receipt;
  }

  private async mined(hash: string): Promise<void> {
    for (let i = 0; i < mostPolls; i++) {
      const receipt = await this.receipt(hash).catch(() => null);
      if (receipt && Number(receipt.status) === 1) return;
      if (receipt) throw new Error(t('The blockchain refused the transaction.'));
      await new Promise((done) => setTimeout(done, 1_000));
    }
    throw new Error(t('The transaction is still pending. Try again once your wallet shows it as confirmed.'));
  }
}
