// Signing in with one of the browser's wallets, and signing out.
import { t } from '../lang';
import { Problem } from '../api/api';
import { words } from '../api/errors';
import { exchange, type Signed } from './exchange';
import * as owners from './multisig';
import type { Host } from '../host';
import type { Choice } from '../ui/screen';
import { short } from '../text/short';
import type { Unsigned } from '../state';
import type { Parts } from '../parts';
import { lacksPasskeys } from '../browser/inapp';
import { openSales } from '../pass/offertexts';
import { PasskeyError, signInAdvice } from '../passkey/error';
import { anyPasskey, expected, type Hint, known, linked, noteAccount, notedAccount, passOver } from '../passkey/known';
import { passkeyDomain, signWithPasskey } from '../passkey/way';
import { madeFor } from '../shop/bycard';
import { isTV } from '../ui/tv';
import { arrange, type Situation } from './arrange';
import { emailAccount, noteEmailAccount } from './emailstate';
import { EmailWay } from './emailway';
import { stillSignedIn } from './signout';
import { isPhone } from './walletapps';
import { WalletError } from './walleterror';
import { demoWallets, discover, injected, type Wallet } from './wallets';
import { copyLink, freePasses, lostPasskey, otherWays } from './ways';

/** The account to sign in with: `as`, or one in place of `other`. By default, the wallet's first one. */
interface AccountChoice {
  other?: string;
  as?: string;
}

export class Login {
  private readonly demo: Wallet[] = [];
  private readonly announced: Wallet[] = [];
  private unannounced: Wallet | undefined; // offered only if no wallet announces itself
  private wallet: Wallet | undefined; // that signed in
  private account = ''; // that signed in
  private attempts = 0; // only the latest one's answer is used
  private passkeyFailed = false; // in the last attempt
  private signing = new AbortController(); // aborts the wait for the owners of a contract account
  private isWanted = false; // the edge has asked for a login
  readonly email: EmailWay;

  /** `tell` learns who is signed in; an empty text stands for nobody. */
  constructor(
    private readonly parts: Parts,
    private readonly tell: (who: string) => void,
  ) {
    this.email = new EmailWay(parts, {
      begin: () => {
        const attempt = ++this.attempts;
        parts.session.leave();
        return () => this.attempts !== attempt;
      },
      succeed: (address) => {
        if (!same(address, emailAccount())) parts.player.forget();
        this.account = address;
        return this.signedIn(undefined, address);
      },
    });
  }

  /** Discovers wallets until `off`, and offers them if the player is waiting for one. */
  start(off: AbortSignal): void {
    const { about, store } = this.parts;
    if (about.demo) this.demo.push(...demoWallets(about.demo));
    this.recognized(this.account);
    const offer = (): void => {
      this.unannounced ??= injected();
      const p = owners.pending();
      if (['signed-out', 'unanswered', 'denied'].includes(store.now.phase)) this.offer();
      else if (p && store.now.phase === 'signing') this.offerOwners(p);
    };
    discover((w) => {
      this.announced.push(w);
      offer();
    }, off);
    window.addEventListener('ethereum#initialized', offer, { signal: off }); // wallets that load after the page
    offer();
    this.email.start();
    if (this.isWanted) this.email.resume();
  }

  private get wallets(): Wallet[] {
    const unannounced = this.announced.length === 0 && this.unannounced ? [this.unannounced] : [];
    return [...this.demo, ...this.announced, ...unannounced];
  }

