// Where a purchase by card goes: to an email account, a passkey, a wallet, or a link that is opened elsewhere.
import type { Buyer } from '../account/buyer';
import { lacksPasskeys } from '../browser/inapp';
import { t } from '../lang';
import { identify } from '../passkey/authenticator';
import { create } from '../passkey/create';
import { known, type Passkey, worksAt } from '../passkey/known';
import type { Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import type { Price, Sale } from './checkout';
import { addressForm, type Chosen, hasTyped, walletChoices } from './destination';
import { credentialOf } from './link';
import { choices, fold, linkToCopy, note, secondary, view } from './view';

/** What the ways use of the page. */
export interface Till {
  sale: Sale;
  price: Price;
  isMember: boolean;
  /** Missing unless the page asks for an email address. */
  email?: { buyer: Buyer; pay(address: string): void; changed(): void };
  /** Holds a passkey that was made or chosen on this page. If the checkout fails, the next press needs no prompt. */
  chosen: { passkey?: Passkey | undefined };
  pay(recipient: () => Promise<object>): void;
}

const atStripe = (): HTMLElement =>
  make('small', { class: 'centre' }, icon('lock'), ' ', t('You pay on Stripe’s page, and come back here.'));

const otherWays = (open: boolean, ...content: Node[]): Node[] =>
  content.length > 0 ? [fold(t('Other ways to get it'), open || hasTyped(), ...content)] : [];

export function waysToPay(till: Till): Node[] {
  const { sale, price, email, isMember } = till;
  const forWallet: Chosen = (address) => till.pay(async () => ({ wallet: await address() }));
  const wallets = price.no_resale ? [] : walletChoices((wallet) => t('Continue with {wallet}', { wallet }), forWallet);
  const byAddress = price.no_resale ? [] : [addressForm(t('Buy it for this wallet'), forWallet)];
  const passkeys = passkeyChoices(till);

  if (email) {
    const usable = lacksPasskeys() ? [] : passkeys;
    const labels = { known: t('Continue to payment'), unknown: t('Continue') };
    const hasPasskey = usable.length > 0 && !!known() && !email.buyer.account;
    return [
      ...(hasPasskey ? [isMember ? secondary(usable.slice(0, 1)) : choices(usable.slice(0, 1))] : []),
      ...email.buyer.way(labels, email.pay, email.changed, !hasPasskey && !isMember),
      atStripe(),
      ...otherWays(view.triesElsewhere, secondary([...usable.slice(hasPasskey ? 1 : 0), ...wallets]), ...byAddress),
    ];
  }

  const needsBrowser = lacksPasskeys() || passkeys.length === 0;
  if (sale.passkey_domain && needsBrowser && wallets.length === 0) {
    const byLink = (): void => till.pay(async () => ({ deliver: 'link' }));
    return [
      choices([{ label: 'Continue to payment', action: 'by-link', run: byLink }]),
      note(t('After paying, you get a link. Open it in Safari or Chrome to watch.')),
      ...otherWays(false, linkToCopy(), ...(passkeys.length > 0 ? [secondary(passkeys)] : []), ...byAddress),
    ];
  }

  const all = known() ? [...passkeys, ...wallets] : [...wallets, ...passkeys];
  const [first] = all;
  if (first?.action === 'new-passkey') first.label = t('Continue to payment');
  const about = t('A passkey signs you in with your fingerprint, face or screen lock. You need no password or app.');
  return [
    isMember ? secondary(all) : choices(all),
    ...(passkeys.length > 0 ? [note(about)] : []),
    atStripe(),
    ...(view.triesElsewhere ? [linkToCopy()] : []),
    ...otherWays(all.length === 0, ...byAddress),
  ];
}

function passkeyChoices({ sale, chosen, pay }: Till): Choice[] {
  const { passkey_domain: domain, pass_name: name } = sale;
  if (!domain || !worksAt(location.href, domain)) return [];

  const payFor = (choose: () => Promise<Passkey>) => (): void =>
    pay(async () => {
      chosen.passkey = await choose();
      return credentialOf(chosen.passkey);
    });
  // The prompt proves that the buyer still has the passkey, before they pay for a pass on it.
  const existing = async (): Promise<Passkey> => chosen.passkey ?? identify(domain, { key: known()?.key });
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
