// A video's AV1 ladder: whether it is to have one, and what it saves.
import type { JSX } from 'preact';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import type { Video } from '../types';
import { ConfirmButton } from '../ui/bits';
import { useLoad } from '../use';
import { change } from './actions';
import { Choice } from './choice';
import type { SectionProps } from './section';
import { prepared } from './status';

function note({ av1_status: status }: Video): string {
  switch (status?.state) {
    case 'pending':
      return t('AV1 is being prepared. Viewers need not wait for it.');
    case 'failed':
      return t('This file has no AV1: {reason}.', { reason: status.reason ?? '' });
    case 'removing':
      return t('AV1 is being deleted.');
    default:
      return t('The same picture with less data, on devices that can play it.');
  }
}

export function AV1({ video: v, save, busy }: SectionProps): JSX.Element {
  const set = (av1: boolean): void => void save(() => change(v.id, { av1 }, v));
  const byDefault = useLoad<{ av1?: boolean }>('/v1/formats').data?.av1;
  const fileToCome = !prepared(v) || !!v.replacement || isOpenShow(v);
  if (v.av1_status?.state !== 'ready') {
    const on = v.av1 ?? (!!v.av1_status || (fileToCome && !!byDefault));
    return (
      <Choice on={on} disabled={busy} set={set} title={t('Also encode in AV1')}>
        {note(v)}
      </Choice>
    );
  }
  const percent = v.av1_status.saving_percent ?? 0;
  return (
    <>
      <p>{t('On devices that play AV1, the picture takes {percent} % less data.', { percent })}</p>
      <div class="buttons">
        <ConfirmButton
          class="plain flush"
          label={t('Delete the AV1 version')}
          question={t('Everyone then gets H.264. To get AV1 back, you must upload the file again.')}
          yes={t('Delete')}
          does={() => set(false)}
        />
      </div>
    </>
  );
}
