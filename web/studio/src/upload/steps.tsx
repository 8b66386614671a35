// From a file to a link in three steps, with nothing to read first.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { absent } from '../api';
import { EmptyState, Copy, Failed, Fault, Ring, type RingState } from '../ui/bits';
import { FromAddress } from './address';
import { CancelUpload } from './cancel';
import { Continue } from './continue';
import { Choose, DropAnywhere } from '../ui/files';
import { NewVideosNote, sendsNewVideosAway, useTranscriptionSettings } from '../captions/server';
import { limit } from '../format';
import { ChooseWho } from '../gate/choose';
import { useCount } from '../gate/count';
import { useIsPaid } from '../gate/sentence';
import { GivePasses } from '../passes/give';
import { t } from '../lang';
import { publish, setGate } from '../video/actions';
import { go, to } from '../route';
import { changing, prepared, type Status, statusOf, useProgress } from '../video/status';
import { type Gate, type Video, videoPath } from '../types';
import { running, send, useUploads } from './uploads';
import { useAct, useLoad } from '../use';
import { saveBeforePublishing } from '../saving/unsaved';
import { metadataOf, type Options, UploadOptions, SourceNotes } from './options';
import { Title } from '../video/title';
import { NextGateNotice } from '../video/replace';

function Step({ n, title, children, sign = '', done, later }: { n: number; title: string; children?: ComponentChildren; sign?: RingState; done?: number; later?: boolean }): JSX.Element {
  return (
    <section class={`step ${later ? 'later' : ''}`}>
      <div class="dial" aria-hidden="true"><Ring is={later ? 'idle' : sign} {...(done !== undefined && { done })} />{n}</div>
      <div><h2>{title}</h2>{children}</div>
    </section>
  );
}

/** The first page of a studio without videos. */
export function Welcome(): JSX.Element {
  const limits = useLoad<{ max_bytes: number }>('/v1/formats');
  const transcription = useTranscriptionSettings().data;
  const [options, setOptions] = useState<Options>({ sound: '', trace: false });
  const take = (files: File[]): void =>
    void send(files, { metadata: metadataOf(options) }).then((video) => video && files.length === 1 && go(to('new', video)));
  return (
    <div class="first">
      <DropAnywhere dropped={take} />
      <div class="head"><div><h1>{t('A video that only your people can open')}</h1><p>{t('Three steps, about three minutes.')}</p></div><a class="button" href={to('course', 'new')}>{t('Sell a course')}</a></div>
      <Step n={1} title={t('Drop your video')}>
        <div class="big-drop">
          <b>{t('Drop it here')}</b>
          <span class="soft">{t('or')}</span>
          <Choose many class="main" chosen={take}>{t('Choose a file')}</Choose>
          <span class="note">
            {limits.data ? t('Any format, up to {size}.', { size: limit(limits.data.max_bytes) }) : t('Any format.')}{' '}
            {!sendsNewVideosAway(transcription) && t('It stays on your own server.')}
          </span>
          <NewVideosNote settings={transcription} />
        </div>
        <UploadOptions value={options} set={setOptions} />
        <FromAddress options={options} made={(video) => go(to('new', video))} />
        <p class="up1"><a href={to('show')}>{t('Go live instead')}</a></p>
      </Step>
      <Step n={2} title={t('Say who may watch')} later />
      <Step n={3} title={t('Send the link')} later />
    </div>
  );
}

