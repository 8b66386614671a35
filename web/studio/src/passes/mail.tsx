// Claim links by email: what became of one, and whether buyers can recover a pass.
import type { JSX } from 'preact';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { ConfirmButton, Copy, Fault } from '../ui/bits';
import { useAct } from '../use';
import type { Collection, Schemas } from './pass';

type Link = Schemas['ClaimLink'];

/** Says whether the link of an order was sent, waits or was refused. */
export function MailState({ link: { mail_state, mail_detail, mail_at } }: { link: Link }): JSX.Element | null {
  if (!mail_state) return null;
  const state = {
    waiting: t('The email is waiting to be sent.'),
    sent: t('Email sent: {when}', { when: mail_at ? moment(mail_at) : '' }),
    refused: t('The email was refused.'),
    skipped: t('The email was not sent.'),
  }[mail_state];
  return (
    <p class={mail_state === 'refused' ? 'note stop pass-warning' : 'note pass-warning'}>
      {state} {mail_detail && sentence(mail_detail)}
    </p>
  );
}

export function Recovery({ collection, changed }: { collection: Collection; changed: () => void }): JSX.Element {
  const may = useMay('videos:write');
  const act = useAct();
  const isOn = collection.recovery === 'mail';
  const set = (recovery: string): void =>
    void act.run(() => call('POST', `/v1/passes/${collection.contract}:setRecovery`, { recovery })).then(changed);
  return (
    <section class="panel" aria-label={t('Lost links and passkeys')}>
      <h2>{t('Lost links and passkeys')}</h2>
      <p class="note up1 lower">{t('On this page, customers get their links again by email.')}</p>
      <Copy text={`${location.origin}/recover`} of={t('The page for lost links')} />
      <p class="note up2">
        {isOn
          ? t('Recovery by email is on: they can also move this pass to a new passkey.')
          : t('Recovery by email is off: whoever loses their passkey needs a new link from you.')}
      </p>
      {may && (
        <div class="up1">
          {isOn ? (
            <button type="button" disabled={act.busy} onClick={() => set('off')}>
              {t('Turn recovery off')}
            </button>
          ) : (
            <ConfirmButton
              label={t('Turn recovery on')}
              question={t(
                'Whoever can read a customer’s email can then take their pass, and so can the owner of a mistyped address. Passes in wallets are not affected.',
              )}
              yes={t('Turn it on')}
              does={() => set('mail')}
            />
          )}
        </div>
      )}
      <Fault error={act.error} />
    </section>
  );
}
