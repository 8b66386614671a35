// Lets a member switch to single sign-on.
import type { JSX } from 'preact';
import { t } from '../lang';
import { SignOutButton } from '../signin/signout';
import { goToProvider, type Provider, whyRefused } from '../signin/sso';
import { useAct } from '../use';

interface Props {
  provider: Provider;
  /** The origin lets only a recent session link an account. */
  isRecent: boolean;
}

export function LinkAccount({ provider: { name, url }, isRecent }: Props): JSX.Element {
  const act = useAct();
  const link = (): void => void act.run(() => goToProvider({ link: true }));
  const isHere = url === location.origin;

  return (
    <section class="panel lower stack" aria-label={t('Single sign-on')}>
      <h2>{t('Sign in with {name}', { name })}</h2>
      <p>
        {t(
          'Once you link your account there, it is your only way in: your passkeys and your wallet are removed from the studio. Choose the account that your organisation manages.',
        )}
      </p>
      <p class="buttons">
        {!isHere && <a href={url}>{t('This works only at {url}.', { url })}</a>}
        {isHere && !isRecent && <SignOutButton label={t('Sign in again to link your account')} />}
        {isHere && isRecent && (
          <button type="button" disabled={act.busy} onClick={link}>
            {t('Link your account')}
          </button>
        )}
      </p>
      {act.error !== undefined && (
        <p class="stop" role="alert">
          {whyRefused(act.error)}
        </p>
      )}
    </section>
  );
}
