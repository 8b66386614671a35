// One track in the list of a video's captions.
import type { JSX } from 'preact';
import { spoken, t } from '../lang';
import type { Caption } from '../types';
import { ConfirmButton } from '../ui/bits';
import { Choose } from '../ui/files';
import { languageName } from '../video/captionlanguage';

/** The endings of the formats that the origin reads. */
export const fileEndings = '.vtt,.srt,.ass,.ssa,.sbv,.sub,.ttml,.dfxp,.itt,.xml';

export const fileNameOf = (title: string, track: Caption): string => `${title}.${track.language || track.id}.vtt`;

export const editButtonID = (track: Caption): string => `edit-captions-${track.id}`;

interface Props {
  /** Where the API has the track. */
  path: string;
  track: Caption;
  /** Of the video. */
  title: string;
  busy: boolean;
  /** The editor is open, so nothing else may change a track. */
  isLocked: boolean;
  edit: () => void;
  replace: (files: File[]) => void;
  act: (method: string, path: string) => void;
}

export function Track({ path, track, title, busy, isLocked, edit, replace, act }: Props): JSX.Element {
  const details = [track.label, track.source === 'file' && t('from the video’s file')].filter(Boolean).join(', ');

  return (
    <li>
      <span>
        <b>{track.language ? languageName(track.language, spoken()) : t('Unknown language')}</b>{' '}
        {track.automatic ? <span class="caption-mark">{t('Automatic')}</span> : <span class="soft">{details}</span>}
      </span>
      <span class="buttons">
        <button type="button" id={editButtonID(track)} class="plain" hidden={isLocked} onClick={edit}>
          {t('Edit')}
        </button>
        <a class="button plain" href={path} download={fileNameOf(title, track)}>
          {t('Download')}
        </a>
        {!isLocked && (
          <>
            <Choose class="plain" accept={fileEndings} chosen={replace}>
              {t('Replace')}
            </Choose>
            <ConfirmButton
              class="plain"
              label={t('Remove')}
              question={t('Remove these captions?')}
              yes={t('Remove')}
              does={() => act('DELETE', path)}
            />
          </>
        )}
      </span>
      {track.needs_review && (
        <p class="caption-review">
          <span>{t('Check the timing: these captions were made for a file of another length.')}</span>
          <button type="button" disabled={busy} onClick={() => act('PUT', `${path}?reviewed=true`)}>
            {t('They still fit')}
          </button>
        </p>
      )}
    </li>
  );
}
