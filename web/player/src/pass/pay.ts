// Pays for a pass once. While an earlier payment may still succeed, a press follows that one.
import type { SaleOffer } from '../api/api';
import { t } from '../lang';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { together } from '../text/words';
import { approve } from './approval';
import { ClaimRefused, followClaim, sendClaim } from './claim';
import { lacksCoins, needsCoinsText } from './failure';
import { switchTo } from './network';
import { obstacleText } from './obstacles';
import { hasExpired, type Payment, PaymentNote } from './payment';
import { type Checkout, Purchase, pause } from './purchase';
import { followTransaction, sendTransaction } from './transaction';

const tries = 3;

/** How often the signature of an account was refused at a sale, as with some smart accounts. */
const refusals = new Map<string, number>();
const buyerOf = ({ sale, account }: Purchase): string => `${sale.chain}:${sale.contract}:${account}`;

/** Nothing is paid on the word of an old page, so this throws if the edge does not answer. */
async function insist<T>(ask: () => Promise<T>): Promise<T> {
  for (let i = 1; i <= tries; i++) {
    try {
      return await ask();
    } catch {
      if (i < tries) await pause();
    }
  }
  throw new Error(t('This pass cannot be bought right now. Try again later.'));
}

/** Reads a sale as it is now: the viewer may have topped up, approved, or bought on another device. */
export async function currentSale(page: Checkout, contract: string): Promise<SaleOffer | undefined> {
  return await insist(() => page.readSale(contract));
}

/** Returns when the wallet has its pass, or the viewer has moved on. The sale must come from `currentSale`. */
export async function pay(page: Checkout, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  const earlier = new PaymentNote('purchase', sale, account).read();
  const unfinished = earlier && (await saleOfUnfinished(page, earlier, sale));
  if ((await insist(page.hasPass)) || !page.isWaiting()) return;

  const purchase = new Purchase(page, unfinished ?? sale, wallet, account);
  try {
    const payment = unfinished ? earlier : await begin(purchase, earlier);
    if (payment?.claim) return await followClaim(purchase, payment, payment.claim);

    if (payment) {
      const paysAgain = await followTransaction(purchase, payment);
      if (!paysAgain) return;
      purchase.note.replace(payment, undefined);
    }
  } catch (e) {
    throw e instanceof ClaimRefused && sale.price ? offerOwnFee(purchase, e) : e;
  }

  // The buyer pays again, or another tab has been quicker.
  const again = purchase.isAwaited() && (await currentSale(page, sale.contract));
  if (again && again.taken === sale.taken) await pay(page, again, wallet, account);
}

/** The sale at which a payment may still succeed. It can be another one of the same pass. */
async function saleOfUnfinished(page: Checkout, payment: Payment, chosen: SaleOffer): Promise<SaleOffer | undefined> {
  if (hasExpired(payment)) return undefined;
  const sale = payment.sale === chosen.contract ? chosen : await currentSale(page, payment.sale);
  return sale?.open && sale.taken <= payment.taken ? sale : undefined;
}

/** Asks the wallet. Undefined if another payment has come first, or the viewer has moved on. */
async function begin(p: Purchase, earlier: Payment | undefined): Promise<Payment | undefined> {
  const { sale, page } = p;
  const hindrance = p.whyOver() || obstacleText(sale);
  if (hindrance || !sale.transaction) throw new Error(hindrance || t('The sale has just ended.'));

  page.asks();
  await switchTo(p.wallet, sale.chain); // wallets also refuse typed data of another chain
  if (signs(p)) return await sendClaim(p, earlier);

  try {
    for (const approval of sale.approvals ?? []) {
      await approve(p, approval);
      if (!p.isAwaited()) return undefined;
      page.asks();
    }
    return await sendTransaction(p, earlier);
  } catch (e) {
    const cannotPayFee = e instanceof WalletError && lacksCoins(e);
    if (cannotPayFee && sale.claim && !sale.price) return await sendClaim(p, earlier);
    if (cannotPayFee || sale.coins_wei === '0') refusals.delete(buyerOf(p));
    throw e;
  }
}

/** Whether the operator is asked to pay the fee. */
function signs(p: Purchase): boolean {
  const hasCoins = p.sale.coins_wei !== '0';
  if (!p.sale.claim) return false;
  if (!p.sale.price) return !hasCoins;

  // A wallet without coins signs once more, and then sends too: somebody else may pay its gas, as with a Safe.
  return (refusals.get(buyerOf(p)) ?? 0) < (hasCoins ? 1 : 2);
}

function offerOwnFee(p: Purchase, { message }: ClaimRefused): Error {
  refusals.set(buyerOf(p), (refusals.get(buyerOf(p)) ?? 0) + 1);
  if (!signs(p)) return new Error(together(message, t('Try again to pay the network fee yourself.')));
  return new Error(together(message, t('Try again, or pay the network fee yourself.'), needsCoinsText(p.sale)));
}
