// The page of those who are not signed in.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import type { Wallet } from '../../../player/src/signin/wallets';
import { WalletError } from '../../../player/src/signin/walleterror';
import { Problem } from '../api';
import { Copy, Ring } from '../ui/bits';
import { sentence, words } from '../errors';
import { t } from '../lang';
import { byToken, byWallet, forgetInvitation, invitationLink, wallets } from './login';
import { byPasskey, type Challenge, getChallenge, joinByPasskey, obstacle } from './passkey';
import { getProvider, goToProvider, openProvider, type Provider, useSignInFromTab } from './sso';
import { useAct } from '../use';

type Way = 'passkey' | 'wallet' | 'token' | 'sso';

/** Why signing in failed, in words. */
function why(e: unknown, way: Way, provider: Provider | undefined): string {
  if (e instanceof WalletError && e.why === 'declined') return t('You declined in your wallet. Nothing was signed.');
  if (e instanceof WalletError && e.why === 'locked') return t('Your wallet is locked. Unlock it and try again.');
  if (e instanceof WalletError && e.why === 'pending') return t('Your wallet has a question open. Answer it there first.');
  if (e instanceof Problem && e.kind === 'not-a-member' && provider) {
    return t('No team member signs in with this. If you have switched to {name}, use that. Otherwise ask an owner for a link.', { name: provider.name });
  }
  if (e instanceof Problem && e.kind === 'not-a-member') {
    return way === 'passkey'
      ? t('This passkey does not open the studio. Choose the one whose name begins with “Studio”, or ask an owner for a recovery link.')
      : t('This wallet belongs to no member of the studio. Ask an owner to invite you.');
  }
  if (e instanceof Problem && e.status === 403 && way !== 'token') return sentence(e.message); // nobody has a role yet
  return words(e);
}

const hasEnded = (e: unknown): boolean => e instanceof Problem && e.field === '/invitation';

interface Checked {
  /** The invitation does not work. */
  ended: boolean;
  /** Missing if the origin did not answer. Signing in then reports why. */
  offer?: Challenge | undefined;
  provider?: Provider | undefined;
}

async function check(invitation?: string): Promise<Checked> {
  try {
    const [offer, provider] = await Promise.all([getChallenge(invitation), getProvider().catch(() => undefined)]);
    return { ended: false, offer, provider };
  } catch (e) {
    return invitation && hasEnded(e) ? { ...(await check()), ended: true } : { ended: false };
  }
}

function titleOf(invited: boolean, { ended, offer }: Checked): string {
  if (ended) return t('This invitation has ended');
  if (offer?.recovery) return t('Welcome back, {name}', { name: offer.name ?? '' });
  return invited ? t('You are invited to this studio') : t('Sign in to your studio');
}

function adviceOf(invited: boolean, passkeys: boolean, hasWallet: boolean): string {
  if (passkeys && invited) return t('Create a passkey, and sign in with your fingerprint, face or PIN from now on.');
  if (passkeys) return hasWallet ? t('Use your passkey or your wallet.') : t('Use your passkey, or open this page in a browser that has your wallet.');
  if (hasWallet) return t('Choose a wallet and sign a message. It costs nothing and moves nothing.');
  return '';
}

function adviceOnSSO({ name, url }: Provider): string {
  if (url !== location.origin) return t('Signing in with {name} works only at {url}.', { name, url });
  return t('Use your account at {name}.', { name });
}

interface Props {
  /** The code of an invitation or of a recovery link. */
  invitation?: string | undefined;
  /** Why a link did not work. */
  problem?: string | undefined;
  /** The page behind this one has unsaved work, so the tab must stay. */
  keepsPage?: boolean;
  entered: () => void;
}

