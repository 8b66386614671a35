// What has become of a request for generated captions.
import type { JSX } from 'preact';
import { sentence } from '../errors';
import { percent, time } from '../format';
import { spoken, t } from '../lang';
import type { Caption, Transcription } from '../types';
import { Notice } from '../ui/bits';
import { languageName } from '../video/captionlanguage';
import type { CaptionRequest } from './request';

interface Props {
  request: CaptionRequest;
  tracks: Caption[];
  hasServer: boolean;
  videoIsReady: boolean;
}

export function Progress({ request, tracks, hasServer, videoIsReady }: Props): JSX.Element | null {
  const { status } = request;
  if (!status) return null;
  if (status.state === 'done') return <Result status={status} request={request} tracks={tracks} />;

  const language = languageName(status.language, spoken());
  const buttons = (
    <>
      {hasServer && status.reason && (
        <button type="button" disabled={request.busy} onClick={() => request.start(status.language)}>
          {t('Try again')}
        </button>
      )}
      <button type="button" disabled={request.busy} onClick={request.remove}>
        {t('Cancel')}
      </button>
    </>
  );

  if (status.state === 'failed') {
    return (
      <Notice bad sign="cut" title={t('The captions in {language} were not generated', { language })} buttons={buttons}>
        {status.reason && sentence(status.reason)} {t('The video is not affected.')}
      </Notice>
    );
  }

  if (status.reason) {
    return (
      <Notice sign="idle" title={t('The captions in {language} are delayed', { language })} buttons={buttons}>
        {sentence(status.reason)}{' '}
        {status.retry_at && t('The next attempt is at {time}.', { time: time(status.retry_at, true) })}
      </Notice>
    );
  }

  if (status.state === 'waiting') {
    return (
      <Notice sign="idle" title={t('Waiting to generate captions in {language}', { language })} buttons={buttons}>
        {!videoIsReady && t('This starts as soon as the video is prepared.')} {t('You can leave this page.')}
      </Notice>
    );
  }

  const done = (100 * status.done_seconds) / Math.max(status.total_seconds, 1);
  const title = t('Generating captions in {language}: {percent}', { language, percent: percent(done) });
  return (
    <Notice sign={done > 0 ? 'part' : 'turn'} done={done} title={title} buttons={buttons}>
      {t('You can leave this page.')}
    </Notice>
  );
}

/** Stays until it is dismissed, or until its track is corrected or removed. */
function Result({ status, request, tracks }: { status: Transcription } & Pick<Props, 'request' | 'tracks'>) {
  const notes = (status.notes ?? []).map(sentence).join(' ');
  const dismiss = (
    <button type="button" disabled={request.busy} onClick={request.remove}>
      {t('Dismiss')}
    </button>
  );

  if (!status.captions) {
    return (
      <Notice sign="no" title={t('No captions were generated')} buttons={dismiss}>
        {notes}
      </Notice>
    );
  }

  if (!tracks.some((track) => track.id === status.captions && track.automatic)) return null;
  return (
    <Notice sign="in" title={t('The captions are ready')} buttons={dismiss}>
      {t('Read them before you rely on them: names and technical terms are often wrong.')} {notes}
    </Notice>
  );
}
