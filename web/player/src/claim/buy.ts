// The page /buy?sale=ID: an email account, a passkey or a wallet first, and then Stripe's Checkout. So a buyer who pays
// and closes the tab still gets the pass.
import { type AccountPass, explain as explainForAccount, fieldOf, toAccount } from '../account/api';
import { Buyer } from '../account/buyer';
import { Problem } from '../api/api';
import { lacksPasskeys } from '../browser/inapp';
import { t } from '../lang';
import { portalChoice } from '../pass/price';
import { neverEnds } from '../pass/validity';
import { identify } from '../passkey/authenticator';
import { create } from '../passkey/create';
import { PasskeyError, siteMovedText } from '../passkey/error';
import { known, type Passkey, worksAt } from '../passkey/known';
import { together } from '../text/words';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { Checkouts, ownPass, type Price, readSale, type Sale } from './checkout';
import { addressForm, type Chosen, hasTyped, walletChoices, watchWallets } from './destination';
import { credentialOf, video } from './link';
import { Member, takeLink } from './member';
import { explain, showInAccount, showOrderedBefore } from './notsold';
import { caveatsOf, otherPlansOf } from './otherplans';
import { whenAvailable } from './retry';
import { termsOf } from './terms';
import { choices, fold, linkToCopy, lostLink, note, secondary, show, view } from './view';

const query = new URLSearchParams(location.search);

class BuyPage {
  private price: Price | undefined;
  private readonly checkouts: Checkouts;
  /** One that was made or chosen on this page. If the checkout fails, the next press needs no prompt. */
  private passkey: Passkey | undefined;
  private refusal = '';
  private busy = true;
  /** The secret of the buyer's link, if this browser knows one. */
  private ownLink = '';
  /** The buyer knows that their address has the pass elsewhere. */
  private wantsAnother = false;
  private member: Member | undefined;
  /** The link has a membership in an account that this device is not signed in to. */
  private needsOtherAccount = false;
  private readonly buyer = new Buyer();

  constructor(private sale: Sale) {
    this.price = sale.prices.find((p) => p.sale === query.get('sale')) ?? sale.prices[0];
    this.checkouts = new Checkouts(sale.contract, sale.email_login);
  }

  async start(handedOver: string): Promise<void> {
    watchWallets(() => this.draw());
    const paid = query.get('paid');
    if (paid) return this.checkouts.follow(paid);
    // An account keeps its passes if email sign-in is turned off.
    const [earlier] = await Promise.all([this.checkouts.earlier(), this.buyer.read(true)]);
    if (earlier.isUnseen) return this.checkouts.follow();

    await this.useLink(handedOver || this.linkInAccount() || earlier.link);
    const { member } = this;
    if (this.price && member?.has(this.price)) this.price = this.sale.prices.find((p) => !member.has(p)) ?? this.price;
    this.busy = false;
    this.draw();

    if (this.price && this.asksForEmail && this.buyer.awaited) await this.payByEmail(this.price, this.buyer.awaited);
  }

  private get asksForEmail(): boolean {
    return !!this.sale.email_login || this.needsOtherAccount;
  }

  /** A link alone changes no account's plan, or Stripe would get another address, or somebody else's money. */
  private async useLink(link: string): Promise<void> {
    const member = await Member.of(link, this.sale);
    this.needsOtherAccount = !!member?.isInAccount && !this.buyer.has(member.wallet);
    this.ownLink = this.needsOtherAccount ? this.linkInAccount() : link;
    this.member = this.needsOtherAccount ? await Member.of(this.ownLink, this.sale) : member;
  }

  /** The account's newest pass of this collection. */
  private passInAccount(): AccountPass | undefined {
    return this.buyer.account?.passes?.find((p) => p.contract === this.sale.contract);
  }

  private linkInAccount(): string {
    return this.passInAccount()?.link_secret ?? '';
  }

  /** The code comes first, so that nobody pays for a mistyped address, or twice. */
  private async payByEmail(price: Price, email: string): Promise<void> {
    if (this.busy) return;
    let goesOn = true;
    if (!this.buyer.account) {
      this.busy = true;
      view.problem = '';
      show('turn', t('One moment'));

      const next = `/buy?${new URLSearchParams({ sale: price.sale, ...(video && { video }) })}`;
      goesOn = await this.buyer.signIn(email, next, true).catch((e: unknown) => {
        view.problem = explainForAccount(e);
        return false;
      });
      const isExpected = this.needsOtherAccount;
      if (this.buyer.account) await this.useLink(this.linkInAccount());
      if (goesOn && this.member?.isRunning && !isExpected)
        view.problem = t('You are already a member. Nothing was charged.');
      this.busy = false;
      goesOn &&= !this.member?.isRunning; // they must first read what a change of plan means
    }

    if (goesOn) await this.payForAccount(price);
    else this.draw();
  }

