// Gets a pass from a sale on a video's page. Loaded when a viewer asks for a pass.
import { type Plan, Problem, type Refusal, type SaleOffer } from '../api/api';
import { t } from '../lang';
import type { Parts } from '../parts';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import type { Choice } from '../ui/choice';
import { failureText } from './failure';
import { salesOf } from './offertexts';
import { currentSale, pay } from './pay';
import { type Checkout, pause, slowText } from './purchase';
import { askRefusal } from './refusal';

/** How long an edge may be behind the block in which a pass was bought. */
const startsWithin = 10_000; // ms

/** Counts the presses, so that an earlier one leaves the page to a later one. */
let presses = 0;

/** Returns when the video starts, or the page shows the offer again. `shown` is the sale as the page has it. */
export async function buy(p: Parts, plan: Plan, shown: SaleOffer | undefined): Promise<void> {
  const press = ++presses;
  const account = p.store.now.refusal?.wallet ?? '';
  const wallet = await p.login.walletOf(account);
  if (!wallet?.request) throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));

  const page = checkoutOf(p, plan, wallet);
  const sale = await currentSale(page, plan.sale ?? '');
  if (!sale) throw new Error(t('The sale has just ended.'));

  try {
    const isBought = shown && sale.taken > shown.taken; // in another tab
    if (!isBought) await pay(page, sale, wallet, account);
  } catch (e) {
    await refresh(p).catch(() => undefined); // a sale that is over loses its button
    return back(p, failureText(e, sale), e instanceof WalletError ? e.message : '');
  }

  const isShown = (): boolean => press === presses && page.isWaiting();
  if (!isShown()) return;
  page.onItsWay();

  // The video starts by itself. If it needs confirmations, or more than this pass, the page must say so.
  await pause(startsWithin);
  if (isShown()) await p.session.open(false);
}

async function refresh(p: Parts): Promise<Refusal | undefined> {
  const refusal = await askRefusal(p);
  if (refusal && salesOf(refusal)) p.store.send({ type: 'refusal', refusal });
  return refusal;
}

const checkoutOf = (p: Parts, { chain }: Plan, { name }: Wallet): Checkout => ({
  video: p.id,
  async readSale(contract) {
    try {
      return await p.api.call<SaleOffer>('GET', `/v1/videos/${encodeURIComponent(p.id)}/sales/${contract}?chain=${chain}`);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) return undefined;
      throw e;
    }
  },
  async hasPass() {
    const refusal = await refresh(p);
    return !refusal || !!refusal.pending;
  },
  call: (method, path, body) => p.api.call(method, path, body),
  isWaiting: () => p.store.now.phase === 'claiming',
  asks: () => show(p, name, '', [backChoice(p)]),
  onItsWay: (detail = '') => show(p, '', detail, []),
  slow(payAgain) {
    const again = payAgain ? [{ label: t('My wallet shows no payment: pay now'), action: 'pay-again', run: payAgain }] : [];
    show(p, '', slowText(), [backChoice(p), ...again]);
  },
});

/** False once the pass has arrived, or the viewer has moved on. */
const isRefused = (p: Parts): boolean => ['denied', 'claiming'].includes(p.store.now.phase);

function show(p: Parts, wallet: string, detail: string, choices: Choice[]): void {
  if (!isRefused(p)) return;
  p.store.send({ type: 'claiming', wallet, detail });
  p.screen.showChoices(choices);
}

const backChoice = (p: Parts): Choice => ({ label: 'Back', action: 'back', run: () => back(p) });

/** Shows the refusal again. */
function back(p: Parts, detail = '', cause = ''): void {
  if (!isRefused(p)) return;
  p.store.send({ type: 'not-claimed', detail, cause });
  p.login.offer();
}
