// A pass for a signature: the operator sends the transaction, and pays its fee.
import { type ClaimStatus, Problem } from '../api/api';
import { words } from '../api/errors';
import { t } from '../lang';
import { said } from '../text/words';
import { hasExpired, type Payment, type SignedClaim } from './payment';
import type { Purchase } from './purchase';

/** The signature is certain not to be redeemed, so the buyer can pay in another way. */
export class ClaimRefused extends Error {}

const pathOf = ({ video }: SignedClaim): string => `/v1/videos/${encodeURIComponent(video)}/claims`;

/** Has the wallet sign, and sends that unless another tab has begun a payment since `earlier`. */
export async function sendClaim(p: Purchase, earlier: Payment | undefined): Promise<Payment | undefined> {
  if (!p.sale.claim) throw new Error(t('The sale has just ended.'));
  const { deadline, typed_data: message, video = p.page.video } = p.sale.claim;
  const signature = await p.wallet.request?.('eth_signTypedData_v4', [p.account, JSON.stringify(message)]);
  p.show();

  const payment = { ...p.newPayment(), claim: { video, deadline, signature } };
  if (!(await p.note.begin(earlier, payment))) return undefined;

  try {
    await post(p, payment, payment.claim);
  } catch (e) {
    // Only here is an error definite: that of a later try says nothing about this one.
    const isRefused = e instanceof Problem && e.status >= 400 && e.status < 500 && e.status !== 408;
    if (!isRefused) return payment;

    p.note.replace(payment, undefined);
    throw new ClaimRefused(words(e));
  }
  return payment;
}

async function post(p: Purchase, payment: Payment, claim: SignedClaim): Promise<ClaimStatus> {
  const { chain, contract } = p.sale;
  const { deadline, signature } = claim;
  const status = await p.page.call('POST', pathOf(claim), { chain, contract, deadline, signature });
  payment.id = status.id;
  p.note.replace(payment, payment);
  return status;
}

/** Sends the claim again if the origin may not have it. Undefined without an answer. */
async function statusOf(p: Purchase, payment: Payment, claim: SignedClaim): Promise<ClaimStatus | undefined> {
  try {
    if (!payment.id) return await post(p, payment, claim);
    return await p.page.call('GET', `${pathOf(claim)}/${encodeURIComponent(payment.id)}`);
  } catch (e) {
    if (e instanceof Problem && e.status === 404) payment.id = ''; // it has restarted
    return undefined;
  }
}

/** Waits for a claim, and throws if it has failed. */
export async function followClaim(p: Purchase, payment: Payment, claim: SignedClaim): Promise<void> {
  p.show();
  let wasSlow = false;
  await p.follow(async (isSlow) => {
    if (isSlow && !wasSlow) p.page.slow();
    wasSlow = isSlow;

    const status = await statusOf(p, payment, claim);
    if (status?.state !== 'failed' && !hasExpired(payment) && !p.whyOver()) return false;

    await p.awaitCause(); // a repeated claim fails if the first has succeeded
    if (!p.isAwaited()) return true;

    p.note.replace(payment, undefined);
    if (p.whyOver()) throw new Error(p.whyOver());
    const why = (status?.detail ?? '').replace(/^./, (first) => first.toUpperCase());
    throw new ClaimRefused(said(why, p.sale.price ? t('The purchase did not go through.') : t('The claim failed.')));
  });
}
