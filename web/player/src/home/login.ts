// Signing in on the home page: the ways in are those of the player, without a video.
import type { Api, DemoConfig } from '../api/api';
import { el } from '../ui/dom';
import { Login } from '../signin/login';
import { type Choice, button } from '../ui/screen';
import { Store } from '../state';
import { home } from './texts';
import { textOf } from '../card/texts';
import type { Parts } from '../parts';

export interface HomeLogin {
  /** Offers the ways to sign in. */
  open(): void;
  signOut(): Promise<void>;
}

/** `changed` is called after the viewer has signed in, or out. */
export function homeLogin(api: Api, demo: DemoConfig | null, changed: () => void): HomeLogin {
  const store = new Store();
  const panel = el('enter');
  const close = (): void => {
    panel.hidden = true;
    changed();
  };
  const away: Choice = { label: home.cancel, action: 'cancel', run: () => (panel.hidden = true) };
  store.listen((now) => {
    const { title, text } = textOf(now);
    el('enter-title').textContent = title;
    el('enter-text').textContent = text;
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
      showChoices: (all: Choice[]) => el('ways').replaceChildren(...[...all, away].map(button)),
      relabel: (action: string, label: string) => el('ways').querySelector(`[data-action="${action}"]`)?.replaceChildren(label),
    },
    player: { forget: () => undefined },
    session: { leave: () => undefined, open: async () => close(), events: undefined },
    about: { demo, facts: { id: '', title: '', duration_seconds: 0, gate: { words: '', rule: {}, contracts: [] } } },
  };
  const login: Login = new Login(parts as unknown as Parts, () => undefined);
  login.start(new AbortController().signal);
  return {
    open() {
      panel.hidden = false;
      store.send({ type: 'signed-out' });
      el('enter-title').focus();
    },
    async signOut() {
      await api.signOut().catch(() => undefined);
      close();
    },
  };
}
