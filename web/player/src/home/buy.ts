// Buys another pass on the home page, after a membership has ended. Loaded on the first press.
import type { SaleOffer } from '../api/api';
import { failureText } from '../card/actions';
import { t } from '../lang';
import { switchTo } from '../pass/network';
import { Purchase, slowText } from '../pass/purchase';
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
    say(t('Answer it in {wallet}. Its window may be behind this one.', { wallet: wallet.name }));
    await switchTo(wallet, sale.chain);
    const purchase = new Purchase(
      { sales: () => sales, refresh, isWaiting: () => !shop.hasArrived() },
      sale,
      wallet,
      shop.account,
    );
    const hash = await purchase.send();
    say(t('Your pass is on its way'));
    timer = window.setInterval(refresh, askEvery);
    await purchase.follow(hash, () => say(slowText()));
    return true;
  } catch (e) {
    say(failureText(e, sale));
    return false;
  } finally {
    clearInterval(timer);
  }
}
