// The controls of a show that has not begun: rehearse, and go live.
import type { JSX } from 'preact';
import { call } from '../api';
import { t } from '../lang';
import type { Video } from '../types';
import { ConfirmButton } from '../ui/bits';
import { changeShow, rehearses, type Show, type ShowAction, showPath } from './show';

interface Props {
  video: Video;
  show: Show;
  act: ShowAction;
  busy: boolean;
}

export function Start({ video: v, show, act, busy }: Props): JSX.Element | null {
  if (rehearses(v)) {
    return (
      <div>
        <p class="note">
          {v.publish_at
            ? t('Until the start time, only your team sees what you send, and it is not recorded.')
            : t('Until you go live, only your team sees what you send, and it is not recorded.')}
        </p>
        <div class="buttons up1">
          <ConfirmButton
            class={show.rehearsal?.running ? 'main' : ''}
            label={t('Go live now')}
            question={
              show.encoder
                ? t('Go live? Viewers get the picture in a few seconds.')
                : t('Go live? Viewers get the picture as soon as your encoder sends.')
            }
            yes={t('Yes, go live')}
            does={() => act(() => call('POST', `${showPath(v.id)}:start`))}
          />
        </div>
      </div>
    );
  }
  if (show.encoder && !show.rehearsal?.running) return null; // it is going live
  return (
    <div>
      <p class="note">{t('The show starts as soon as your encoder sends. For a sound check, rehearse first.')}</p>
      <div class="buttons up1">
        <button type="button" disabled={busy} onClick={() => act(() => changeShow(v.id, { rehearse: true }))}>
          {t('Rehearse first')}
        </button>
      </div>
    </div>
  );
}