  private payForAccount(price: Price): Promise<void> {
    return this.pay(price, async () => {
      await this.buyer.confirm(true).catch(async (e: unknown) => {
        await this.useLink(this.linkInAccount());
        throw e;
      });
      return toAccount;
    });
  }

  private draw(): void {
    const { sale, price } = this;
    if (this.busy) return;
    const moved = sale.site_moved && !this.member ? [make('p', { class: 'notice' }, siteMovedText())] : [];
    const theirs = [...moved, ...this.status(), secondary(ownPass(this.ownLink))];

    // On a new phone, a customer looks like a stranger, and would otherwise pay again with a new passkey.
    const further = [...(this.buyer.account ? [] : lostLink()), ...otherPlansOf(sale)];
    if (!price || sale.paused) {
      const over =
        sale.videos === 'gone' ? t('This pass is not on sale while it has no videos.') : t('This sale has ended.');
      const why = price ? t('This pass cannot be bought right now. Try again later.') : over;
      show('no', sale.pass_name, note(why), ...theirs, ...further);
    } else if (sale.sold_out && !price.every)
      show('no', sale.pass_name, note(t('The passes are sold out.')), ...theirs, ...further);
    else {
      const terms = termsOf(sale, price, (other) => this.choose(other));
      show('', sale.pass_name, ...theirs, ...terms, ...this.ways(price), ...further);
    }
  }

  private choose(price: Price): void {
    this.price = price;
    this.draw();
  }

  /** What the buyer has already. A member without their link must not take the ways below for a change of plan. */
  private status(): HTMLElement[] {
    const notice = (text: string): HTMLElement => make('p', { class: 'notice' }, text);
    const { account } = this.buyer;
    const who = account && this.member?.isInAccount ? [note(t('Signed in as {email}', { email: account.email }))] : [];
    const other = this.needsOtherAccount
      ? [notice(t('To change the membership of your link, sign in with its email address.'))]
      : [];
    if (this.member?.isRunning) return [...other, ...who, ...this.member.status()];
    if (this.needsOtherAccount) return other;
    if (this.ownsForGood()) return [notice(t('You already have this pass.'))];
    if (!query.has('member') && this.refusal !== '/membership') return [];

    const text = t('To change plans, open the link of your pass, or cancel your membership first.');
    return [notice(text), secondary(portalChoice(this.sale))];
  }

  private ownsForGood(): boolean {
    const pass = this.passInAccount();
    return !!pass && !pass.membership && (!pass.ends_at || neverEnds(pass.ends_at));
  }

  private ways(price: Price): Node[] {
    const { member } = this;
    const change = (): void =>
      void (member?.isInAccount ? this.payForAccount(price) : this.pay(price, async () => ({})));
    const theirs = member?.offer(price, change) ?? [];
    const hasIt = member?.isRunning || query.has('member') || this.ownsForGood();
    if (!hasIt || this.needsOtherAccount) return [...theirs, ...this.waysToPay(price)];
    return [...theirs, fold(t('Buy a second pass'), view.problem !== '' || hasTyped(), ...this.waysToPay(price))];
  }

  private waysToPay(price: Price): Node[] {
    const forWallet: Chosen = (address) => void this.pay(price, async () => ({ wallet: await address() }));
    const wallets = price.no_resale
      ? []
      : walletChoices((wallet) => t('Continue with {wallet}', { wallet }), forWallet);
    const byAddress = price.no_resale ? [] : [addressForm(t('Continue to payment'), forWallet)];
    const passkeys = this.passkeyChoices(price);
    const otherWays = (open: boolean, ...content: Node[]): Node[] =>
      content.length > 0 ? [fold(t('Other ways to get it'), open || hasTyped(), ...content)] : [];
    if (this.asksForEmail) {
      const usable = lacksPasskeys() ? [] : passkeys;
      const labels = { known: t('Continue to payment'), unknown: t('Continue') };
      const redraw = (): void => {
        this.ownLink = '';
        this.member = undefined;
        this.draw();
      };
      const hasPasskey = usable.length > 0 && !!known() && !this.buyer.account;
      return [
        ...(hasPasskey ? [this.member ? secondary(usable.slice(0, 1)) : choices(usable.slice(0, 1))] : []),
        ...this.buyer.way(labels, (email) => void this.payByEmail(price, email), redraw, !hasPasskey && !this.member),
        note(t('You pay on Stripe’s page, and come back here.')),
        ...otherWays(view.triesElsewhere, secondary([...usable.slice(hasPasskey ? 1 : 0), ...wallets]), ...byAddress),
      ];
    }

    const needsBrowser = lacksPasskeys() || passkeys.length === 0;
    if (this.sale.passkey_domain && needsBrowser && wallets.length === 0) {
      const byLink = (): void => void this.pay(price, async () => ({ deliver: 'link' }));
      return [
        choices([{ label: 'Continue to payment', action: 'by-link', run: byLink }]),
        note(t('After paying, you get a link. Open it in Safari or Chrome to watch.')),
        ...otherWays(false, linkToCopy(), ...(passkeys.length > 0 ? [secondary(passkeys)] : []), ...byAddress),
      ];
    }
    const all = known() ? [...passkeys, ...wallets] : [...wallets, ...passkeys];
    const next = t('First choose where your pass goes. Then you pay by card, at Stripe.');
    const about = t('A passkey signs you in with your fingerprint, face or screen lock. You need no password or app.');
    return [
      this.member ? secondary(all) : choices(all),
      note(together(next, passkeys.length > 0 ? about : '')),
      ...(view.triesElsewhere ? [linkToCopy()] : []),
      ...otherWays(all.length === 0, ...byAddress),
    ];
  }