/** The steps for a video whose file is there or on its way. */
export function Steps({ id }: { id: string }): JSX.Element {
  const [busy, setBusy] = useState(true);
  const video = useLoad<Video>(videoPath(id), busy ? 2_000 : 0);
  const sending = useUploads().find((u) => u.video === id);
  const v = video.data;
  const progress = useProgress(v, sending);
  const act = useAct();
  useEffect(() => {
    if (v) setBusy(changing(v) || (!!v.gate && v.publish && v.state !== 'published'));
  }, [v]);
  if (video.error && !v) return absent(video.error) ? <EmptyState sign="no" title={t('There is no video here')} buttons={<a class="button main" href={to('videos')}>{t('All videos')}</a>} /> : <Failed error={video.error} again={video.reload} />;
  if (!v) return <div aria-busy="true" />;
  const status = statusOf(v, progress, sending);
  const choose = (gate: Gate, now: boolean): void => void act.run(async () => {
    await saveBeforePublishing();
    await setGate(id, gate, v);
    if (now) video.set(await publish(id));
    else go(to('video', id));
  });
  const fileButtons = <>{status.wants === 'file' && <div class="up1"><Continue video={v} /></div>}<CancelUpload video={v} done={video.reload} /></>;
  if (v.gate && v.publish) return <Ready video={v} gate={v.gate} status={status}>{fileButtons}</Ready>;
  return (
    <div class="first">
      <div class="head"><div><h1>{t('Who may watch?')}</h1>{!prepared(v) && status.wants !== 'file' && <p>{sending && running(sending) ? t('Your video goes on uploading meanwhile.') : t('Your video is being prepared meanwhile.')}</p>}</div></div>
      <Step n={1} title={v.title} sign={status.sign === 'idle' ? 'in' : status.sign} {...(status.done !== undefined && { done: status.done })}>
        <p class="soft" role="status">{status.title}{status.note && (status.wants ?? 'file') === 'file' && `. ${status.note}`}</p>
        {fileButtons}
        <SourceNotes video={v} />
        <div class="up1"><Title video={v} store={(change) => change().then(video.set)} /></div>
      </Step>
      <Step n={2} title={t('Say who may watch')}>
        <NextGateNotice video={v} />
        <ChooseWho of={{ video: id }} busy={act.busy} outcome={v.publish ? 'publish' : 'offer'} chosen={choose} />
        {!v.publish && <p class="note">{t('To add details first or to schedule the video, save it as a draft.')} <a href={to('video', id)}>{t('Not yet')}</a></p>}
        <Fault error={act.error} />
      </Step>
      <Step n={3} title={t('Send the link')} later />
    </div>
  );
}

/** The end: the link to take along. */
function Ready({ video: v, gate, status, children }: { video: Video; gate: Gate; status: Status; children: ComponentChildren }): JSX.Element {
  const open = gate.public === true;
  const [arrived, setArrived] = useState(0);
  const isPaid = useIsPaid(gate);
  const count = useCount(open || isPaid !== false ? undefined : gate, arrived);
  const live = v.state === 'published' || v.playable === true;
  const who = open ? t('Everybody can open it.') : isPaid ? t('People who pay can open it. Everybody else sees the price.') : count && !count.counting && count.exact && count.wallets === 0 ? t('Nobody has a pass yet.') : count && !count.counting ? t('{n} wallets can open it. Everybody else learns what they need.', { n: count.wallets }) : t('Only those who may watch can open it. Everybody else learns what they need.');
  return (
    <div class="first">
      <div class="head"><div><h1>{t('Your link is ready')}</h1><p>{who}</p></div></div>
      {v.watch_url ? <Copy main text={v.watch_url} label={t('Copy the link')} of={v.title} /> : <p class="soft">{t('There will be a link as soon as a region plays your videos.')}</p>}
      {v.state !== 'published' && <p class="up2" role="status"><Ring is={status.sign} {...(status.done !== undefined && { done: status.done })} /> {status.wants === 'file' ? `${status.title}. ${status.note}` : live ? t('It opens already, and the rest follows. {status}.', { status: status.title }) : t('You can send it now. It opens as soon as the first seconds are prepared. {status}.', { status: status.title })}</p>}
      {children}
      <SourceNotes video={v} />
      {!open && !v.poster && (
        <p class="note up2">{t('Its thumbnail is blurred, so that it gives nothing away. Pick a sharp one under “Edit details”.')}</p>
      )}
      {!open && isPaid === false && <GivePasses gate={gate} arrived={setArrived} />}
      <div class="up2 buttons">
        {live && v.watch_url && <a class="button" href={v.watch_url} target="_blank" rel="noreferrer">{t('See it as a stranger does')}</a>}
        <a class="button" href={to('video', v.id)}>{t('Edit details')}</a>
        <a class="button" href={to('video', v.id, 'share')}>{t('Embed on your site')}</a>
        <a class="button plain" href={to('videos')}>{t('All videos')}</a>
      </div>
    </div>
  );
}
