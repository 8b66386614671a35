// Which way to sign in comes first, and which are folded away. Pure: no DOM, no network.
import type { Ways } from '../state';
import type { Choice } from '../ui/choice';

/** What a viewer could do, and what the page knows about them. */
export interface Situation {
  /** The buttons for wallets, the likeliest one as the main button, and what the card says about them. */
  wallets: Choice[];
  ways: Ways;
  hasWallet: boolean; // in this browser
  /** Missing if passkeys cannot open the video, or the browser has none. */
  passkey: Choice | undefined;
  /** What is known about the viewer's passkey. With `out-of-reach`, it would only work in another browser. */
  passkeyIs: 'unknown' | 'known' | 'failed' | 'out-of-reach';
  /** Missing if email accounts cannot open the video. */
  email?: Choice | undefined;
  /** Whether this browser has last signed in by email. */
  knowsEmail?: boolean;
  /** The links to free passes for passkeys. */
  free: Choice[];
  /** Whether a wallet can buy or claim a pass. */
  sells: boolean;
  /** Whose the video is: with `customers`, it is sold by card alone. With `wallets`, it is sold on a chain or to holders. */
  madeFor?: 'customers' | 'wallets' | undefined;
  copyLink: Choice;
  /** The link for lost passkeys, if there is such a page. */
  lost?: Choice[];
}

type Arranged = { ways: Ways; choices: Choice[] };

export function arrange(s: Situation): Arranged {
  const others = arrangeOthers(s);
  if (!s.email) return others;

  const passkey = s.passkey && s.passkeyIs !== 'out-of-reach' ? [s.passkey] : [];
  const lacksWallet = ['either', 'apps', 'none'].includes(others.ways) && !s.sells && s.madeFor !== 'wallets';
  const isCustomer = s.madeFor === 'customers' && s.passkeyIs === 'unknown';
  const comesFirst = others.ways === 'elsewhere' || lacksWallet || isCustomer;
  const installed = isCustomer && s.hasWallet ? s.wallets.filter(isWallet) : [];
  const all = [...(s.passkey ? [s.passkey] : []), ...s.free, ...s.wallets];
  if (s.knowsEmail) return { ways: 'email', choices: only([s.email], all) };
  if (comesFirst) return { ways: 'email', choices: only([s.email, ...passkey, ...s.free, ...installed], all) };

  const [first, ...rest] = others.choices;
  const isGuess = first?.action === s.passkey?.action && s.passkeyIs === 'unknown';
  if (isGuess) return { ways: others.ways, choices: withMain([s.email, ...others.choices]) };
  return { ways: others.ways, choices: first ? [first, s.email, ...rest] : withMain([s.email]) };
}

function arrangeOthers(s: Situation): Arranged {
  const passkey = s.passkey ? [s.passkey] : [];
  const all = [...passkey, ...s.free, ...s.wallets];
  if (s.passkeyIs === 'out-of-reach' && !s.hasWallet) return { ways: 'elsewhere', choices: only([s.copyLink], all) };
  if (!s.passkey) return { ways: s.ways, choices: s.wallets };
  if (s.passkeyIs === 'failed')
    return { ways: 'passkey-failed', choices: only([s.passkey, ...s.free, s.copyLink, ...(s.lost ?? [])], all) };
  if (s.passkeyIs === 'known') return { ways: 'passkey', choices: only(passkey, all) };
  if (s.hasWallet) {
    const others = s.wallets.filter((c) => !isWallet(c));
    return { ways: s.ways, choices: [...s.wallets.filter(isWallet), s.passkey, ...s.free, ...others] };
  }
  if (s.free.length > 0) return { ways: 'free', choices: only([...s.free, s.passkey], all) };
  if (s.madeFor === 'customers') return { ways: 'passkey', choices: only([s.passkey, ...(s.lost ?? [])], all) };
  if (s.sells) {
    // A passkey cannot buy. Neither can a wallet on another device, which only opens the video.
    const apps = s.wallets.filter((c) => /^(app|wallet):/.test(c.action));
    const buying = apps.length > 0 ? apps : s.wallets.filter((c) => c.action === 'get-wallet');
    return { ways: 'buy', choices: withMain([...buying, s.passkey, ...s.wallets.filter((c) => !buying.includes(c))]) };
  }
  return { ways: 'either', choices: withMain(s.madeFor === 'wallets' ? walletsFirst(s.wallets, s.passkey) : all) };
}

const walletsFirst = (wallets: Choice[], passkey: Choice): Choice[] => {
  const apps = wallets.filter((c) => /^(app|wallet):/.test(c.action));
  return [...apps, passkey, ...wallets.filter((c) => !apps.includes(c))];
};

const isWallet = (c: Choice): boolean => c.action.startsWith('wallet:');

/** Makes the first choice the main one. */
const withMain = (choices: Choice[]): Choice[] => choices.map((c, i) => ({ ...c, main: i === 0 }));

/** Shows some choices, and folds the rest away. */
function only(shown: Choice[], all: Choice[]): Choice[] {
  const rest = all.filter((c) => !shown.some(({ action }) => action === c.action));
  return withMain([...shown, ...rest.map((c) => ({ ...c, folded: true }))]);
}