  /** Shows the ways to sign in. */
  offer(): void {
    const { about, store, screen, host } = this.parts;
    if (!about.facts) return; // start() offers once the facts have loaded
    const { wallets } = this;
    if (host.signIn) {
      store.send({ type: 'ways', ways: 'window' });
      const label = store.now.phase === 'denied' ? 'Use another account' : 'Sign in';
      screen.showChoices([{ label, action: 'window', main: true, run: () => void this.inWindow(host.signIn) }, ...otherWays(this.parts, 1)]);
      return;
    }
    const isRefused = store.now.phase === 'denied';
    const link = linked();
    if (isRefused && this.attempts === 0 && link && !this.isSignedInWith(link)) {
      store.send({ type: 'signed-out' }); // the login is from an earlier visit, and the pass is on the link's passkey
      return;
    }
    const hasWallet = wallets.some((w) => w.id !== 'walletconnect'); // which is not in this browser
    const apps = isPhone() && !hasWallet;
    const here = wallets.flatMap((w) => this.choice(w)).map((c, i) => ({ ...c, main: !apps && i === 0 })); // one next thing to do
    const others = otherWays(this.parts, apps ? 0 : wallets.length);
    const { ways, choices } = arrange({
      wallets: apps ? [...others, ...here] : [...here, ...others],
      ways: apps ? 'apps' : wallets.length === 0 ? 'none' : host.backend ? 'link' : 'wallets',
      hasWallet,
      passkey: this.passkeyChoice(),
      passkeyIs: this.passkeyIs(),
      email: this.email.choice(this.usesEmail && (isRefused || !!host.insteadOf)),
      knowsEmail: !!emailAccount() && !link,
      free: isRefused ? [] : freePasses(this.parts), // a refusal has its own
      sells: !isRefused && openSales(about.facts.offer).length > 0 && !about.facts.offer?.plans?.some((p) => p.kind === 'card'),
      madeFor: location.hash === '#wallet' ? 'wallets' : madeFor(about.facts), // as the page of their pass says
      copyLink: copyLink(this.parts),
      lost: lostPasskey(this.parts),
    });
    store.send({ type: 'ways', ways });
    screen.showChoices(choices);
  }

  /** The button for a passkey, if one can work here. */
  private passkeyChoice(): Choice | undefined {
    const { host, about, store } = this.parts;
    const domain = passkeyDomain(host.edge, about.facts?.passkey_domain);
    if (!domain) return undefined;
    const isRefused = store.now.phase === 'denied' && this.isPasskey(this.account) && !this.usesEmail;
    const label = isRefused ? t('Use another passkey') : t('Sign in with a passkey');
    return { label, action: 'passkey', run: () => void this.withPasskey(domain) };
  }

  private passkeyIs(): Situation['passkeyIs'] {
    const { about, store } = this.parts;
    if (store.now.phase === 'denied') return this.isPasskey(this.account) && !this.usesEmail ? 'known' : 'unknown';
    if (about.facts?.passkey_domain && lacksPasskeys() && !isTV()) return 'out-of-reach';
    if (this.passkeyFailed) return 'failed';
    return expected() ? 'known' : 'unknown';
  }

  private isSignedInWith({ key }: Hint): boolean {
    const last = known();
    return last?.key === key && same(last?.account ?? '', this.parts.host.insteadOf || this.account);
  }

  /** Asks for the expected passkey alone, unless that has just failed or been refused. */
  private hint(): Hint {
    const passkey = expected();
    return passkey && !this.passkeyFailed && !this.isSignedInWith(passkey) ? passkey : anyPasskey();
  }

  private async withPasskey(domain: string): Promise<void> {
    const { api, session, player, store, screen, host, id } = this.parts;
    const attempt = ++this.attempts;
    session.leave();
    player.forget();
    store.send(host.foreign ? { type: 'asking', wallet: '' } : { type: 'opening' });
    screen.showChoices([this.chooseAgain('Cancel')]);
    try {
      const at = { domain, edge: host.edge, video: id };
      const sign = () => signWithPasskey(at, (a) => api.challenge(a, this.chain(), false), this.hint());
      const { address } = await exchange(this.parts, sign, () => this.attempts !== attempt);
      if (this.attempts !== attempt) return;
      this.account = address;
      noteAccount(address);
    } catch (e) {
      if (this.attempts !== attempt) return;
      this.passkeyFailed = e instanceof PasskeyError;
      if (e instanceof PasskeyError) store.send({ type: 'signed-out', detail: signInAdvice(e, this.parts.about.facts?.site_moved) });
      else {
        store.send({ type: 'failed', detail: words(e) });
        screen.showChoices([this.chooseAgain('Try again', true)]);
      }
      return;
    }
    await this.signedIn(undefined);
  }

