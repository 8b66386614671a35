// Enters the mail server, and sends a test email through it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { words } from '../errors';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { useLoad } from '../use';
import { change } from './change';
import { useSetup } from './context';
import { keepsPassword, type MailEntry, mailEntryOf, mailRequest } from './entries';
import { Field } from './field';
import { FormDialog } from './form';
import { MoveNote } from './row';
import type { Setup } from './steps';

async function addAlertAddress(address: string): Promise<void> {
  try {
    const { addresses } = await call<Schemas['Alerts']>('GET', '/v1/alerts');
    if (!addresses.includes(address)) await call('PUT', '/v1/alerts', { addresses: [...addresses, address] });
  } catch (error) {
    throw new Error(t('Email is saved, but the address for alerts is not. {why}', { why: words(error) }));
  }
}

export function MailDialog({ close }: { close: () => void }): JSX.Element {
  const saved = useSetup().setup.mail;
  const alerts = useLoad<Schemas['Alerts']>('/v1/alerts').data;
  const [entry, setEntry] = useState(() => mailEntryOf(saved));
  const [alertsChoice, setAlertsChoice] = useState<boolean>();
  const wantsAlerts = alertsChoice ?? alerts?.addresses.length === 0;
  const isPasswordKept = keepsPassword(saved, entry);

  const bind = (name: keyof MailEntry) => ({
    value: entry[name],
    set: (value: string) => setEntry((before) => ({ ...before, [name]: value })),
  });
  const save = async (): Promise<Setup> => {
    const setup = await change('PUT', 'mail', mailRequest(saved, entry));
    if (wantsAlerts) await addAlertAddress(entry.testTo.trim());
    return setup;
  };

  return (
    <FormDialog
      title={t('Set up email')}
      submit={t('Send test email and save')}
      progress={t('Sending the test email…')}
      save={save}
      close={close}
    >
      {saved.source === 'file' && <MoveNote />}
      <p class="note">{t('Your email provider lists these under “SMTP”.')}</p>
      <div class="setup-pair">
        <Field label={t('Server')} field="/host" required {...bind('host')} />
        <Field label={t('Port')} field="/port" kind="integer" required {...bind('port')} />
      </div>
      <Field label={t('User name')} field="/user" {...bind('user')} />
      <Field
        label={t('Password')}
        field="/password"
        kind="secret"
        required={entry.user.trim() !== '' && !isPasswordKept}
        hint={isPasswordKept ? t('Leave it empty to keep the saved one.') : t('It is never shown again.')}
        {...bind('password')}
      />
      <Field label={t('Sender address')} field="/from" kind="email" required {...bind('from')} />
      <Field
        label={t('Daily limit')}
        field="/daily_limit"
        kind="integer"
        hint={t('Optional. The most emails that are sent in a day, 2000 by default.')}
        {...bind('dailyLimit')}
      />
      <div>
        <Field label={t('Send a test email to')} field="/test_to" kind="email" required {...bind('testTo')} />
        <label class="choice">
          <input type="checkbox" checked={wantsAlerts} onInput={(e) => setAlertsChoice(e.currentTarget.checked)} />
          {t('Also send alerts there when something fails')}
        </label>
      </div>
    </FormDialog>
  );
}
