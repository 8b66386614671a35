// A pass for a transaction of the wallet. The contract takes each one as a new purchase.
import type { WalletTransaction } from '../api/api';
import { t } from '../lang';
import { WalletError } from '../signin/walleterror';
import { together } from '../text/words';
import type { Payment } from './payment';
import type { Purchase } from './purchase';

/** A buyer who returns after so long need not wait before they can pay again. */
const abandonedAfter = 600_000; // ms

const isAbandoned = ({ at }: Payment): boolean => Date.now() - at > abandonedAfter;

/** With its chainId, a wallet that has changed chains meanwhile refuses the transaction. Returns the hash. */
export async function request({ wallet, account }: Purchase, transaction?: WalletTransaction): Promise<string> {
  return String(await wallet.request?.('eth_sendTransaction', [{ ...transaction, from: account }]));
}

/** After any other error, such as a timeout, the wallet may have sent the transaction, or may still do so. */
function wasNotSent(e: unknown): boolean {
  if (!(e instanceof WalletError) || /expired|time.?out|timed out/i.test(e.message)) return false;
  return e.why !== 'broken' || /insufficient|not enough|exceeds|revert|chain.?id/i.test(e.message);
}

/** Has the wallet pay, unless another tab has begun a payment since `earlier`. */
export async function sendTransaction(p: Purchase, earlier: Payment | undefined): Promise<Payment | undefined> {
  const payment = p.newPayment();
  if (!(await p.note.begin(earlier, payment))) return undefined;

  try {
    payment.id = await request(p, p.sale.transaction);
    p.note.replace(payment, payment);
  } catch (e) {
    if (!wasNotSent(e)) return payment;

    p.note.replace(payment, undefined);
    await p.refresh(); // the wallet's dry run fails if the sale is over
    throw p.whyOver() ? new Error(p.whyOver()) : e;
  }
  return payment;
}

/** Waits for a payment, and throws if it has failed. Returns true if the buyer chooses to pay again. */
export async function followTransaction(p: Purchase, payment: Payment): Promise<boolean> {
  p.show(payment.id ? '' : t('Your wallet has not said whether it sent the payment. Look for it there.'));

  let paysAgain = false;
  let couldPayAgain: boolean | undefined;
  const payAgain = (): void => {
    paysAgain = true;
    p.show();
  };

  await p.follow(async (isSlow) => {
    const noted = p.note.read(); // the tab that asked the wallet gets its answer
    if (!noted) throw new Error(t('The purchase did not go through.'));
    await throwIfFailed(p, noted);

    const isOverdue = isSlow || isAbandoned(noted);
    if (paysAgain || !isOverdue) return paysAgain;

    const canPayAgain = !(await isUnderWay(p, noted));
    if (canPayAgain !== couldPayAgain && p.isAwaited()) p.page.slow(canPayAgain ? payAgain : undefined);
    couldPayAgain = canPayAgain;
    return false;
  });
  return paysAgain && p.isAwaited();
}

async function throwIfFailed(p: Purchase, payment: Payment): Promise<void> {
  const hasReverted = await p.hasReverted(payment.id);
  if (hasReverted) await p.awaitCause();
  const hasFailed = hasReverted || !!p.whyOver();
  if (!hasFailed || !p.isAwaited()) return;

  p.note.replace(payment, undefined);
  const cost = hasReverted ? t('You paid only the network fee.') : t('You pay at most the network fee.');
  throw new Error(together(p.whyOver() || t('The purchase did not go through.'), cost));
}

async function isUnderWay(p: Purchase, payment: Payment): Promise<boolean> {
  const sent = await p.transaction(payment.id);
  // The transaction of a smart account can succeed although the purchase inside it has failed.
  if (sent) return !sent.blockNumber || !isAbandoned(payment);

  // Any waiting transaction of the account may be the payment, under a hash that the page has not learnt.
  const count = async (at: string): Promise<number> => Number(await p.read('eth_getTransactionCount', p.account, at));
  return (await count('latest')) < (await count('pending'));
}