  /** The button of a wallet. After a refusal, the same wallet can only help with another account. */
  private choice(w: Wallet): Choice[] {
    const button = { action: `wallet:${w.id}`, icon: w.icon };
    const refused = this.parts.store.now.phase === 'denied' && this.hasSignedIn(w);
    const other = refused ? this.account : this.parts.host.insteadOf;
    if (other && w.asks) {
      const label = t('Try another account of {wallet}', { wallet: w.name });
      return [{ ...button, label, run: () => void this.signIn(w, { other }) }];
    }
    if (refused && !w.asks) return [];
    const label = this.demo.includes(w) ? t('Sign in as {name}', { name: w.name }) : w.name;
    return [{ ...button, label, run: () => void this.signIn(w) }];
  }

  private isPasskey(account: string): boolean {
    return account !== '' && same(notedAccount(), account);
  }

  get usesPasskey(): boolean {
    return this.account ? this.isPasskey(this.account) : !!expected();
  }

  get usesEmail(): boolean {
    return emailAccount() !== '' && same(emailAccount(), this.parts.host.insteadOf || this.account);
  }

  /** The wallet that has an account. After a visit to another page, it must be found again. */
  async walletOf(account: string): Promise<Wallet | undefined> {
    if (this.wallet && (!this.account || same(this.account, account))) return this.wallet;
    const demo = this.demo.find((w) => w.account && same(w.account, account));
    const found = demo ?? this.wallets.find((w) => w.asks);
    if (found && !demo && !same(await found.address(), account)) throw new Error(t('Switch {wallet} to the account {account}, with which you signed in.', { wallet: found.name, account: short(account) }));
    return found;
  }

  /** Called with the account that the edge let in or refused. Its login may be from an earlier page. */
  recognized(account = ''): void {
    if (this.wallet || !account || isAnonymous(account)) return;
    this.account = account;
    this.tell(this.demo.find((w) => this.hasSignedIn(w))?.name ?? 'Signed in');
  }

  /** Whether a wallet made the login. After a reload, this is assumed of every wallet whose account is unknown. */
  private hasSignedIn(w: Wallet): boolean {
    return this.wallet ? w === this.wallet : !w.account || same(w.account, this.account);
  }

  /** Called when the edge requires a login. Resumes a pending contract-account login. */
  wanted(): void {
    const p = owners.pending();
    if (p) void this.collect(p);
    else this.parts.store.send({ type: 'signed-out' });

    this.isWanted = !p && !linked() && location.hash !== '#wallet';
    if (this.isWanted) this.email.resume();
  }

  /** Signs in with a window of the edge, for a frame. */
  private async inWindow(signIn: Host['signIn']): Promise<void> {
    const { api, session, store, screen, host } = this.parts;
    const attempt = ++this.attempts;
    const signing = signIn?.(api, api.signedIn ? this.account : ''); // at once: browsers open windows only during a press
    store.send({ type: 'asking', wallet: '' });
    screen.showChoices([this.chooseAgain('Open it again')]);
    try {
      await signing;
    } catch (e) {
      if (this.attempts !== attempt) return;
      store.send({ type: 'failed', detail: words(e) });
      screen.showChoices([this.chooseAgain('Try again', true), { label: 'Watch on its own page', action: 'watch', href: host.link(), run: () => undefined }]);
      return;
    }
    this.tell('Signed in');
    await session.open(false);
  }

  /** Signs in with a wallet. */
  private async signIn(w: Wallet, which: AccountChoice = {}): Promise<void> {
    const { other, as } = which;
    const attempt = ++this.attempts;
    const late = (): boolean => this.attempts !== attempt;
    this.parts.session.leave();
    this.parts.player.forget();
    this.parts.store.send(w.asks ? { type: 'asking', wallet: w.name } : { type: 'opening' });
    if (w.asks) this.parts.screen.showChoices([this.chooseAgain()]);
    let address = as ?? '';
    try {
      address ||= await w.address(other);
      if (late()) return;
      if (address.toLowerCase() === other?.toLowerCase()) {
        this.unsigned(w, { why: 'same-account', wallet: w.name, asked: address }, which);
        return;
      }
      const account = await w.contract?.(address);
      if (late()) return;
      if (account) return await this.collect(await owners.begin(this.parts.api, account), w);
      await exchange(this.parts, () => this.signWith(w, address), late);
    } catch (e) {
      if (!late()) this.failed(w, e, address, which);
      return;
    }
    if (late()) return;
    this.account = address;
    await this.signedIn(w);
  }

