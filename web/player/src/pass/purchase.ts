// One press of a button that gets a pass, and what the edge and the wallet know about it.
import type { ClaimStatus, SaleOffer } from '../api/api';
import { t } from '../lang';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { type Payment, PaymentNote } from './payment';

const askEvery = 1_500; // ms
const slowAfter = 45_000; // ms
const askSlowlyEvery = 6_000; // ms, because each question costs the operator a call to a provider
const followFor = 3_600_000; // ms; after that, the page shows the offer again
const walletTimeout = 6_000; // ms
/** How often the edge is asked why a payment has failed. It may be a few blocks behind the wallet. */
const causeChecks = 4;

export const pause = (ms = askEvery): Promise<void> => new Promise((done) => setTimeout(done, ms));

export const slowText = (): string =>
  t('This is taking longer than usual. Check the purchase in your wallet before you buy again.');

/** The page on which a viewer buys. Its questions to the edge reject if there is no answer. */
export interface Checkout {
  /** The video that offers the sale, unless its claim names one. */
  video: string;
  /** Describes a sale for this wallet, at the newest block. Undefined if it is not offered. */
  readSale(contract: string): Promise<SaleOffer | undefined>;
  /** Whether the wallet has what it needs, even without confirmations. Not older than the last `readSale`. */
  hasPass(): Promise<boolean>;
  /** Calls the edge as the viewer. */
  call(method: string, path: string, body?: unknown): Promise<ClaimStatus>;
  /** False once the pass has arrived, or the viewer has moved on. */
  isWaiting(): boolean;
  /** Shows that the wallet waits for an answer. */
  asks(): void;
  /** Shows that nothing is left to do but wait. */
  onItsWay(detail?: string): void;
  /** Says that it takes long. `payAgain` is given if the wallet knows of no transaction that is under way. */
  slow(payAgain?: () => void): void;
}

export interface Receipt {
  status?: string;
  blockHash?: string | null;
  blockNumber?: string;
}

export class Purchase {
  /** The one that the page shows. */
  private static current: Purchase | undefined;
  readonly note: PaymentNote;
  /** The sale as it was last read. */
  now: SaleOffer;
  private readsChain = true;

  constructor(
    readonly page: Checkout,
    readonly sale: SaleOffer,
    readonly wallet: Wallet,
    readonly account: string,
  ) {
    this.now = sale;
    this.note = new PaymentNote('purchase', sale, account);
    Purchase.current = this;
  }

  /** A payment that begins now. */
  newPayment(): Payment {
    return { at: Date.now(), sale: this.sale.contract, taken: this.sale.taken };
  }

  /** Has the page show this purchase, also if the viewer went back before answering the wallet. */
  show(detail?: string): void {
    Purchase.current = this;
    this.page.onItsWay(detail);
  }

  /** False once the sale has given this wallet a pass, or the viewer has moved on. */
  isAwaited(): boolean {
    return Purchase.current === this && this.page.isWaiting() && this.now.taken <= this.sale.taken;
  }

  /** Reads the sale again and again while the purchase is awaited, until `step` returns true. */
  async follow(step: (isSlow: boolean) => Promise<boolean>): Promise<void> {
    const began = Date.now();
    while (Date.now() - began < followFor) {
      const isSlow = Date.now() - began > slowAfter;
      if (!this.isAwaited() || (await step(isSlow))) return;

      await pause(isSlow ? askSlowlyEvery : askEvery);
      await this.refresh();
    }
    if (this.isAwaited()) throw new Error(slowText());
  }

  async refresh(): Promise<void> {
    this.now = (await this.page.readSale(this.sale.contract).catch(() => undefined)) ?? this.now;
  }

  /** Gives the edge time to see why a payment has failed: the sale has closed, or another payment has got the pass. */
  async awaitCause(): Promise<void> {
    for (let i = 0; i < causeChecks && this.isAwaited() && !this.whyOver(); i++) {
      if (i > 0) await pause();
      await this.refresh();
    }
  }

  /** Empty unless the sale has closed without giving this wallet a pass. */
  whyOver(): string {
    if (this.now.open || this.now.taken > this.sale.taken) return '';
    return this.now.sold >= this.now.supply ? t('The passes have just sold out.') : t('The sale has just ended.');
  }

  async transaction(hash: string | undefined): Promise<{ blockNumber?: string | null } | undefined> {
    return hash ? await this.read('eth_getTransactionByHash', hash) : undefined;
  }

  /** There may never be one: a Safe returns another hash, and speeding up changes it. */
  async receipt(hash: string | undefined): Promise<Receipt | undefined> {
    return hash ? await this.read<Receipt>('eth_getTransactionReceipt', hash) : undefined;
  }

  /** Base gives receipts before their block exists, and the block can still turn out otherwise. */
  async isInBlock({ blockHash, blockNumber }: Receipt): Promise<boolean> {
    if (Number(blockHash) === 0) return false;
    const head = await this.read<string>('eth_blockNumber');
    return !head || Number(head) >= Number(blockNumber ?? 0);
  }

  async hasReverted(hash: string | undefined): Promise<boolean> {
    const receipt = await this.receipt(hash);
    return !!receipt && Number(receipt.status ?? 1) === 0 && (await this.isInBlock(receipt));
  }

  /** Reads the chain through the wallet. Many that are connected by WalletConnect cannot do that. */
  async read<T>(method: string, ...params: string[]): Promise<T | undefined> {
    if (!this.readsChain) return undefined;
    try {
      return (
        ((await Promise.race([this.wallet.request?.(method, params), pause(walletTimeout)])) as T | null) ?? undefined
      );
    } catch (e) {
      const isUnsupported = e instanceof WalletError && e.why === 'unsupported';
      if (isUnsupported && method === 'eth_getTransactionReceipt') this.readsChain = false;
      return undefined;
    }
  }
}
