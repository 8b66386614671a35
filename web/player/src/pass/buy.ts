// Gets a pass from a sale: the wallet sends a transaction, or signs a claim that the operator pays for.
// Loaded when a viewer asks for a pass.
import { type ClaimStatus, Problem, type SaleOffer } from '../api/api';
import { t } from '../lang';
import type { Parts } from '../parts';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { said } from '../text/words';
import { switchTo } from './network';
import { type Checkout, Purchase, slowText } from './purchase';
import { freshRefusal } from './refusal';

const askEvery = 1_000; // ms between questions about a claim
const askFor = 360_000; // ms: longer than the server tries

/** Returns when the pass has arrived, or the viewer has moved on. */
export async function buy(p: Parts, sale: SaleOffer, account: string): Promise<void> {
  const wallet = await p.login.walletOf(account);
  if (!wallet?.request) throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));
  const broke = sale.coins_wei === '0';
  if (sale.claim && (broke || !sale.transaction)) return await claim(p, sale, wallet, account);
  try {
    await send(p, sale, wallet, account);
  } catch (e) {
    if (!sale.claim || !(e instanceof WalletError) || !/insufficient|not enough/i.test(e.message)) throw e;
    await claim(p, sale, wallet, account); // its coins do not cover the fee
  }
}

/** Has the wallet send the transaction, and follows it. */
async function send(p: Parts, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  if (!sale.transaction) throw new Error(t('The sale has just ended.'));
  asks(p, wallet);
  await switchTo(wallet, sale.chain);
  const purchase = new Purchase(checkoutOf(p), sale, wallet, account);
  const hash = await purchase.send();
  onItsWay(p);
  await purchase.follow(hash, () => {
    p.store.send({ type: 'claiming', wallet: '', detail: slowText() });
    offerBack(p);
  });
  if (purchase.isShown()) back(p); // the pass needs confirmations, or the gate wants more
}

const checkoutOf = (p: Parts): Checkout => ({
  sales: () => p.store.now.refusal?.sales,
  isWaiting: () => p.store.now.phase === 'claiming',
  async refresh() {
    const refusal = await freshRefusal(p);
    if (refusal?.sales) p.store.send({ type: 'refusal', refusal });
  },
});

/** Has the wallet sign the claim, and the operator pay for it. */
async function claim(p: Parts, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  if (!sale.claim) throw new Error(t('The sale has just ended.'));
  asks(p, wallet);
  await switchTo(wallet, sale.chain); // wallets refuse typed data of another chain
  const signature = (await wallet.request?.('eth_signTypedData_v4', [account, JSON.stringify(sale.claim.typed_data)])) as string;
  onItsWay(p);
  let status = await p.api.call<ClaimStatus>('POST', claimsOf(p.id), { chain: sale.chain, contract: sale.contract, deadline: sale.claim.deadline, signature });
  for (const end = Date.now() + askFor; Date.now() < end && p.store.now.phase === 'claiming'; ) {
    if (status.state === 'failed') throw new Error(said(status.detail ?? '', t('The claim failed.')));
    if (status.state === 'done') return;
    await new Promise((done) => setTimeout(done, askEvery));
    status = await again(p, status);
  }
}

async function again(p: Parts, status: ClaimStatus): Promise<ClaimStatus> {
  try {
    return await p.api.call<ClaimStatus>('GET', `${claimsOf(p.id)}/${encodeURIComponent(status.id)}`);
  } catch (e) {
    if (e instanceof Problem && e.status === 404) throw e;
    return status; // asked again soon
  }
}

/** Shows that the wallet waits for an answer. */
function asks(p: Parts, { name }: Wallet): void {
  p.store.send({ type: 'claiming', wallet: name });
  offerBack(p);
}

function offerBack(p: Parts): void {
  p.screen.showChoices([{ label: 'Back', action: 'back', run: () => back(p) }]);
}

/** Shows the refusal again. */
function back(p: Parts): void {
  p.store.send({ type: 'not-claimed', detail: '' });
  p.login.offer();
}

/** Shows that nothing is left to do but wait. */
function onItsWay(p: Parts): void {
  p.store.send({ type: 'claiming', wallet: '' });
  p.screen.showChoices([]);
}

/** The path at which the operator is asked to pay for free passes. */
function claimsOf(video: string): string {
  return `/v1/videos/${encodeURIComponent(video)}/claims`;
}
