// Lets a sale take its price in a token. Approving twice costs only a fee.
import type { WalletTransaction } from '../api/api';
import { t } from '../lang';
import { together } from '../text/words';
import { obstacleText } from './obstacles';
import { PaymentNote } from './payment';
import type { Purchase } from './purchase';
import { request } from './transaction';

/**
 * Returns when the edge sees the allowance, or the purchase is not awaited any more. The same answer of the edge would
 * show a pass that another payment has got meanwhile.
 */
export async function approve(p: Purchase, approval: WalletTransaction): Promise<void> {
  const hash = await sendUnlessPending(p, approval);
  p.show(t('Once the approval is confirmed, your wallet asks for the purchase.'));

  let wasSlow = false;
  await p.follow(async (isSlow) => {
    const hasReverted = await p.hasReverted(hash);
    const failure = p.whyOver() || obstacleText(p.now) || (hasReverted ? t('The purchase did not go through.') : '');
    if (failure) throw new Error(together(failure, t('You pay at most the network fee.')));

    if (isSlow && !wasSlow && p.isAwaited()) p.page.slow();
    wasSlow = isSlow;
    if (p.now.approvals?.some((a) => a.data === approval.data)) return false;

    // The wallet tries the next transaction at its own newest block, which can be behind the edge's.
    const receipt = await p.receipt(hash);
    return receipt ? await p.isInBlock(receipt) : !(await isPending(p, hash));
  });
}

/** Phones often reload the page while the wallet app is in front. */
async function sendUnlessPending(p: Purchase, approval: WalletTransaction): Promise<string> {
  const note = new PaymentNote('approval', p.sale, p.account);
  const earlier = note.read();
  if (earlier?.id && earlier.sale === p.sale.contract && (await isPending(p, earlier.id))) return earlier.id;

  const id = await request(p, approval);
  note.replace(earlier, { ...p.newPayment(), id });
  return id;
}

async function isPending(p: Purchase, hash: string): Promise<boolean> {
  const sent = await p.transaction(hash);
  return !!sent && !sent.blockNumber;
}
