// The step Backups.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { BucketDialog, KeyReminder } from './bucketdialog';
import { change } from './change';
import { useSetup } from './context';
import { FormDialog } from './form';
import { Action, Row, SetInFile, Warning } from './row';

export function BackupsStep(): JSX.Element {
  const { enabled, backups } = useSetup().setup;
  const [dialog, setDialog] = useState<'edit' | 'off' | 'decline'>();
  const edit = (): void => setDialog('edit');
  const close = (): void => setDialog(undefined);
  const isSet = backups.source !== 'none';
  const isUndecided = !isSet && !backups.declined;
  const action = enabled && backups.has_key && !isSet && { label: t('Set up backups'), open: edit };

  return (
    <Row name="backups" title={t('Backups')} action={action}>
      <p>
        {t('A copy of your customers, videos and keys in another place.')}{' '}
        {backups.declined && t('You have chosen to sell without backups.')}
        {isUndecided && t('A new site takes no real money until the first one is complete.')}
        {backups.source === 'studio' && t('They go to the bucket {bucket}.', { bucket: backups.bucket })}
      </p>
      <Warning name="backups" />
      {!backups.has_key && (
        <p>
          {t('Backups need a key that encrypts them. The operator sets it in the configuration file, as')}{' '}
          <code>backup.key_file</code>.
        </p>
      )}
      {isSet && <KeyReminder />}
      {backups.source === 'file' && <SetInFile overridden={backups.overridden} move={edit} />}
      {backups.source === 'studio' && enabled && (
        <div class="buttons">
          <Action label={t('Change backups')} open={edit} />
          <Action label={t('Turn off backups')} open={() => setDialog('off')} />
        </div>
      )}
      {isUndecided && (
        <div class="buttons">
          <Action label={t('Sell without backups')} open={() => setDialog('decline')} />
        </div>
      )}

      {dialog === 'decline' && (
        <FormDialog
          title={t('Sell without backups?')}
          submit={t('Sell without backups')}
          destructive
          save={() => change('POST', 'backups:decline')}
          close={close}
        >
          <p>
            {t('If the server is lost, so are your videos, your customers and the keys that control your passes.')}{' '}
            {t('Choose this only if you protect the server by other means.')}
          </p>
        </FormDialog>
      )}
      {dialog === 'edit' && <BucketDialog close={close} />}
      {dialog === 'off' && (
        <FormDialog
          title={t('Turn off backups?')}
          submit={t('Turn off')}
          destructive
          save={() => change('DELETE', 'backups')}
          close={close}
        >
          <p>
            {t('No more backups are made, and your site forgets the bucket’s keys. The backups in the bucket stay.')}
          </p>
        </FormDialog>
      )}
    </Row>
  );
}
