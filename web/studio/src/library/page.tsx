// All videos, and a place to drop more.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { EmptyState, Skeleton, Failed, Fault } from '../ui/bits';
import { Choose, DropAnywhere } from '../ui/files';
import { NewVideosNote, useTranscriptionSettings } from '../captions/server';
import { limit } from '../format';
import { t } from '../lang';
import type { Activity } from '../activity/events';
import { Several } from './several';
import { SeriesTabs } from '../series/tabs';
import { go, to } from '../route';
import { change } from '../video/actions';
import { Row } from './row';
import { inWork } from '../video/status';
import { FromAddress } from '../upload/address';
import { RefusedFiles } from '../upload/refused';
import { metadataOf, type Options, UploadOptions } from '../upload/options';
import { Welcome } from '../upload/steps';
import type { Series, Video } from '../types';
import { running, send, useUploads } from '../upload/uploads';
import { useAct, useLoad } from '../use';
import { useMay } from '../signin/who';

const atFirst = 50;
const most = 200; // on one page of the API
const playsDays = 28; // as on the page Analytics
const settle = 250; // ms after the last key until a search begins

interface Page {
  videos: Video[];
  next_page_token?: string;
  did_you_mean?: string;
  plays?: Record<string, number>;
}

/** Videos in the order of their series. Those that have just joined it go to the end. */
function inOrder(videos: Video[] | undefined, { videos: order = [] }: Series): Video[] | undefined {
  const place = (v: Video): number => order.indexOf(v.id) + 1 || order.length + 1;
  return videos && [...videos].reverse().sort((a, b) => place(a) - place(b));
}

/** The page with all videos, or with those of a series. */
export function Library({ series, children }: { series?: Series; children?: ComponentChildren }): JSX.Element {
  const [size, setSize] = useState(series ? most : atFirst);
  const [q, setQ] = useState('');
  const [options, setOptions] = useState<Options>({ sound: '', trace: false });
  const [busy, setBusy] = useState(false);
  const [picked, setPicked] = useState<Video[]>([]);
  const write = useMay('videos:write');
  const uploads = useUploads();
  const joining = useAct();
  const joined = useRef(Promise.resolve());
  const filter = `${q && `&q=${encodeURIComponent(q)}`}${series ? `&series=${series.id}` : ''}`;
  const seesViewers = useMay('sessions:read');
  const page = useLoad<Page>(`/v1/videos?page_size=${size}${filter}${seesViewers ? `&plays_days=${playsDays}` : ''}`, busy ? 2_000 : 15_000);
  const activity = useLoad<Activity>(seesViewers ? '/v1/activity' : null, 15_000).data;
  const videos = useMemo(() => (series ? inOrder(page.data?.videos, series) : page.data?.videos), [page.data, series]);
  const known = uploads.filter((u) => u.video).map((u) => `${u.video} ${running(u)}`).join();
  useEffect(() => {
    if (known) page.reload(); // an upload has made a new video, or has ended
  }, [known, page.reload]);
  useEffect(() => setBusy(videos?.some(inWork) ?? false), [videos]);
  if (page.error && !videos) return <Failed error={page.error} again={page.reload} />;
  if (videos?.length === 0 && !filter && write && uploads.length === 0) return <Welcome />;
  const join = series && ((id: string): void => {
    // One after the other, because the series has its videos in the order in which they join.
    joined.current = joined.current.then(() => joining.run(() => change(id, { series: series.id }, undefined))).then(page.reload);
  });
  const target = { metadata: metadataOf(options), ...(join && { made: join }) };
  const take = (files: File[]): void => void send(files, target).then((video) => {
    if (video && files.length === 1 && !series?.gate) go(to('new', video)); // one file: say who may watch, and take the link along
  });
  const fetched = (video: string): void => {
    join?.(video);
    if (!series?.gate) go(to('new', video));
  };
  return (
    <>
      <div class="head">
        <div>
          <h1>{series?.title ?? t('Videos')}</h1>
          {activity && !series && (activity.watching > 0 || activity.today.revoked > 0) && <p>{activity.watching > 0 && t('{n} people are watching now.', { n: activity.watching })} {activity.today.revoked > 0 && t('{n} viewers were cut off in the last 24 hours.', { n: activity.today.revoked })} <a href={to('activity')}>{t('See who')}</a></p>}
        </div>
        {write && !series && <p class="buttons"><a href={to('trash')}>{t('Trash')}</a><a class="button" href={to('show')}>{t('Go live')}</a></p>}
      </div>
      {children}
      {write && <DropAnywhere dropped={take} />}
      {write && <Drop take={take} />}
      {write && <UploadOptions value={options} set={setOptions} />}
      {write && <FromAddress options={options} made={fetched} />}
      <RefusedFiles />
      <Fault error={joining.error} />
      <div class="tools"><Search look={setQ} /><SeriesTabs now={series?.id ?? ''} /></div>
      {write && videos && videos.length > 1 && <SelectAll videos={videos} picked={picked} pick={setPicked} />}
      {picked.length > 0 && <Several picked={picked.map((p) => videos?.find((v) => v.id === p.id) ?? p)} activity={activity} done={() => { setPicked([]); page.reload(); }} />}
      {!videos ? <Skeleton /> : videos.length === 0 ? <Nothing q={q} meant={page.data?.did_you_mean} /> : (
        <div class={activity ? 'sheet counted' : 'sheet'}>
          <div class="row-head" aria-hidden="true"><span /><span>{t('Video and who may watch')}</span><span>{t('Status')}</span>{activity && <><span class="right">{t('Plays in {n} days', { n: playsDays })}</span><span class="right">{t('Watching now')}</span><span class="right">{t('Cut off in 24 h')}</span></>}</div>
          {videos.map((v) => (
            <Row
              key={v.id} video={v} sending={uploads.find((u) => u.video === v.id)} reload={page.reload}
              now={activity && { watching: 0, revoked_today: 0, ...activity.videos.find((a) => a.video === v.id), plays: page.data?.plays?.[v.id] ?? 0 }}
              pick={write ? { picked: picked.some((p) => p.id === v.id), set: (on) => setPicked(on ? [...picked, v] : picked.filter((p) => p.id !== v.id)) } : undefined}
            />
          ))}
        </div>
      )}
      {page.data?.next_page_token && size < most && <p class="up2"><button type="button" onClick={() => setSize(most)}>{t('Show more')}</button></p>}
      {page.data?.next_page_token && size >= most && <p class="up2 note">{t('These are the newest {n}. Search for older ones.', { n: most })}</p>}
    </>
  );
}

