// What a viewer who was refused or cut off can do: get a free pass or one for sale, visit the creator's page, or use
// another account.
import type { Plan, PublicSale, Refusal, SaleLists } from '../api/api';
import type { Choice } from '../ui/choice';
import { words } from '../api/errors';
import { t } from '../lang';
import { salesOf, saleWords } from '../pass/offertexts';
import { planLinks, plansOf, planWords, withCaveat } from '../pass/plans';
import type { Parts } from '../parts';
import { takeWish } from '../shop/wish';
import { WalletError } from '../signin/walleterror';
import { freePasses } from '../signin/ways';
import { offerAfter } from './prices';

/** The ways to a pass after a refusal, the most direct one first. */
export function passActions(p: Parts, refusal = p.store.now.refusal ?? {}): Choice[] {
  const offer = offerAfter(p, refusal);
  // A former member is first offered the pass that has ended.
  const hasEnded = (plan: Plan): number => Number(!!refusal.rules?.some((r) => r.ended_at && r.contract === plan.pass));
  const plans = [...plansOf(offer)].sort((a, b) => hasEnded(b) - hasEnded(a));
  const links = planLinks({ plans }, 'offer', p.id);
  if (p.login.usesPasskey) return [...freePasses(p, (s) => hasPassLeft(refusal, s)), ...links]; // it cannot buy on the chain

  let sales = 0;
  return plans.flatMap((plan) => {
    if (plan.url) return links.splice(0, 1);

    const sale = saleOf(plan, refusal) ?? saleOf(plan, p.about.facts?.offer);
    if (sale && !sale.open) return [];
    const label = sale ? withCaveat(saleWords(sale), offer, sale) : planWords(plan, plans);
    const choice = { label, action: sales ? `get-pass:${sales}` : 'get-pass' };
    sales++;
    const hasNoWallet = p.host.signIn || p.host.backend; // in a frame, or signed in at a site
    return hasNoWallet ? onWatchPage(p, choice) : { ...choice, run: () => void getPass(p, plan) };
  });
}

const saleOf = <T extends PublicSale>(plan: Plan, lists: SaleLists<T> | undefined): T | undefined =>
  salesOf(lists)?.find((s) => s.chain === plan.chain && s.contract === plan.sale);

/** Goes on with a purchase that the viewer has begun on another of our pages, once a refusal has the sale. */
export function continuePurchase(p: Parts): void {
  const { phase, refusal } = p.store.now;
  if (phase !== 'denied' || !refusal || refusal.missing_prices) return;
  const wish = takeWish(p.id);
  const plan = wish && plansOf(refusal).find((one) => one.sale === wish);
  // A pending pass is bought already, and only lacks its confirmations.
  if (plan && !refusal.pending && !p.login.usesPasskey) void getPass(p, plan);
}

/** Whether a free sale has a pass for a refused passkey. It may hold one already, such as a trial that has ended. */
function hasPassLeft({ sales, rules = [] }: Refusal, { contract }: PublicSale): boolean {
  const sale = sales?.find((s) => s.contract === contract);
  if (!sale) return !sales;
  return sale.open && !rules.some((r) => r.contract === sale.pass && Number(r.held) >= sale.per_wallet);
}

const onWatchPage = (p: Parts, choice: Pick<Choice, 'label' | 'action'>): Choice => ({
  ...choice,
  href: p.api.url(`/watch/${encodeURIComponent(p.id)}`),
  newTab: true,
  run: () => undefined,
});

/** The video starts by itself when a pass arrives. Checking again helps if the server could not wait for that. */
export const checkAgain = (p: Parts): Choice => ({ label: 'Check again', action: 'check-again', run: () => void p.session.open(false) });

/** Ends the session first, which would otherwise wait for the pass to return. */
const leave = (p: Parts, then: () => unknown) => (): void => {
  p.session.closeOnUnload();
  then();
};

export const otherAccount = (p: Parts): Choice => ({
  label: 'Try another account',
  action: 'another-account',
  run: leave(p, () => p.store.send({ type: 'signed-out' })),
});

/** The buttons after a cut-off. */
export function cutOffActions(p: Parts, isOnSale: boolean): Choice[] {
  const { offer } = p.about.facts ?? {};
  const sale = { label: 'Get another pass', action: 'another-pass', run: leave(p, () => p.session.open(false)) }; // the refusal has the sale for this wallet
  const [pass, ...others] = isOnSale ? [sale] : planLinks(offer, 'offer', p.id);
  const account = otherAccount(p);
  if (pass) return [{ ...pass, main: true }, ...others, account];
  return [{ ...account, main: !p.store.now.endsAt }]; // a member waits for a renewal instead
}

/** Gets a pass with the viewer's wallet. The session opens by itself when the pass has arrived. */
async function getPass(p: Parts, plan: Plan): Promise<void> {
  p.store.send({ type: 'claiming', wallet: t('your wallet') }); // at once, so that a second press cannot buy a second pass
  const shown = saleOf(plan, p.store.now.refusal);
  try {
    const { buy } = await import('../pass/buy'); // few viewers need it
    await buy(p, plan, shown);
  } catch (e) {
    if (!['denied', 'claiming'].includes(p.store.now.phase)) return; // the pass has arrived, or the viewer has moved on
    p.store.send({ type: 'not-claimed', detail: words(e), cause: e instanceof WalletError ? e.message : '' });
    p.login.offer();
  }
}
