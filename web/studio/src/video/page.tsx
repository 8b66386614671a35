// The page of one video: see it as others will, publish it, send the link, and say what it is about.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { absent, call } from '../api';
import { EmptyState, Skeleton, Failed, Ring } from '../ui/bits';
import { CancelUpload } from '../upload/cancel';
import { Continue } from '../upload/continue';
import { t } from '../lang';
import { EndedShow, OpenShow } from '../live/control';
import { isOpenShow } from '../live/show';
import { to } from '../route';
import { changing, prepared, statusOf, useProgress } from './status';
import { type Video, videoPath } from '../types';
import { useChanges } from '../saving/changes';
import { ErrorToast } from '../saving/failures';
import { useUploads } from '../upload/uploads';
import { useLoad } from '../use';
import { Audience } from './audience';
import { Captions } from './captions';
import { Chapters } from './chapters';
import { VideoTrailer } from '../cut/trailer';
import { Trim } from '../cut/trim';
import { Tracing } from './tracing';
import { TheFile } from './file';
import { PosterChoice } from './posterchoice';
import { Preview } from '../preview/section';
import { Publishing } from './publishing';
import { VideoGatePage } from './gatepage';
import type { SectionProps } from './section';
import { Share } from '../share/section';
import { About } from './about';
import { WhoMayWatch } from './who';
import { useMay } from '../signin/who';

/** Loads a video, and follows it while something happens to it. */
export function VideoPage({ id, part }: { id: string; part: string }): JSX.Element {
  const [busy, setBusy] = useState(true);
  const [scheduled, setScheduled] = useState(false);
  const video = useLoad<Video>(videoPath(id), busy ? 2_000 : scheduled ? 5_000 : 0);
  const v = video.data;
  useEffect(() => {
    if (v) setBusy(changing(v) || (v.publish && v.state === 'packaged' && !!v.gate));
    const av1 = ['pending', 'removing'].includes(v?.av1_status?.state ?? '');
    if (v) setScheduled(av1 || !!v.publish_at || (!!v.show && !v.replaced));
  }, [v]);
  useEffect(() => {
    if (v) document.title = `${v.title} · StreamGate`;
    return () => {
      document.title = 'StreamGate';
    };
  }, [v]);
  const embedding = part === 'share' && !!v;
  useEffect(() => {
    if (embedding) document.getElementById('site')?.focus();
  }, [embedding]);
  if (video.error && !v) {
    if (!absent(video.error)) return <Failed error={video.error} again={video.reload} />;
    return <EmptyState sign="no" title={t('There is no video here')} buttons={<a class="button main" href={to('videos')}>{t('All videos')}</a>}>{t('It was deleted, or the link is not complete.')}</EmptyState>;
  }
  if (!v) return <Skeleton rows={3} />;
  // The next change is based on the video, so a change is not done until the page has that.
  const reload = (): Promise<unknown> => call<Video>('GET', videoPath(id)).then(video.set, video.reload);
  if (part === 'gate') return <VideoGatePage video={v} reload={reload} />;
  return <Page key={v.id} video={v} set={video.set} reload={reload} />;
}

function Page({ video: v, set, reload }: { video: Video; set: (v: Video) => Video; reload: () => Promise<unknown> }): JSX.Element {
  const changes = useChanges();
  const may = useMay('videos:write');
  const show = (now: Video | undefined): unknown => (now ? set(now) : reload());
  const live = isOpenShow(v);
  const playsForAll = v.gate?.public === true && !v.publish_at && !live;
  const wantsTrailer = !!v.trailer || (!playsForAll && (live || prepared(v)));
  const part: SectionProps = {
    video: v,
    save: (change) => changes.act(() => change().then(show)),
    store: (change) => changes.store(() => change().then(set)),
    busy: changes.busy,
    may,
  };
  return (
    <>
      <div class="head">
        <div>
          <p class="trail"><a href={to('videos')}>{t('Videos')}</a></p>
          <h1>{v.title}</h1>
        </div>
        <p class="note" role="status">{changes.status}</p>
      </div>
      <ErrorToast error={changes.error} />
      <div class="two video">
        {live && <OpenShow {...part} />}
        {!live && (prepared(v) ? <Preview {...part} /> : <Preparing video={v} reload={reload} />)}
        <aside class="side stack">
          {v.show && !live && <EndedShow {...part} />}
          {may && <Publishing {...part} />}
          <WhoMayWatch {...part} />
          <Share {...part} />
        </aside>
        <div class="form">
          {may && <About {...part} />}
          {may && (live || prepared(v)) && <PosterChoice {...part} />}
          {may && <Captions {...part} />}
          {may && !live && prepared(v) && <Chapters {...part} />}
          {may && !live && prepared(v) && <Trim {...part} />}
          {may && wantsTrailer && <VideoTrailer {...part} />}
          {!live && prepared(v) && <Audience {...part} />}
          <Tracing {...part} />
          {may && <TheFile {...part} />}
        </div>
      </div>
    </>
  );
}

/** Stands where the picture will be. */
function Preparing({ video: v, reload }: { video: Video; reload: () => void }): JSX.Element {
  const sending = useUploads().find((u) => u.video === v.id);
  const s = statusOf(v, useProgress(v, sending), sending);
  return (
    <section class="try" aria-label={t('Preview')}>
      <div class="frame">
        <div class="card" role="status">
          <Ring is={s.sign} class="big" {...(s.done !== undefined && { done: s.done })} />
          <h2>{s.title}</h2>
          <p>{s.note || t('The video is being prepared in several sizes, so that it plays on slow connections too.')}</p>
          {s.wants === 'file' && <div class="buttons"><Continue video={v} /></div>}
        </div>
      </div>
      <CancelUpload video={v} done={reload} />
    </section>
  );
}
