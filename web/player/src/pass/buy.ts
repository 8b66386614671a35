// Gets a pass from a sale: the wallet sends a transaction, or signs a claim that the operator pays for.
// Loaded when a viewer asks for a pass.
import { type Plan, Problem, type SaleOffer } from '../api/api';
import { t } from '../lang';
import type { Parts } from '../parts';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { claim } from './claim';
import { switchTo } from './network';
import { salesOf } from './offertexts';
import { Purchase, slowText } from './purchase';
import { freshRefusal } from './refusal';
import { payInToken, type TokenCheckout } from './token';

export { failureText } from './failure';

/** How long an edge may be behind the block in which a pass was bought. */
const startsWithin = 10_000; // ms

/**
 * Asks the edge whether the video still offers a plan, and how this wallet pays. A sale that the page has shown stays as
 * it is, because a purchase compares later answers with it to notice that another tab has bought.
 */
export async function readSale({ api, id }: Parts, plan: Plan, shown: SaleOffer | undefined): Promise<SaleOffer> {
  try {
    const path = `/v1/videos/${encodeURIComponent(id)}/sales/${plan.sale}?chain=${plan.chain}`;
    const sale = await api.call<SaleOffer>('GET', path);
    return { ...(shown ?? sale), ...(sale.claim && { claim: sale.claim }) }; // the one that was shown may have expired
  } catch (e) {
    if (e instanceof Problem && e.status === 404) throw new Error(t('The sale has just ended.'));
    if (shown) return shown;
    throw new Error(t('This pass cannot be bought right now. Try again later.'));
  }
}

/** Returns when the pass has arrived, or the viewer has moved on. */
export async function buy(p: Parts, sale: SaleOffer, account: string): Promise<void> {
  const wallet = await p.login.walletOf(account);
  if (!wallet?.request) throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));
  if (sale.price) {
    await payInToken(checkoutOf(p, wallet), sale, wallet, account);
    return await awaitRefusal(p);
  }
  const broke = sale.coins_wei === '0';
  if (sale.claim && (broke || !sale.transaction)) return await claimFree(p, sale, wallet, account);
  try {
    await send(p, sale, wallet, account);
  } catch (e) {
    if (!sale.claim || !(e instanceof WalletError) || !/insufficient|not enough/i.test(e.message)) throw e;
    await claimFree(p, sale, wallet, account); // its coins do not cover the fee
  }
}

/** Has the wallet send the transaction, and follows it. */
async function send(p: Parts, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  if (!sale.transaction) throw new Error(t('The sale has just ended.'));
  asks(p, wallet);
  await switchTo(wallet, sale.chain);
  const checkout = checkoutOf(p, wallet);
  const purchase = new Purchase(checkout, sale, wallet, account);
  const hash = await purchase.send();
  onItsWay(p);
  await purchase.follow(hash, checkout.slow);
  if (purchase.isShown()) back(p); // the pass needs confirmations, or the gate wants more
}

/** Has the wallet sign the claim, and the operator pay for it. */
async function claimFree(p: Parts, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  asks(p, wallet);
  await switchTo(wallet, sale.chain); // wallets refuse typed data of another chain
  await claim(checkoutOf(p, wallet), sale, wallet, account);
}

/** After a purchase, the video starts by itself. If it needs more than this pass, the page must say so. */
async function awaitRefusal(p: Parts): Promise<void> {
  await new Promise((done) => setTimeout(done, startsWithin));
  const refusal = p.store.now.phase === 'claiming' && (await freshRefusal(p));
  if (!refusal || p.store.now.phase !== 'claiming' || p.store.now.wallet) return;
  p.store.send({ type: 'refusal', refusal });
  back(p);
}

const checkoutOf = (p: Parts, wallet: Wallet): TokenCheckout => ({
  video: p.id,
  call: (method, path, body) => p.api.call(method, path, body),
  sales: () => salesOf(p.store.now.refusal),
  isWaiting: () => p.store.now.phase === 'claiming',
  async refresh() {
    const refusal = await freshRefusal(p);
    if (refusal && salesOf(refusal)) p.store.send({ type: 'refusal', refusal });
  },
  asks: () => asks(p, wallet),
  onItsWay: () => onItsWay(p),
  waitsFor: (detail) => p.store.send({ type: 'claiming', wallet: '', detail }),
  slow() {
    p.store.send({ type: 'claiming', wallet: '', detail: slowText() });
    offerBack(p);
  },
});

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
