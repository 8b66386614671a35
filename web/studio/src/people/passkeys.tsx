// The page on which members add and remove their own passkeys.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import type { components } from '../../../client/package/schema';
import { call } from '../api';
import { day, relative } from '../format';
import { t } from '../lang';
import { SignOutButton } from '../signin/signout';
import { addPasskey, type Challenge, deviceName, getChallenge, obstacle } from '../signin/passkey';
import { useProvider } from '../signin/sso';
import type { Me } from '../types';
import { ConfirmButton, EmptyState, Failed, Fault, Notice, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { LinkAccount } from './linkaccount';

type Passkey = components['schemas']['Passkey'];

function about(p: Passkey): string {
  return [
    t('Added on {day}', { day: day(p.created_at) }),
    p.last_used_at ? t('last used {when}', { when: relative(p.last_used_at) }) : t('never used'),
    p.domain !== location.hostname && t('works only at {domain}', { domain: p.domain }),
  ]
    .filter(Boolean)
    .join(', ');
}

export function Passkeys({ me }: { me: Me }): JSX.Element {
  const list = useLoad<components['schemas']['ListPasskeysResponse']>('/v1/passkeys', 10_000);
  const [offer, setOffer] = useState<Challenge>();
  const [name, setName] = useState(deviceName);
  const act = useAct();
  const provider = useProvider();
  useEffect(() => void getChallenge().then(setOffer, () => undefined), []); // adding one reports the error
  if (me.kind !== 'member') {
    return (
      <EmptyState sign="no" title={t('The operator has no passkeys')}>
        {t('Invite yourself under “People”, and open the invitation.')}
      </EmptyState>
    );
  }
  if (me.sso) {
    return (
      <EmptyState sign="in" title={t('Your account is linked')}>
        {t(
          'You sign in through single sign-on, at least every eight hours. To change that, ask another owner or the operator for a recovery link.',
        )}
      </EmptyState>
    );
  }
  if (!list.data) return list.error ? <Failed error={list.error} again={list.reload} /> : <Skeleton />;
  const { passkeys, signed_in_recently: isRecent } = list.data;
  const here = passkeys.filter((p) => p.domain === location.hostname);
  const onlyWayIn = !me.wallet && here.length === 1 ? here[0] : undefined;
  const blocked = offer && obstacle(offer);
  const add = (e: Event): void => {
    e.preventDefault();
    const existing = passkeys.map((p) => p.credential_id);
    void act.run(() => addPasskey(name.trim(), me.name ?? '', existing)).then(list.reload);
  };
  const remove = (p: Passkey): void => void act.run(() => call('DELETE', `/v1/passkeys/${p.id}`)).then(list.reload);
  return (
    <>
      <div class="head">
        <div>
          <h1>{t('Your passkeys')}</h1>
          <p>
            {t('Each one signs you in to the studio. Add a second one, so that a lost device does not lock you out.')}
          </p>
        </div>
      </div>
      {provider && <LinkAccount provider={provider} isRecent={isRecent} />}
      {onlyWayIn?.device_bound && (
        <Notice sign="no" title={t('Your only passkey is not backed up')}>
          {t('If you lose this device, you need a recovery link from an owner.')}
        </Notice>
      )}
      {blocked && <p class="note lower">{blocked}</p>}
      {!blocked && !isRecent && (
        <p class="buttons lower">
          <SignOutButton class="main" label={t('Sign in again to add a passkey')} />
        </p>
      )}
      {!blocked && isRecent && (
        <form class="new lower" onSubmit={add}>
          <p class="field">
            <label for="passkey">{t('Name of the new passkey')}</label>
            <input id="passkey" value={name} required maxLength={80} onInput={(e) => setName(e.currentTarget.value)} />
          </p>
          <button type="submit" class="main" disabled={act.busy || !name.trim()}>
            {t('Add a passkey')}
          </button>
        </form>
      )}
      <Fault error={act.error} />
      <div class="sheet up2">
        {passkeys.map((p) => (
          <article class="entry" key={p.id}>
            <div>
              <h2 dir="auto">
                {p.name} {p.current && <span class="soft">{t('(in use)')}</span>}
              </h2>
              <p class="note">{about(p)}</p>
            </div>
            <p>{p.device_bound ? t('On one device') : t('Can be synced')}</p>
            {p !== onlyWayIn && (
              <ConfirmButton
                class="plain"
                label={t('Remove')}
                question={
                  p.current
                    ? t('Remove “{name}”? You signed in with it, so you will be signed out.', { name: p.name })
                    : t('Remove “{name}”? Whoever signed in with it is signed out.', { name: p.name })
                }
                yes={t('Remove')}
                does={() => remove(p)}
              />
            )}
          </article>
        ))}
        {passkeys.length === 0 && <p class="entry soft">{t('You have no passkey yet.')}</p>}
      </div>
      {me.wallet && <p class="note up2">{t('Your wallet {wallet} signs you in too.', { wallet: short(me.wallet) })}</p>}
    </>
  );
}
