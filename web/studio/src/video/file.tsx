// The file behind a video, and the end of both.
import type { JSX } from 'preact';
import { clock } from '../../../player/src/text/clock';
import { ConfirmLossButton } from '../customers/loss';
import { bytes } from '../format';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import { remove } from './actions';
import { AV1 } from './av1';
import { go, to } from '../route';
import { duration } from '../types';
import { prepared } from './status';
import { useIsOwner } from '../signin/who';
import { SourceNotes } from '../upload/options';
import { useUploads } from '../upload/uploads';
import type { SectionProps } from './section';
import { Replace } from './replace';

export function TheFile(part: SectionProps): JSX.Element {
  const { video: v, save } = part;
  const mayDownload = useIsOwner();
  const sending = useUploads().find((u) => u.video === v.id && u.state === 'failed');
  const facts = [duration(v) > 0 && clock(duration(v)), v.source && `${v.source.width} × ${v.source.height}`, v.source && bytes(v.source.size_bytes)].filter(Boolean).join(', ');
  const end = (): void => void save(async () => {
    await remove(v.id);
    go(to('videos'), true);
    return v;
  });
  return (
    <section>
      <h2>{t('The file')}</h2>
      <p class="soft">{facts}</p>
      {mayDownload && prepared(v) && !isOpenShow(v) && <Download id={v.id} />}
      <SourceNotes video={v} />
      {sending?.reason && <p class="stop">{sending.reason}</p>}
      {!v.source?.card && !v.traced && <AV1 {...part} />}
      {prepared(v) && !isOpenShow(v) && <Replace {...part} />}
      <div class="up2 buttons">
        <ConfirmLossButton class="plain flush stop" label={t('Delete this video')} change={{ action: 'delete', videos: [v.id] }}
          question={t('Move it to the trash? Its link stops working, and anyone watching is stopped. You can restore it for 30 days.')} yes={t('Delete')} does={end} />
      </div>
    </section>
  );
}

/** A plain link, so that the browser saves the file as it arrives, and can resume. */
function Download({ id }: { id: string }): JSX.Element {
  return (
    <p class="buttons up1">
      <a class="button" href={`/v1/videos/${id}/file`} download>{t('Download')}</a>
      <span class="note">{t('An MP4 in the best quality that viewers get. It is not your original.')}</span>
    </p>
  );
}