/** Offers the ways to sign in. */
export function SignInPage({ invitation, problem, keepsPage, entered }: Props): JSX.Element {
  const [found, setFound] = useState<Wallet[]>([]);
  const [checked, setChecked] = useState<Checked>();
  const [way, setWay] = useState<Way>('passkey');
  const act = useAct();
  useEffect(() => void check(invitation).then(setChecked), [invitation]);
  useEffect(() => {
    if (hasEnded(act.error)) void check(invitation).then(setChecked);
  }, [act.error, invitation]);
  useEffect(() => {
    if (checked?.ended) forgetInvitation();
  }, [checked]);
  useEffect(() => {
    const off = new AbortController();
    wallets(setFound, off.signal);
    return () => off.abort();
  }, []);
  useSignInFromTab(entered);
  if (!checked) return <main id="main" aria-busy="true" />;
  const enter = async (by: Way, how: () => Promise<void>): Promise<void> => {
    setWay(by);
    if (await act.run(how)) entered();
  };
  const { ended, offer, provider } = checked;
  const code = ended ? undefined : invitation;
  const bySSO = (): void => {
    setWay('sso');
    void act.run(() => (keepsPage ? openProvider({}) : goToProvider({ invitation: code })));
  };

  const all = offer?.recovery || provider?.required ? [] : found;
  const noPasskeys = offer ? obstacle(offer) : '';
  const offersPasskeys = !noPasskeys && !provider?.required;
  const home = provider?.url ?? (offer?.unavailable ? undefined : offer?.url);
  const elsewhere = home && home !== location.origin ? home : '';
  const advice = provider ? adviceOnSSO(provider) : adviceOf(!!code, !noPasskeys, all.length > 0);
  return (
    <main class="signin" id="main">
      <p class="brand"><Ring is="" class="mark" />StreamGate</p>
      <section class="panel">
        <h1>{titleOf(!!code, checked)}</h1>
        {ended && <p class="up1" role="alert">{t('It has expired, or was used or revoked. Ask an owner for a new one. If you are already a member, sign in below.')}</p>}
        {advice && <p class="soft up1">{advice}</p>}
        {noPasskeys && !provider && <p class="soft up1">{noPasskeys} {!advice && !elsewhere && !offer?.recovery && t('You can also open this page in a browser that has your wallet.')}</p>}
        {problem && !act.error && <p class="stop up1" role="alert">{problem}</p>}
        {act.error !== undefined && !hasEnded(act.error) && <p class="stop up1" role="alert">{why(act.error, way, provider)}</p>}
        <div class="enter up2">
          {provider && !elsewhere && (
            <button type="button" class="main" disabled={act.busy} onClick={bySSO}>
              {code ? t('Continue with {name}', { name: provider.name }) : t('Sign in with {name}', { name: provider.name })}
            </button>
          )}
          {offersPasskeys && (
            <button type="button" class={provider ? '' : 'main'} disabled={act.busy} onClick={() => void enter('passkey', () => (code ? joinByPasskey(code) : byPasskey()))}>
              {code ? t('Create a passkey') : t('Sign in with a passkey')}
            </button>
          )}
          {elsewhere && <a class="button main" href={code ? invitationLink(code, elsewhere) : elsewhere}>{t('Open the studio there')}</a>}
          {all.map((w, i) => (
            <button type="button" key={w.id} class={i === 0 && noPasskeys && !elsewhere && !provider ? 'main' : ''} disabled={act.busy} onClick={() => void enter('wallet', () => byWallet(w, code))}>
              {w.icon && <img src={w.icon} alt="" width="24" height="24" />}
              {w.name}{w.account && ` (${short(w.account)})`}
            </button>
          ))}
        </div>
        {act.busy && way === 'wallet' && <p class="up2" role="status"><Ring is="turn" /> {t('Answer the question in your wallet.')}</p>}
        {code && all.length === 0 && (
          <div class="up2">
            <p class="note lower">{offer?.recovery || provider?.required ? t('To use another device, open this link there.') : t('To use another device or a wallet, open the invitation there.')}</p>
            <Copy text={invitationLink(code, elsewhere || undefined)} label={offer?.recovery ? t('Copy the link') : t('Copy the invitation')} of={t('Invitation')} />
          </div>
        )}
        {!code && offersPasskeys && (
          <details class="up2">
            <summary>{t('Lost your passkey?')}</summary>
            <p class="note">{t('Ask an owner for a recovery link, which they create under “People”. If you are the only owner, the operator can run:')} <code>streamgate member recover</code></p>
          </details>
        )}
        <OtherWays busy={act.busy} enter={(token) => void enter('token', () => byToken(token))} />
      </section>
    </main>
  );
}

function OtherWays({ busy, enter }: { busy: boolean; enter: (token: string) => void }): JSX.Element {
  const [token, setToken] = useState('');
  return (
    <details class="up2">
      <summary>{t('Other ways')}</summary>
      <p class="note">{t('On the machine of the studio, this command signs you in as the operator:')} <code>streamgate studio</code></p>
      <form class="find-pass up2" onSubmit={(e) => { e.preventDefault(); enter(token); }}>
        <label for="token">{t('The operator’s token')}</label>
        <input name="username" autocomplete="username" value="operator" hidden />
        <input id="token" type="password" autocomplete="current-password" required value={token} onInput={(e) => setToken(e.currentTarget.value)} />
        <button type="submit" disabled={busy}>{t('Sign in')}</button>
      </form>
    </details>
  );
}
