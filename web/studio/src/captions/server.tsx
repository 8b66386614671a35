// The transcription server: whether the site has one, and who hears the sound.
import type { JSX } from 'preact';
import { t } from '../lang';
import type { TranscriptionSettings } from '../types';
import { type Loaded, useLoad } from '../use';

export const settingsPath = '/v1/transcription';

export const useTranscriptionSettings = (): Loaded<TranscriptionSettings> => useLoad(settingsPath);

const isLoopback = (host = ''): boolean => /^(localhost|127(\.\d+){3}|::1)$/i.test(host);

const hearsNewVideos = (s?: TranscriptionSettings): s is TranscriptionSettings =>
  !!s?.available && !!s.new_videos_language;

/** Whether the sound of each new video goes to another machine. */
export const sendsNewVideosAway = (s?: TranscriptionSettings): boolean => hearsNewVideos(s) && !isLoopback(s.host);

/** Says who hears the sound of a video. */
export function whoHears({ host = '' }: TranscriptionSettings): string {
  if (isLoopback(host)) return t('The sound is transcribed on this server.');
  return t('The sound is sent to {host}, also if the video is not public.', { host });
}

/** Stands where files are uploaded, while all new videos get captions. */
export function NewVideosNote({ settings }: { settings: TranscriptionSettings | undefined }): JSX.Element | null {
  if (!hearsNewVideos(settings)) return null;

  const host = settings.host ?? '';
  return (
    <span class="note own-line">
      {isLoopback(host)
        ? t('The sound of new videos is transcribed on this server, for captions.')
        : t('The sound of new videos is sent to {host}, for captions.', { host })}
    </span>
  );
}