  private passkeyChoices(price: Price): Choice[] {
    const { passkey_domain: domain, pass_name: name } = this.sale;
    if (!domain || !worksAt(location.href, domain)) return [];
    const payFor = (choose: () => Promise<Passkey>) => (): void =>
      void this.pay(price, async () => {
        this.passkey = await choose();
        return credentialOf(this.passkey);
      });
    // The prompt proves that the buyer still has the passkey, before they pay for a pass on it.
    const existing = async (): Promise<Passkey> => this.passkey ?? identify(domain, { key: known()?.key });
    const both = [
      {
        label: t('Continue with a new passkey'),
        action: 'new-passkey',
        run: payFor(() => create(domain, name, [known()?.id])),
      },
      { label: t('Use the passkey that I have'), action: 'passkey', run: payFor(existing) },
    ];
    return known() ? both.reverse() : both;
  }

  private async pay(price: Price, recipient: () => Promise<object>): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    view.problem = '';
    show('turn', t('One moment'));

    let to = {};
    try {
      to = await recipient(); // first, because a passkey's prompt must follow the press at once
      const request = this.wantsAnother ? { ...to, another: true } : to;
      if (!(await this.hasNewCaveat(price, to)))
        return await this.checkouts.start(price.sale, request, this.member?.link ?? '', to === toAccount);
      view.problem = t('Nothing was charged yet. Read this first, and continue if you still want the pass.');
    } catch (e) {
      this.refusal = fieldOf(e);
      if (to === toAccount && this.refusal === '/pass') return showInAccount(this.passInAccount());
      if (this.refusal === '/address') return showOrderedBefore(() => this.buyAnother(price));
      if (e instanceof Problem && e.status === 401) this.buyer.account = undefined;
      view.problem = explain(e);
      view.triesElsewhere = e instanceof PasskeyError && e.triesElsewhere;
      if (e instanceof Problem && e.status === 409) this.passkey = undefined; // they may want another
    }

    this.sale = await readSale(price.sale, to).catch(() => this.sale);
    this.price = this.sale.prices.find((p) => p.sale === price.sale) ?? this.sale.prices[0];
    this.busy = false;
    this.draw();
  }

  private buyAnother(price: Price): void {
    this.wantsAnother = true;
    this.busy = false;
    void this.payForAccount(price);
  }

  /** Only now is the buyer known, and the creator may have changed the videos while this page was open. */
  private async hasNewCaveat(price: Price, recipient: object): Promise<boolean> {
    const sale = await readSale(price.sale, recipient);
    const shown = caveatsOf(this.sale, price);
    const caveats = caveatsOf(sale, sale.prices.find((p) => p.sale === price.sale) ?? price);
    return caveats.some((text) => !shown.includes(text));
  }
}

export async function startBuying(): Promise<void> {
  // Coming back from Stripe with the browser's button would otherwise show the page as it was left: busy.
  addEventListener('pageshow', (e) => e.persisted && location.reload());
  const handedOver = takeLink();
  show('turn', t('One moment'));
  try {
    const read = () => readSale(query.get('sale') ?? '');
    const sale = await (query.has('paid') ? read() : whenAvailable(read));
    view.picture = sale.picture ?? '';
    await new BuyPage(sale).start(handedOver);
  } catch (e) {
    const paid = query.get('paid');
    // A restored origin may not know the sale, and still fulfils its orders.
    if (paid) return new Checkouts('').follow(paid);
    const again = { label: 'Try again', action: 'retry', run: () => location.reload() };
    if (e instanceof Problem && e.status === 404) show('no', t('This link no longer works'));
    else show('no', t('Something went wrong'), choices([again]));
  }
}
