// The recording of a show that was not transcoded.
import type { JSX } from 'preact';
import { call } from '../api';
import { t } from '../lang';
import { Notice } from '../ui/bits';
import type { SectionProps } from '../video/section';
import { showPath } from './show';

/** Offers to transcode a recording that the creator has stopped, or that was above the limit for uploads. */
export function AsSent({ video, save, busy }: SectionProps): JSX.Element {
  const transcode = (): void =>
    void save(async () => {
      await call('POST', `${showPath(video.id)}:transcode`);
      return undefined; // the page loads the video again
    });
  const button = (
    <button type="button" disabled={busy} onClick={transcode}>
      {t('Transcode the recording')}
    </button>
  );
  return (
    <div class="up2">
      <Notice sign="no" title={t('The recording plays as it was sent')} buttons={button}>
        {t('Transcoding adds sizes for slow connections and a thumbnail, and lets you export it.')}
      </Notice>
    </div>
  );
}
