// What wallets and marketplaces show about a pass.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call } from '../api';
import { sentence } from '../errors';
import { smallest, whole } from '../gate/names';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { Fault, Ring } from '../ui/bits';
import { useAct } from '../use';
import { Field, submit } from './parts';
import type { Schemas } from './pass';

const maxDescription = 300;

interface Props {
  contract: string;
  profile: Schemas['PassProfile'];
  changed: () => void;
}

const percentOf = (bps = 0): string => whole(String(bps), 2);

export function Profile({ contract, profile, changed }: Props): JSX.Element {
  const may = useMay('videos:write');
  const [isEditing, setEditing] = useState(false);
  const close = (): void => {
    setEditing(false);
    changed();
  };
  return (
    <section class="panel" aria-label={t('In wallets and marketplaces')}>
      <h2>{t('In wallets and marketplaces')}</h2>
      <p class="note up1">{t('They show the name, the picture, the expiry and a link to your videos.')}</p>
      {isEditing ? <ProfileForm contract={contract} profile={profile} changed={close} /> : <Summary {...profile} />}
      {may && !isEditing && (
        <button type="button" class="up2" onClick={() => setEditing(true)}>
          {t('Edit description and royalty')}
        </button>
      )}
    </section>
  );
}

function Summary({ description, owner, royalty_bps: bps, state, detail }: Props['profile']): JSX.Element {
  return (
    <>
      {description && (
        <p class="up1" dir="auto">
          {description}
        </p>
      )}
      <p class="note up1">
        {bps && owner
          ? t('{percent} % of each resale for {wallet}', { percent: percentOf(bps), wallet: short(owner) })
          : t('No royalty')}
      </p>
      <p class={state === 'failed' ? 'note stop' : 'note'} role="status">
        {state === 'waiting' && <Ring is="turn" />}{' '}
        {state === 'waiting' && !detail && t('Being written to the blockchain')}
        {state === 'failed' && t('The blockchain has another version.')} {detail && sentence(detail)}
      </p>
    </>
  );
}

function ProfileForm({ contract, profile, changed }: Props): JSX.Element {
  const [description, setDescription] = useState(profile.description ?? '');
  const [owner, setOwner] = useState(profile.owner ?? '');
  const [percent, setPercent] = useState(percentOf(profile.royalty_bps));
  const act = useAct();
  const save = async (): Promise<void> => {
    const typed = percent.replace('%', '').trim();
    const bps = /^0*([.,]0*)?$/.test(typed) ? '0' : smallest(typed, 2);
    if (!bps) throw new Error(t('Enter the royalty as a number, such as 7.5.'));
    const body = { description, royalty_bps: Number(bps), ...(owner.trim() && { owner: owner.trim() }) };
    await call('POST', `/v1/passes/${contract}:setProfile`, body);
    changed();
  };
  return (
    <form class="pass-form up2" onSubmit={submit(() => act.run(save))}>
      <div class="field">
        <label for="pass-description">{t('Description')}</label>
        <textarea
          id="pass-description"
          dir="auto"
          rows={4}
          maxLength={maxDescription}
          value={description}
          onInput={(e) => setDescription(e.currentTarget.value)}
        />
      </div>
      <Field
        label={t('Royalty in percent')}
        value={percent}
        set={setPercent}
        note={t('Your share of each resale, up to 25. Marketplaces decide whether they pay it.')}
      />
      <Field
        label={t('Wallet of the owner')}
        value={owner}
        set={setOwner}
        note={t('It gets the royalty, and can edit the page of this pass at marketplaces.')}
      />
      <p class="note">{t('What you save here stays public on the blockchain.')}</p>
      <p class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Save')}
        </button>
        <button type="button" onClick={changed}>
          {t('Cancel')}
        </button>
      </p>
      <Fault error={act.error} />
    </form>
  );
}
