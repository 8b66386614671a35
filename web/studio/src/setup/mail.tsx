// The step Email.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { change } from './change';
import { useSetup } from './context';
import { FormDialog } from './form';
import { MailDialog } from './maildialog';
import { Action, Row, SetInFile, Warning } from './row';

export function MailStep(): JSX.Element {
  const { enabled, mail } = useSetup().setup;
  const [dialog, setDialog] = useState<'edit' | 'off'>();
  const edit = (): void => setDialog('edit');
  const close = (): void => setDialog(undefined);
  const isSet = mail.source !== 'none';

  return (
    <Row name="mail" title={t('Email')} action={enabled && !isSet && { label: t('Set up email'), open: edit }}>
      <p>
        {t('Buyers get the links to their passes by email, and you get alerts.')}{' '}
        {isSet
          ? t('Emails come from {from}, through {host}.', { from: mail.from, host: mail.host })
          : t('Done when your mail server accepts a test email.')}
      </p>
      <Warning name="mail" />
      {mail.source === 'file' && <SetInFile overridden={mail.overridden} move={edit} />}
      {mail.source === 'studio' && enabled && (
        <div class="buttons">
          <Action label={t('Change email')} open={edit} />
          <Action label={t('Turn off email')} open={() => setDialog('off')} />
        </div>
      )}

      {dialog === 'edit' && <MailDialog close={close} />}
      {dialog === 'off' && (
        <FormDialog
          title={t('Turn off email?')}
          submit={t('Turn off')}
          destructive
          save={() => change('DELETE', 'mail')}
          close={close}
        >
          <p>
            {t('Buyers no longer get their links by email, and nobody gets alerts. Your site forgets the password.')}
          </p>
        </FormDialog>
      )}
    </Row>
  );
}
