// The last payment that this browser has begun for a pass. It is noted before it leaves, so that a reload, another tab
// or a press after a lost answer follows it instead of paying again.
import type { SaleOffer } from '../api/api';

/** How long other tabs may need to see a write. */
const spreadsWithin = 500; // ms
/** Longer than the 15 minutes for which edges make a claim valid. */
const expiredAfter = 1_200_000; // ms

/** A signed claim, as the edge takes it. Sending it again is harmless. */
export interface SignedClaim {
  video: string;
  deadline: string;
  signature: unknown;
}

export interface Payment {
  /** When it began, by this device's clock. That also identifies it. */
  at: number;
  sale: string;
  /** How many passes the wallet had from that sale. The note stays when there are more, because a reorg can undo that. */
  taken: number;
  /** Missing for a transaction of the wallet. */
  claim?: SignedClaim;
  /** The claim's id or the transaction's hash, once an answer has told it. */
  id?: string;
}

export const hasExpired = ({ claim, at }: Payment): boolean => !!claim && Date.now() - at > expiredAfter;

/** Whether a payment at this sale may still succeed. */
export function hasUnfinishedPayment(sale: SaleOffer, account: string): boolean {
  const noted = new PaymentNote('purchase', sale, account).read();
  return !!noted && noted.sale === sale.contract && sale.open && sale.taken <= noted.taken && !hasExpired(noted);
}

/** For browsers that store nothing. */
const inMemory = new Map<string, Payment | undefined>();

export class PaymentNote {
  private readonly key: string;

  constructor(kind: 'purchase' | 'approval', sale: SaleOffer, account: string) {
    this.key = `streamgate:${kind}:${sale.chain}:${sale.pass ?? sale.contract}:${account}`.toLowerCase();
  }

  read(): Payment | undefined {
    if (inMemory.has(this.key)) return inMemory.get(this.key);
    try {
      return (JSON.parse(localStorage.getItem(this.key) ?? 'null') as Payment | null) ?? undefined;
    } catch {
      return undefined;
    }
  }

  /** Returns false, and changes nothing, if another payment than `was` has been noted. */
  replace(was: Payment | undefined, next: Payment | undefined): boolean {
    const noted = this.read();
    if (noted && noted.at !== was?.at) return false;

    try {
      if (next) localStorage.setItem(this.key, JSON.stringify(next));
      else localStorage.removeItem(this.key);
      inMemory.delete(this.key);
    } catch {
      inMemory.set(this.key, next);
    }
    return true;
  }

  /** Like `replace`, but of two tabs that call it at once, only one succeeds. */
  begin(was: Payment | undefined, next: Payment): Promise<boolean> {
    return new Promise((resolve) => {
      const write = (): Promise<void> => {
        resolve(this.replace(was, next));
        return new Promise((done) => setTimeout(done, spreadsWithin));
      };
      // Old browsers have no locks, and those that store nothing refuse them.
      void (navigator.locks?.request(this.key, write).catch(write) ?? write());
    });
  }
}
