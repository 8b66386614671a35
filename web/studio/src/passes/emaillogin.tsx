// Email accounts: whether a pass can be delivered to them, and what that means for its creator.
import type { JSX } from 'preact';
import { call } from '../api';
import { t } from '../lang';
import { SetupLink } from '../setup/link';
import { useMay } from '../signin/who';
import { Copy, Fault } from '../ui/bits';
import { useAct, useLoad } from '../use';
import type { Collection, Schemas } from './pass';

/** The `email_login` of a new pass: on wherever the site offers it. */
export function useNewEmailLogin(): 'on' | undefined {
  const offered = useLoad<Schemas['ListPassesResponse']>('/v1/passes?page_size=1').data?.offers_email_login;
  return offered ? 'on' : undefined;
}

export function CustodyNote(): JSX.Element {
  return (
    <p class="note">
      {t('Customers can sign in by email. That is custodial: this site holds the keys of their accounts.')}
    </p>
  );
}

interface Props {
  collection: Collection;
  sendsMail: boolean;
  changed: () => void;
}

export function EmailLogin({ collection, sendsMail, changed }: Props): JSX.Element {
  const may = useMay('videos:write');
  const act = useAct();
  const isOn = collection.email_login === 'on';
  const path = `/v1/passes/${collection.contract}:setEmailLogin`;
  const set = (value: string): void => void act.run(() => call('POST', path, { email_login: value })).then(changed);

  return (
    <section class="panel" aria-label={t('Email sign-in')}>
      <h2>{t('Email sign-in')}</h2>
      {sendsMail ? (
        <p class="note up1">
          {isOn
            ? t('It is on: customers can keep this pass in an email account, and sign in on any device with a code.')
            : t('It is off: new customers need a passkey or a wallet. Passes in email accounts keep working.')}
        </p>
      ) : (
        <p class="note up1">
          {t('Customers can sign in with an emailed code once your site sends email.')} <SetupLink />
        </p>
      )}
      {sendsMail && isOn && (
        <>
          <p class="note up1 lower">{t('On this page, they see their purchases and devices.')}</p>
          <Copy text={`${location.origin}/account`} of={t('The page for email accounts')} />
        </>
      )}
      <p class="note up2">
        {t(
          'Email accounts are custodial: this site holds your customers’ keys. Whoever can read a customer’s email can watch, and after seven days take the pass.',
        )}
      </p>
      {may && isOn && (
        <div class="up1">
          <button type="button" disabled={act.busy} onClick={() => set('off')}>
            {t('Turn email sign-in off')}
          </button>
        </div>
      )}
      {may && !isOn && sendsMail && (
        <div class="up1">
          <button type="button" disabled={act.busy} onClick={() => set('on')}>
            {t('Turn email sign-in on')}
          </button>
        </div>
      )}
      <Fault error={act.error} />
    </section>
  );
}