  private async signWith(w: Wallet, address: string): Promise<Signed> {
    const issued = await this.parts.api.challenge(address, (await w.chain?.()) ?? this.chain(), false);
    return { issued, signature: await w.sign(issued.message, address) };
  }

  private failed(w: Wallet, e: unknown, asked: string, which: AccountChoice): void {
    if (e instanceof WalletError) {
      this.unsigned(w, { why: e.why, wallet: w.name, detail: e.message }, which);
    } else if (e instanceof Problem && e.signer && w.asks) {
      this.unsigned(w, { why: 'other-account', wallet: w.name, asked, signed: e.signer }, { as: asked });
    } else {
      this.parts.store.send({ type: 'failed', detail: words(e) });
      this.parts.screen.showChoices([this.chooseAgain('Choose a wallet', true)]);
    }
  }

  /** Says why the wallet did not sign, and offers the ways on. */
  private unsigned(w: Wallet, unsigned: Unsigned, again: AccountChoice): void {
    this.parts.store.send({ type: 'unsigned', unsigned });
    const { why, asked = '', signed } = unsigned;
    const choices: Choice[] = [];
    if (signed) choices.push({ label: t('Go on as {account}', { account: short(signed) }), action: 'go-on', main: true, run: () => void this.signIn(w, { as: signed }) });
    if (why !== 'unsupported') choices.push({ label: signed ? t('Ask {account} again', { account: short(asked) }) : 'Ask again', action: 'ask-again', main: !signed, run: () => void this.signIn(w, again) });
    this.parts.screen.showChoices([...choices, this.chooseAgain()]);
  }

  private chooseAgain(label = 'Use another wallet', main = false): Choice {
    const run = (): void => {
      this.attempts++;
      this.parts.store.send({ type: 'signed-out' });
    };
    return { label, action: 'sign-in', main, run };
  }

  /** `byEmail` is the wallet of an email account. */
  private async signedIn(w: Wallet | undefined, byEmail = ''): Promise<void> {
    noteEmailAccount(byEmail);
    this.wallet = w;
    this.passkeyFailed = false;
    if (w) passOver();
    this.tell(w?.name ?? 'Signed in');
    await this.parts.session.open(false);
  }

  /** Waits until the owners of a contract account have signed. Asks the wallet, if given, for their signatures. */
  private async collect(p: owners.Pending, w?: Wallet): Promise<void> {
    this.signing.abort();
    this.signing = new AbortController();
    const { signal } = this.signing;
    const say = (problem = ''): void => this.parts.store.send({ type: 'signing', detail: problem + owners.explain(p) });
    say();
    this.offerOwners(p);
    try {
      await owners.collect(this.parts.api, p, w, signal, (e) => say(`${words(e)} `));
    } catch (e) {
      if (!signal.aborted) this.parts.store.send({ type: 'failed', detail: words(e) });
      return;
    }
    this.account = p.address;
    await this.signedIn(w);
  }

  private offerOwners(p: owners.Pending): void {
    const other = (): void => {
      this.signing.abort();
      this.parts.store.send({ type: 'signed-out' });
    };
    this.parts.screen.showChoices(owners.choices(this.wallets, (w) => void this.collect(p, w), other));
  }

  /** Ends the session and the login. Rejects if the login goes on. */
  async signOut(): Promise<void> {
    const old = this.parts.session.events;
    this.parts.session.leave();
    if (old) await this.parts.api.close(old).catch(() => undefined); // otherwise it expires
    try {
      await this.parts.api.signOut();
    } catch (e) {
      this.parts.store.send({ type: 'failed', detail: stillSignedIn() });
      throw e;
    }

    noteEmailAccount('');
    this.wallet = undefined;
    this.account = '';
    this.tell('');
    this.parts.store.send({ type: 'signed-out' });
  }

  /** The chain to sign in on: the first one in the gate. */
  private chain(): number {
    const found = /"chain":\s*(\d+)/.exec(JSON.stringify(this.parts.about.facts?.gate.rule ?? {}));
    return Number(found?.[1] ?? this.parts.about.demo?.chain_id ?? 1);
  }
}

function same(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** Whether a receipt's wallet is the zero address, which stands for viewers without a login. */
function isAnonymous(wallet: string): boolean {
  return /^0x0*$/.test(wallet);
}
