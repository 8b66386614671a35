// Has an owner sign in again without leaving the dialog, or says why that would not help.
import type { JSX } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import type { Wallet } from '../../../player/src/signin/wallets';
import { short } from '../../../player/src/text/short';
import { t } from '../lang';
import { same } from '../passes/pass';
import { byWallet, wallets } from '../signin/login';
import { byPasskey } from '../signin/passkey';
import { openProvider, useProvider, useSignInFromTab } from '../signin/sso';
import { RefreshWho, Who } from '../signin/who';
import { Fault } from '../ui/bits';
import { useAct } from '../use';
import type { Logins } from './steps';

interface Props {
  logins: Logins | undefined;
  /** Replaces the usual reason. */
  why?: string;
  confirmed: () => void;
}

/** A member can only sign in as themselves. The admin session has no passkey, so it becomes that of whoever signs in. */
export function SignInAgain({ logins, why, confirmed }: Props): JSX.Element {
  const { wallet: address } = useContext(Who);
  const refreshWho = useContext(RefreshWho);
  const [found, setFound] = useState<Wallet[]>([]);
  const act = useAct();
  const provider = useProvider();
  const offersSSO = !logins || !!logins.usesSSO;
  const offersOthers = !logins?.usesSSO && !provider?.required;
  const offersPasskey = offersOthers && (!logins || logins.passkeys.length > 0);
  const offersWallet = offersOthers && (!logins || logins.hasWallet);

  const done = (): void => {
    confirmed();
    void refreshWho();
  };
  useSignInFromTab(done);

  useEffect(() => {
    const off = new AbortController();
    if (offersWallet) wallets(setFound, off.signal);
    return () => off.abort();
  }, [offersWallet]);
  if (!offersSSO && !offersPasskey && !offersWallet) return <NotVouched />;

  const usualReason = logins
    ? t('This change needs a sign-in from the last 15 minutes.')
    : t('A login link is not enough for this change. An owner has to sign in.');

  const withPasskey = (): Promise<void> => byPasskey(logins?.passkeys.map((p) => p.credential_id));
  const withWallet = async (wallet: Wallet): Promise<void> => {
    if (address && !same(await wallet.address(), address)) {
      throw new Error(t('Switch to the account {wallet} in your wallet.', { wallet: short(address) }));
    }
    await byWallet(wallet);
  };
  const confirm = async (signIn: () => Promise<void>): Promise<void> => {
    if (await act.run(signIn)) done();
  };

  return (
    <div class="notice setup-confirm">
      <div>
        <b>{t('Confirm that it is you')}</b>
        <p>
          {why ?? usualReason} {t('What you have typed stays.')}
        </p>
        {offersWallet && !offersPasskey && found.length === 0 && (
          <p>{t('Open this page in a browser that has your wallet.')}</p>
        )}
        <div class="buttons">
          {offersSSO && provider && (
            <button
              type="button"
              disabled={act.busy}
              onClick={() => void act.run(() => openProvider({ prompt: true }))}
            >
              {t('Confirm with {name}', { name: provider.name })}
            </button>
          )}
          {offersPasskey && (
            <button type="button" disabled={act.busy} onClick={() => void confirm(withPasskey)}>
              {t('Confirm with your passkey')}
            </button>
          )}
          {(offersWallet ? found : []).map((w) => (
            <button type="button" key={w.id} disabled={act.busy} onClick={() => void confirm(() => withWallet(w))}>
              {found.length > 1 ? t('Confirm with {wallet}', { wallet: w.name }) : t('Confirm with your wallet')}
            </button>
          ))}
        </div>
        <Fault error={act.error} />
        {!logins && <WithoutPasskey />}
      </div>
    </div>
  );
}

function WithoutPasskey(): JSX.Element {
  return (
    <>
      <p class="up1">{t('If you are not an owner yet, run this on the server and open the link that it prints:')}</p>
      <code>streamgate member invite NAME --role owner</code>
      <p>{t('If you have lost your passkey, this prints a recovery link:')}</p>
      <code>streamgate member recover ID</code>
    </>
  );
}

export function NotVouched(): JSX.Element {
  const { id, sso } = useContext(Who);

  return (
    <div class="notice bad" role="status">
      <div>
        <b>{sso ? t('You need a recovery link for this change') : t('You need a new passkey for this change')}</b>
        <p>
          {t(
            'Your way of signing in or your membership was added by an old session, a login link or an API key, so signing in again does not help.',
          )}
        </p>
        <p>
          {t(
            'A recovery link sets up your sign-in again. Another owner who has just signed in can create one under “People”, or the operator runs this on the server:',
          )}
        </p>
        <code>streamgate member recover {id}</code>
      </div>
    </div>
  );
}
