// The page /buy?sale=ID: an email account, a passkey or a wallet first, and then Stripe's Checkout. So a buyer who pays
// and closes the tab still gets the pass.
import { explain as explainForAccount, fieldOf, toAccount } from '../account/api';
import { Buyer } from '../account/buyer';
import { Problem } from '../api/api';
import { words } from '../api/errors';
import { lacksPasskeys } from '../browser/inapp';
import { t } from '../lang';
import { century } from '../pass/ending';
import { portalChoice, priceText } from '../pass/price';
import { identify } from '../passkey/authenticator';
import { create } from '../passkey/create';
import { PasskeyError, siteMovedText } from '../passkey/error';
import { known, type Passkey, worksAt } from '../passkey/known';
import { duration } from '../text/duration';
import { together } from '../text/words';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { Checkouts, ownPass, type Price, readSale, type Sale } from './checkout';
import { addressForm, type Chosen, hasTyped, walletChoices, watchWallets } from './destination';
import { credentialOf, video } from './link';
import { Member, takeLink } from './member';
import { caveatsOf, otherPlansOf } from './otherplans';
import { whenAvailable } from './retry';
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
  private member: Member | undefined;
  private readonly buyer = new Buyer();

  constructor(private sale: Sale) {
    this.price = sale.prices.find((p) => p.sale === query.get('sale')) ?? sale.prices[0];
    this.checkouts = new Checkouts(sale.contract, sale.email_login);
  }

  async start(handedOver: string): Promise<void> {
    watchWallets(() => this.draw());
    const paid = query.get('paid');
    if (paid) return this.checkouts.follow(paid);
    const earlier = await this.checkouts.earlier();
    if (earlier.isUnseen) return this.checkouts.follow();

    if (this.sale.email_login) await this.buyer.read(true);
    await this.useLink(handedOver || this.linkInAccount() || earlier.link);
    const { member } = this;
    if (this.price && member?.has(this.price)) this.price = this.sale.prices.find((p) => !member.has(p)) ?? this.price;
    this.busy = false;
    this.draw();

    if (this.price && this.sale.email_login && this.buyer.awaited)
      await this.payByEmail(this.price, this.buyer.awaited);
  }

  private async useLink(link: string): Promise<void> {
    this.ownLink = link;
    this.member = await Member.of(link, this.sale);
  }

  /** The link of the account's newest pass of this collection, if it has one. */
  private linkInAccount(): string {
    return this.buyer.account?.passes?.find((p) => p.contract === this.sale.contract)?.link_secret ?? '';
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
      if (this.buyer.account) await this.useLink(this.linkInAccount());
      if (goesOn && this.member?.isRunning) view.problem = t('You are already a member. Nothing was charged.');
      this.busy = false;
      goesOn &&= !this.member?.isRunning; // they must first read what a change of plan means
    }

    if (goesOn) await this.pay(price, async () => toAccount);
    else this.draw();
  }

  private showOwned(): void {
    const [first] = this.buyer.account?.passes?.find((p) => p.contract === this.sale.contract)?.videos ?? [];
    const watch = first && { label: 'Watch', action: 'watch', href: `${first.url}#email`, run: () => undefined };
    const account = { label: 'Your account', action: 'account', href: '/account', run: () => undefined };
    const text =
      this.refusal === '/pass'
        ? t('Nothing was charged, and this device is signed in.')
        : t('It was ordered with this address before. Nothing was charged. Your account shows where it is.');

    view.problem = '';
    show('in', t('You already have this pass.'), note(text), choices(watch ? [watch, account] : [account]));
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
    else show('', sale.pass_name, ...theirs, ...this.terms(price), ...this.ways(price), ...further);
  }

  /** A member whose link this browser lacks must not take the ways below for a change of plan. */
  private status(): HTMLElement[] {
    if (this.member?.isRunning) return this.member.status();
    if (!query.has('member') && this.refusal !== '/membership') return [];

    const text = t('To change plans, open the link of your pass, or cancel your membership first.');
    return [make('p', { class: 'notice' }, text), secondary(portalChoice(this.sale))];
  }

  private terms(price: Price): HTMLElement[] {
    const { prices, test, sold_out: soldOut } = this.sale;
    const about = (p: Price): string => {
      if (p.every) return t('Renews until you cancel.');
      return p.lasts_seconds && p.lasts_seconds < century
        ? t('One payment, valid for {time}.', { time: duration(p.lasts_seconds) })
        : t('One payment. It does not expire.');
    };

    const option = (p: Price): HTMLElement => {
      const radio = make('input', { type: 'radio', name: 'price', value: p.sale });
      radio.checked = p === price;
      radio.addEventListener('change', () => {
        this.price = p;
        this.draw();
        document.querySelector<HTMLElement>('input:checked')?.focus();
      });
      return make('label', {}, radio, make('span', {}, make('b', {}, priceText(p)), ' ', about(p)));
    };

    const bound = this.sale.email_login
      ? t('It cannot be resold.')
      : t('It stays on your passkey, and cannot be resold.');
    const remarks = together(
      price.no_resale ? bound : '',
      t('The seller can take the pass back, for example after a refund.'),
    );
    const paysElsewhere = this.sale.overlaps?.some((o) => o.renews);
    return [
      ...caveatsOf(this.sale, price).map((text) => make('p', { class: 'notice' }, text)),
      ...(paysElsewhere ? [secondary(portalChoice(this.sale))] : []),
      ...(test ? [make('p', { class: 'notice' }, t('This is a test. No real money is paid.'))] : []),
      ...(soldOut
        ? [make('p', { class: 'notice' }, t('The passes are sold out. Only former members can join again.'))]
        : []),
      prices.length > 1
        ? make('div', { class: 'prices', role: 'radiogroup', 'aria-label': t('Price') }, ...prices.map(option))
        : make('p', {}, make('b', { class: 'price' }, priceText(price)), ' ', about(price)),
      note(remarks),
    ];
  }

  private ways(price: Price): Node[] {
    const { member } = this;
    const theirs = member?.offer(price, () => void this.pay(price, async () => ({}))) ?? [];
    if (!member?.isRunning && !query.has('member')) return [...theirs, ...this.waysToPay(price)];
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
    if (this.sale.email_login) {
      const usable = lacksPasskeys() ? [] : passkeys;
      const labels = { known: t('Continue to payment'), unknown: t('Continue') };
      const redraw = (): void => void this.useLink('').then(() => this.draw());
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
      if (!(await this.hasNewCaveat(price, to)))
        return await this.checkouts.start(
          price.sale,
          to,
          this.member?.link ?? '',
          to === toAccount || !!this.member?.isInAccount,
        );
      view.problem = t('Nothing was charged yet. Read this first, and continue if you still want the pass.');
    } catch (e) {
      this.refusal = fieldOf(e);
      if (to === toAccount && ['/pass', '/address'].includes(this.refusal)) return this.showOwned();
      if (e instanceof Problem && e.status === 401) this.buyer.account = undefined;
      view.problem = this.explain(e);
      view.triesElsewhere = e instanceof PasskeyError && e.triesElsewhere;
      if (e instanceof Problem && e.status === 409) this.passkey = undefined; // they may want another
    }

    this.sale = await readSale(price.sale, to).catch(() => this.sale);
    this.price = this.sale.prices.find((p) => p.sale === price.sale) ?? this.sale.prices[0];
    this.busy = false;
    this.draw();
  }

  /** Only now is the buyer known, and the creator may have changed the videos while this page was open. */
  private async hasNewCaveat(price: Price, recipient: object): Promise<boolean> {
    const sale = await readSale(price.sale, recipient);
    const shown = caveatsOf(this.sale, price);
    const caveats = caveatsOf(sale, sale.prices.find((p) => p.sale === price.sale) ?? price);
    return caveats.some((text) => !shown.includes(text));
  }

  private explain(e: unknown): string {
    if (!(e instanceof Problem)) return words(e);
    if (e.status === 401) return explainForAccount(e);
    const byField: Record<string, string> = {
      '/wallet': t('This is not a wallet’s address. Copy it again.'),
      '/sale': t('This sale has ended.'),
      '/supply': t('The passes are sold out.'),
      '/pass': t('You already have this pass. Go back to the video, and sign in.'),
      '/membership': t('You are already a member. If a payment has failed, update your card.'),
      '/replaces': t('Your plan cannot be changed to this one now.'),
    };
    const other =
      e.status === 429
        ? t('There were too many attempts. Try again later.')
        : t('This pass cannot be bought right now. Try again later.');
    return together(byField[this.refusal] ?? other, t('Nothing was charged.'));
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
