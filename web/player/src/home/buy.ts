// Buys another pass on the home page, after a membership has ended. Loaded on the first press.
import { type ClaimStatus, problemOf, request, type SaleOffer } from '../api/api';
import { failureText } from '../pass/failure';
import { t } from '../lang';
import { switchTo } from '../pass/network';
import { Purchase, slowText } from '../pass/purchase';
import { payInToken } from '../pass/token';
import type { Wallet } from '../signin/wallets';

export interface Shop {
  wallet(): Promise<Wallet | undefined>;
  account: string;
  /** Reads the viewer's sales again. Undefined if the edge does not tell. */
  sales(): Promise<SaleOffer[] | undefined>;
  /** Whether the pass has arrived, as of the last call of `sales`. */
  hasArrived(): boolean;
}

const askEvery = 4_000; // ms
const mostChecks = 60;

async function call(method: string, path: string, body?: unknown): Promise<ClaimStatus> {
  const headers: Record<string, string> = body ? { 'Content-Type': 'application/json' } : {};
  const resp = await request(method, path, headers, body ? JSON.stringify(body) : undefined);
  if (!resp.ok) throw await problemOf(resp);
  return (await resp.json()) as ClaimStatus;
}

/** Returns false if the purchase has failed, after saying why. With true, the caller reads the library again. */
export async function buy(shop: Shop, sale: SaleOffer, say: (text: string) => void): Promise<boolean> {
  let sales: SaleOffer[] | undefined;
  const refresh = async (): Promise<void> => {
    sales = (await shop.sales()) ?? sales;
  };
  let timer = 0;
  try {
    const wallet = await shop.wallet();
    if (!wallet?.request)
      throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));

    // The page may be old: the pass has lost its videos, or was bought in another tab.
    await refresh();
    if (shop.hasArrived()) return true;
    if (sales?.every((s) => s.contract !== sale.contract))
      throw new Error(t('This pass cannot be bought right now. Try again later.'));

    const page = {
      get video() {
        return sales?.find((s) => s.contract === sale.contract)?.claim?.video ?? sale.claim?.video ?? '';
      },
      call,
      sales: () => sales,
      refresh,
      isWaiting: () => !shop.hasArrived(),
      asks: () => say(t('Answer it in {wallet}. Its window may be behind this one.', { wallet: wallet.name })),
      onItsWay() {
        say(t('Your pass is on its way'));
        timer = window.setInterval(refresh, askEvery);
      },
      waitsFor: say,
      slow: () => say(slowText()),
    };
    if (sale.price) {
      await payInToken(page, sale, wallet, shop.account);
      // Until the edge has the block, it would offer the sale again.
      for (let i = 0; i < mostChecks && page.isWaiting(); i++)
        await new Promise((done) => setTimeout(done, askEvery / 4));
      return true;
    }
    page.asks();
    await switchTo(wallet, sale.chain);
    const purchase = new Purchase(page, sale, wallet, shop.account);
    const hash = await purchase.send();
    page.onItsWay();
    await purchase.follow(hash, page.slow);
    return true;
  } catch (e) {
    say(failureText(e, sale));
    return false;
  } finally {
    clearInterval(timer);
  }
}
