// Enters the bucket that gets the backups.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { change } from './change';
import { useSetup } from './context';
import { type BucketEntry, bucketEntryOf, bucketRequest, keepsKeys } from './entries';
import { Field } from './field';
import { FormDialog } from './form';
import { MoveNote } from './row';

export function KeyReminder(): JSX.Element {
  return (
    <p>
      {t('A backup can only be restored with the file')} <code>backup.key</code>.{' '}
      {t('The studio never shows it, so make sure that it is copied off the server.')}
    </p>
  );
}

export function BucketDialog({ close }: { close: () => void }): JSX.Element {
  const saved = useSetup().setup.backups;
  const [entry, setEntry] = useState(() => bucketEntryOf(saved));
  const areKeysKept = keepsKeys(saved, entry);
  const needsKeys = !areKeysKept || entry.accessKey !== '' || entry.secretKey !== ''; // they come as a pair

  const bind = (name: keyof BucketEntry) => ({
    value: entry[name],
    set: (value: string) => setEntry((before) => ({ ...before, [name]: value })),
  });

  return (
    <FormDialog
      title={t('Set up backups')}
      submit={t('Test and save')}
      progress={t('Testing the bucket…')}
      save={() => change('PUT', 'backups', bucketRequest(saved, entry))}
      close={close}
    >
      {saved.source === 'file' && <MoveNote />}
      <p class="note">
        {t(
          'Create a private bucket at any S3-compatible storage service, and keys that may read, write and delete in it.',
        )}
      </p>
      <div class="setup-pair">
        <Field
          label={t('Endpoint')}
          field="/endpoint"
          hint={t('Such as https://s3.example.net. Empty for Amazon S3.')}
          {...bind('endpoint')}
        />
        <Field label={t('Region')} field="/region" {...bind('region')} />
      </div>
      <div class="setup-pair">
        <Field label={t('Bucket')} field="/bucket" required {...bind('bucket')} />
        <Field label={t('Folder')} field="/prefix" hint={t('Optional.')} {...bind('prefix')} />
      </div>
      <Field label={t('Access key')} field="/access_key" kind="secret" required={needsKeys} {...bind('accessKey')} />
      <Field
        label={t('Secret key')}
        field="/secret_key"
        kind="secret"
        required={needsKeys}
        hint={areKeysKept ? t('Leave both keys empty to keep the saved ones.') : t('The keys are never shown again.')}
        {...bind('secretKey')}
      />
      <div class="notice">
        <KeyReminder />
      </div>
    </FormDialog>
  );
}
