// Gives a member who has lost their passkey or their account a link for a new one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { components } from '../../../client/package/schema';
import { call } from '../api';
import { relative } from '../format';
import { t } from '../lang';
import { Vouching } from '../setup/vouching';
import { Confirm, Copy, Fault } from '../ui/bits';
import { useAct } from '../use';

type Link = components['schemas']['RecoveryLink'];

interface Props {
  id: string;
  name: string;
  /** They sign in with single sign-on, or have to. */
  usesSSO: boolean;
  changed: () => void;
}

export function Recovery({ id, name, usesSSO, changed }: Props): JSX.Element {
  const [link, setLink] = useState<Link>();
  const [isAsked, setAsked] = useState(false);
  const act = useAct();
  const create = async (): Promise<void> => {
    setLink(await call<Link>('POST', `/v1/members/${id}:recover`, {}));
    changed();
  };
  const effect = usesSSO
    ? t('Does {name} need to link another account? This ends their present ways of signing in, and signs them out.', {
        name,
      })
    : t('Has {name} lost their passkey? This removes all their passkeys and signs them out.', { name });
  const question = `${effect} ${t('Whoever opens the link can act as them, so make sure who is asking.')}`;

  return (
    <>
      {isAsked ? (
        <>
          <Vouching />
          <Confirm
            question={question}
            yes={t('Create the link')}
            does={() => void act.run(create)}
            close={() => setAsked(false)}
          />
        </>
      ) : (
        <button type="button" class="plain flush" onClick={() => setAsked(true)}>
          {t('Create a recovery link')}
        </button>
      )}
      {link && (
        <div class="notice up1" role="status">
          <div>
            <b>{t('Send this link to {name}', { name })}</b>
            <p>{t('It works once, and expires {when}.', { when: relative(link.expires_at) })}</p>
            <Copy main text={link.url} of={t('Recovery link of {name}', { name })} />
          </div>
        </div>
      )}
      <Fault error={act.error} />
    </>
  );
}
