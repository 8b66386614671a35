// Pays a price in a token: with one signature where the operator pays the fee, otherwise with an approval and a purchase.
import type { SaleOffer } from '../api/api';
import { words } from '../api/errors';
import { t } from '../lang';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { together } from '../text/words';
import { type Claims, claim } from './claim';
import { coinOf } from './coin';
import { chainName } from './chainname';
import { switchTo } from './network';
import { obstacleText } from './obstacles';
import { type Checkout, Purchase } from './purchase';

/** The page on which a viewer pays in a token. */
export interface TokenCheckout extends Checkout, Claims {
  /** Shows that the wallet waits for an answer. */
  asks(): void;
  /** Says what the page waits for. */
  waitsFor(text: string): void;
  /** Says that a transaction takes long. */
  slow(): void;
}

/** The sales and accounts whose signature has not worked, as with some smart accounts. They send transactions. */
const unsponsored = new Set<string>();

/** Returns when the pass has arrived, or the viewer has moved on. */
export async function payInToken(
  page: TokenCheckout,
  offered: SaleOffer,
  wallet: Wallet,
  account: string,
): Promise<void> {
  // The page may be old: the viewer has topped up, approved, or bought in another tab.
  await page.refresh();
  const sale = page.sales()?.find((s) => s.chain === offered.chain && s.contract === offered.contract) ?? offered;
  if (!page.isWaiting() || sale.taken > offered.taken) return;
  if (sale.obstacle) throw new Error(obstacleText(sale));
  if (!sale.transaction) throw new Error(t('The sale has just ended.'));

  const key = `${sale.chain}:${sale.contract}:${account}`;
  const signs = sale.claim && !unsponsored.has(key);
  const hasCoins = sale.coins_wei !== '0';
  const needsCoins = t('This wallet needs some {coin} on {chain} for the network fee.', {
    coin: coinOf(sale.chain),
    chain: chainName(sale.chain),
  });
  if (!signs && !hasCoins) throw new Error(needsCoins);
  page.asks();
  await switchTo(wallet, sale.chain);
  if (!signs) return await approveAndBuy(page, sale, wallet, account);
  try {
    await claim(page, sale, wallet, account);
  } catch (e) {
    if (e instanceof WalletError && e.why === 'declined') throw e;
    if (!hasCoins) throw new Error(together(words(e), t('Try again, or pay the network fee yourself.'), needsCoins));
    unsponsored.add(key);
    throw new Error(together(words(e), t('Try again to pay the network fee yourself.')));
  }
}

async function approveAndBuy(page: TokenCheckout, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  const purchase = new Purchase(page, sale, wallet, account);
  const waiting = (): void => page.waitsFor(t('Once the approval is confirmed, your wallet asks for the purchase.'));
  for (const approval of sale.approvals ?? []) {
    await purchase.approve(approval, waiting, page.slow);
    if (!purchase.isShown()) return;
    page.asks();
  }
  const hash = await purchase.send();
  page.onItsWay();
  await purchase.follow(hash, page.slow);
}