function SelectAll({ videos, picked, pick }: { videos: Video[]; picked: Video[]; pick: (videos: Video[]) => void }): JSX.Element {
  const hasAll = videos.every((v) => picked.some((p) => p.id === v.id));
  return (
    <p>
      <button type="button" class="plain flush" onClick={() => pick(hasAll ? [] : videos)}>{hasAll ? t('Select none') : t('Select all')}</button>
    </p>
  );
}

/** Says that files can be dropped, and how large they may be. */
function Drop({ take }: { take: (files: File[]) => void }): JSX.Element {
  const limits = useLoad<{ max_bytes: number }>('/v1/formats');
  const transcription = useTranscriptionSettings().data;
  return (
    <div class="drop">
      <p>
        <b>{t('Drop a video anywhere on this page')}</b>{' '}
        <span class="note">{limits.data && `${t('Any format, up to {size}.', { size: limit(limits.data.max_bytes) })} `}{t('An interrupted upload resumes by itself.')}</span>
        <NewVideosNote settings={transcription} />
      </p>
      <Choose many class="main" chosen={take}>{t('Choose a file')}</Choose>
    </div>
  );
}

function Search({ look }: { look: (q: string) => void }): JSX.Element {
  const [text, setText] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => look(text.trim()), settle);
    return () => clearTimeout(timer);
  }, [text, look]);
  return <div class="find"><label class="unseen" for="find">{t('Search')}</label><input id="find" type="search" value={text} placeholder={t('Search your videos')} onInput={(e) => setText(e.currentTarget.value)} /></div>;
}

function Nothing({ q, meant }: { q: string; meant: string | undefined }): JSX.Element {
  if (!q) return <EmptyState sign="idle" title={t('No videos yet')}>{t('Drop some here, or select videos under “All” and add them to this series.')}</EmptyState>;
  return <EmptyState sign="no" title={t('No video is called “{q}”', { q })}>{meant && t('Did you mean “{meant}”?', { meant })}</EmptyState>;
}
