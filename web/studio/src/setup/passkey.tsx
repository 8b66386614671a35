// The step Second passkey.
import type { JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { t } from '../lang';
import { to } from '../route';
import { addPasskey, deviceName } from '../signin/passkey';
import { Who } from '../signin/who';
import { useSetup } from './context';
import { Field } from './field';
import { FormDialog } from './form';
import { Row } from './row';
import type { Logins } from './steps';

export function PasskeyStep({ logins }: { logins: Logins }): JSX.Element {
  const isDone = useSetup().steps.some((s) => s.name === 'passkey' && s.isDone);
  const [isOpen, setOpen] = useState(false);
  const action = !isDone && { label: t('Add a passkey'), open: () => setOpen(true) };

  return (
    <Row name="passkey" title={t('Second passkey')} action={action}>
      {isDone ? (
        <p>
          {t('You have more than one way to sign in, so a lost device does not lock you out.')}{' '}
          <a href={to('passkeys')}>{t('See your passkeys')}</a>
        </p>
      ) : (
        <p>{t('A second way to sign in, so that a lost device does not lock you out.')}</p>
      )}
      {isOpen && <PasskeyDialog logins={logins} close={() => setOpen(false)} />}
    </Row>
  );
}

function PasskeyDialog({ logins, close }: { logins: Logins; close: () => void }): JSX.Element {
  const me = useContext(Who);
  const [name, setName] = useState(deviceName);
  const save = async (): Promise<undefined> => {
    const existing = logins.passkeys.map((p) => p.credential_id);
    await addPasskey(name.trim(), me.name ?? '', existing);
  };

  return (
    <FormDialog
      title={t('Second passkey')}
      submit={t('Add a passkey')}
      progress={t('Follow your browser’s dialog.')}
      confirmation={logins.isRecent ? 'confirmed' : 'sign_in'}
      save={save}
      close={close}
    >
      <p class="note">{t('When your browser asks, choose another device, such as your phone or a security key.')}</p>
      <Field label={t('Name of the new passkey')} field="/name" required value={name} set={setName} />
    </FormDialog>
  );
}
