// Buys another pass on the home page, after a membership has ended. Loaded on the first press.
import { type ClaimStatus, problemOf, request, type SaleOffer } from '../api/api';
import { failureText } from '../pass/failure';
import { t } from '../lang';
import { currentSale, pay } from '../pass/pay';
import { type Checkout, pause, slowText } from '../pass/purchase';
import type { Wallet } from '../signin/wallets';
import { salesOf } from '../pass/offertexts';
import type { Library } from './library';
import type { Say } from './passes';

export interface Shop {
  wallet(): Promise<Wallet | undefined>;
  account: string;
  /** Reads the viewer's sales again. Rejects if the edge does not tell. */
  sales(): Promise<SaleOffer[]>;
  /** Whether the pass has arrived, as of the last call of `sales`. */
  hasArrived(): boolean;
}

export function shopFor(sale: SaleOffer, account: string, wallet: Shop['wallet']): Shop {
  let library: Library | undefined;
  const isSold = (s: { chain: number; contract: string }): boolean =>
    s.chain === sale.chain && s.contract === sale.pass;
  return {
    account,
    wallet,
    async sales() {
      const resp = await request('GET', '/v1/library');
      if (!resp.ok) throw await problemOf(resp);

      library = (await resp.json()) as Library;
      if (library.passes.some((p) => isSold(p) && p.partial)) throw new Error('the sales were not read');
      return library.passes.flatMap((p) => salesOf(p) ?? []);
    },
    hasArrived: () => !!library?.passes.some((p) => isSold(p) && !p.ended),
  };
}

const mostChecks = 40;

async function call(method: string, path: string, body?: unknown): Promise<ClaimStatus> {
  const headers: Record<string, string> = body ? { 'Content-Type': 'application/json' } : {};
  const resp = await request(method, path, headers, body ? JSON.stringify(body) : undefined);
  if (!resp.ok) throw await problemOf(resp);
  return (await resp.json()) as ClaimStatus;
}

const checkoutOf = (shop: Shop, { name }: Wallet, say: Say): Checkout => ({
  video: '',
  readSale: async (contract) => (await shop.sales()).find((s) => s.contract === contract),
  hasPass: async () => shop.hasArrived(),
  call,
  isWaiting: () => !shop.hasArrived(),
  asks: () => say(t('Answer it in {wallet}. Its window may be behind this one.', { wallet: name })),
  onItsWay: (detail) => say(detail || t('Your pass is on its way')),
  slow: (run) => say(slowText(), run && { label: t('My wallet shows no payment: pay now'), action: 'pay-again', run }),
});

/** Returns false if the purchase has failed, after saying why. With true, the caller reads the library again. */
export async function buy(shop: Shop, shown: SaleOffer, say: Say): Promise<boolean> {
  let sale: SaleOffer | undefined;
  try {
    const wallet = await shop.wallet();
    if (!wallet?.request)
      throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));

    // The page may be old: the pass has lost its videos, or was bought in another tab.
    const page = checkoutOf(shop, wallet, say);
    sale = await currentSale(page, shown.contract);
    if (shop.hasArrived()) return true;
    if (!sale) throw new Error(t('This pass cannot be bought right now. Try again later.'));
    if (sale.taken <= shown.taken) await pay(page, sale, wallet, shop.account);

    // Until the library has the pass, it would offer the sale again.
    page.onItsWay();
    for (let i = 0; i < mostChecks && page.isWaiting(); i++) {
      await pause();
      await shop.sales().catch(() => undefined);
    }
    return true;
  } catch (e) {
    say(failureText(e, sale ?? shown));
    return false;
  }
}
