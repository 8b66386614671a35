// Signing in on the home page: the ways in are those of the player, without a video.
import type { Api, DemoConfig, VideoFacts } from '../api/api';
import { t } from '../lang';
import type { Wallet } from '../signin/wallets';
import { el, make } from '../ui/dom';
import { Login } from '../signin/login';
import { type Choice, button } from '../ui/screen';
import { Store } from '../state';
import { noteEmailAccount } from '../signin/emailstate';
import { home } from './texts';
import { textOf } from '../card/texts';
import type { Parts } from '../parts';

export interface HomeLogin {
  /** Offers the ways to sign in. */
  open(): void;
  /** Signs in again without a press, if that is possible. */
  resume(): void;
  signOut(): Promise<void>;
  /** The wallet that has an account. */
  walletOf(account: string): Promise<Wallet | undefined>;
}

/** What decides the ways to sign in. */
export type SignInFacts = Pick<VideoFacts, 'passkey_domain' | 'site_moved' | 'account_page' | 'for_wallets' | 'offer'>;

function withFold(choices: Choice[]): HTMLElement[] {
  const shown = choices.filter((c) => !c.folded).map(button);
  const folded = choices.filter((c) => c.folded).map(button);
  if (folded.length === 0) return shown;
  return [
    ...shown,
    make('details', {}, make('summary', {}, t('Other ways to sign in')), make('div', { class: 'buttons' }, ...folded)),
  ];
}

/** `changed` is called after the viewer has signed in, or out. */
export function homeLogin(api: Api, demo: DemoConfig | null, site: SignInFacts, changed: () => void): HomeLogin {
  const { passkey_domain, site_moved, account_page, for_wallets } = site;
  const facts = {
    ...{
      id: '',
      title: '',
      duration_seconds: 0,
      gate: { words: '', needs: { kind: 'pass' }, rule: {}, contracts: [] },
    },
    ...{ passkey_domain, site_moved, account_page, for_wallets },
    // It may arrive later. Nothing is bought here, so the sales are left out.
    get offer() {
      return { plans: site.offer?.plans ?? [] };
    },
  };
  const store = new Store();
  const panel = el('enter');
  const close = (): void => {
    panel.hidden = true;
    changed();
  };
  const cancel = (): void => {
    panel.hidden = true;
    (el('sign-in').hidden ? el('buttons').querySelector('button') : el('sign-in'))?.focus();
  };
  const away: Choice = { label: home.cancel, action: 'cancel', run: cancel };
  store.listen((now) => {
    const { title, text } = textOf(now);
    el('enter-title').textContent = title;
    el('enter-text').textContent = text;
    if (now.phase === 'failed') panel.hidden = false; // an email's login fails without a press
    if (now.phase === 'signed-out') login.offer();
  });
  // What Login uses of a player. There is no session here: after signing in, the page asks what the
  // wallet opens.
  const parts = {
    id: '',
    host: { edge: location.origin, link: () => location.origin + location.pathname, full: () => undefined },
    api,
    store,
    screen: {
      showChoices: (all: Choice[]) => el('ways').replaceChildren(...withFold([...all, away])),
      relabel: (action: string, label: string) =>
        el('ways').querySelector(`[data-action="${action}"]`)?.replaceChildren(label),
    },
    player: { forget: () => undefined },
    session: { leave: () => undefined, open: async () => close(), events: undefined },
    about: { demo, facts },
  };
  const login: Login = new Login(parts as unknown as Parts, () => undefined);
  login.start(new AbortController().signal);
  return {
    open() {
      panel.hidden = false;
      store.send({ type: 'signed-out' });
      el('enter-title').focus();
    },
    resume: () => login.email.resume(),
    walletOf: (account) => login.walletOf(account),
    async signOut() {
      await api.signOut();
      noteEmailAccount('');
      close();
    },
  };
}
