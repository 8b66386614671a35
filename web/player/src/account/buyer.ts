// The email account as the recipient of a pass, on the pages for buying and claiming.
import { t } from '../lang';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { type Account, readAccount } from './api';
import { awaitedAddress, emailForm, prove } from './code';

export class Buyer {
  /** Undefined unless this device is signed in, and the buyer wants to use that account. */
  account: Account | undefined;

  /** Never fails: without an answer, the page asks for the address. */
  async read(withPasses = false): Promise<void> {
    this.account = await readAccount(withPasses).catch(() => undefined);
  }

  /** The address whose code was awaited when the page was reloaded, if any. */
  get awaited(): string {
    return this.account ? '' : awaitedAddress();
  }

  /** Fails unless the device is still signed in to the account that the page shows. Afterwards it shows the device's. */
  async confirm(withPasses = false): Promise<void> {
    const now = await readAccount(withPasses);
    if (now && now.wallet === this.account?.wallet) return;

    this.account = now;
    if (!now) throw new Error(t('This device was signed out. Sign in again.'));
    throw new Error(t('Another tab has changed the account. Check the address, and try again.'));
  }

  /** Whether the device is signed in to the account with this wallet. */
  has(wallet = ''): boolean {
    return this.account?.wallet.toLowerCase() === wallet.toLowerCase();
  }

  /**
   * Has the address proved, unless it is the account's. Reports whether to go on: not if the buyer has turned back, or
   * has continued in another tab.
   */
  async signIn(email: string, next: string, withPasses = false): Promise<boolean> {
    if (this.account) return true;

    const outcome = await prove({ email, next });
    if (outcome !== 'back') await this.read(withPasses);
    return outcome === 'code';
  }

  /** The field for the address, or the account that is signed in. `go` gets what was typed. */
  way(
    labels: { known: string; unknown: string },
    go: (email: string) => void,
    redraw: () => void,
    main = true,
  ): Node[] {
    const { account } = this;
    if (!account)
      return [emailForm(labels.unknown, go, t('We email you a code. It signs you in on any device.'), main)];

    const change = (): void => {
      this.account = undefined;
      redraw();
    };
    const who = make('span', {}, t('Signed in as {email}', { email: account.email }));
    return [
      make(
        'div',
        { class: 'split' },
        who,
        button({ label: t('Use another address'), action: 'other-email', run: change }),
      ),
      make('div', { class: 'choices' }, button({ label: labels.known, action: 'account', main, run: () => go('') })),
    ];
  }
}
