// What happens to a video on its way from a file to the viewers.
import type { JSX } from 'preact';
import { type RingState, Ring } from '../ui/bits';
import { sentence } from '../errors';
import { left, moment, percent } from '../format';
import { t } from '../lang';
import { isOpenShow, rehearses, type Show } from '../live/show';
import type { Progress, Video } from '../types';
import type { ActiveUpload } from '../upload/uploads';
import { useLoad } from '../use';

/** A state in words, with its ring. */
export interface Status {
  sign: RingState;
  done?: number;
  title: string;
  note: string;
  /** What the creator should do next. */
  wants?: 'file' | 'gate' | 'publish';
}

const waiting: Video['state'][] = ['created', 'uploading'];
const preparing: Video['state'][] = ['uploaded', 'probed', 'transcoding'];

/** Whether the origin gets the video's file itself, so that nobody has to upload it. */
const isSupplied = (v: Video): boolean => waiting.includes(v.state) && !!(v.excerpt ?? v.fetch);

/** Whether the video will soon have another state by itself. */
export const inWork = (v: Video): boolean => preparing.includes(v.state) || isSupplied(v) || (waiting.includes(v.state) && !!v.upload);

/** Whether the page of a video must poll it: a file can arrive at any time. */
export const changing = (v: Video): boolean => v.state === 'created' || inWork(v) || isOpenShow(v);

/** Whether viewers can watch once the video is published. */
export const prepared = (v: Video): boolean => v.state === 'packaged' || v.state === 'published';

/** How far the origin is with preparing a video. There is nothing to ask while this tab uploads it. */
export function useProgress(v: Video | undefined, sending?: ActiveUpload): Progress | undefined {
  return useLoad<Progress>(v && inWork(v) && (!sending || sending.state === 'done' || sending.state === 'cancelled') ? `/v1/videos/${v.id}/progress` : null, 1_500).data;
}

/** Says how far a video is. `sending` is its upload in this tab. */
export function statusOf(v: Video, p?: Progress, sending?: ActiveUpload): Status {
  if (isOpenShow(v)) return showStatus(v);
  if (sending?.state === 'cancelled') {
    return waiting.includes(v.state) ? { sign: 'cut', title: t('Upload cancelled'), note: sending.reason, wants: 'file' } : statusOf(v, p); // another file has arrived
  }
  if (sending && sending.state !== 'done') return sendingStatus(sending);
  if (v.fetch && isSupplied(v)) return fetchStatus(v.fetch.host, p);
  if (waiting.includes(v.state) && !sending && !isSupplied(v)) {
    return v.upload
      ? { sign: 'cut', title: t('Upload is not complete'), note: t('What arrived is kept.'), wants: 'file' }
      : { sign: 'idle', title: t('No file yet'), note: '', wants: 'file' };
  }
  if (preparing.includes(v.state) || waiting.includes(v.state)) {
    return { sign: 'part', done: p?.percent ?? 0, title: t('Preparing, {done}', { done: percent(p?.percent ?? 0) }), note: v.playable ? t('Viewers can watch what is ready.') : left(p?.eta_seconds ?? 0) };
  }
  if (v.state === 'failed' && v.excerpt) return { sign: 'cut', title: t('Cutting failed'), note: sentence(v.reason ?? '') };
  if (v.state === 'failed') return { sign: 'cut', title: t('This file cannot be shown'), note: v.reason ? sentence(v.reason) : '', wants: 'file' };
  if (!v.gate) return { sign: 'idle', title: v.publish ? t('Waiting for a rule') : t('Draft'), note: v.publish ? t('It is published as soon as it has one.') : '', wants: 'gate' };
  if (v.state === 'published') return { sign: 'in', title: t('Published'), note: v.listed ? t('On the home page') : '' };
  if (v.trailer_of) return { sign: 'idle', title: t('Draft'), note: t('It is published together with its video.') };
  if (v.publish_at && new Date(v.publish_at) > new Date()) return { sign: 'idle', title: t('Scheduled for {when}', { when: moment(v.publish_at) }), note: '' };
  return { sign: 'idle', title: t('Draft'), note: t('Only your team can see it.'), wants: 'publish' };
}

/** The state of a show that has not ended. Lists do not have `show`, which knows of the encoder. */
export function showStatus(v: Video, show?: Show): Status {
  const note = v.publish_at ? t('Scheduled for {when}', { when: moment(v.publish_at) }) : '';
  if (v.show?.state === 'live') {
    return v.playable
      ? { sign: 'in', title: t('Live'), note }
      : { sign: 'idle', title: t('Live for your team only'), note };
  }
  if (v.show?.state === 'interrupted') {
    return { sign: 'cut', title: t('Interrupted'), note: t('It continues when the encoder reconnects.') };
  }
  if (show?.encoder && !rehearses(v)) {
    return { sign: 'idle', title: t('Your encoder is connected'), note: t('Viewers have no picture yet.') };
  }
  if (show?.rehearsal?.running) return { sign: 'idle', title: t('Rehearsal, for your team only'), note };
  return { sign: 'idle', title: t('Waiting for your encoder'), note };
}

/** The percent of all steps that the arrival of the file makes up. */
const uploadShare = 10;

function fetchStatus(host: string, p?: Progress): Status {
  const done = Math.min(100, (100 * (p?.percent ?? 0)) / uploadShare);
  if (p?.waiting) {
    const title = t('Waiting for the server, {done}', { done: percent(done) });
    return { sign: 'turn', title, note: t('The last request failed: {why}.', { why: p.waiting }) };
  }
  return { sign: 'part', done, title: t('Fetching, {done}', { done: percent(done) }), note: t('The file comes from {host}.', { host }) };
}

function sendingStatus(s: ActiveUpload): Status {
  const done = (100 * s.sent) / s.size;
  switch (s.state) {
    case 'waiting':
      return { sign: 'idle', title: t('Waiting for other uploads'), note: '' };
    case 'interrupted':
      return { sign: 'cut', title: t('Interrupted, {done}', { done: percent(done) }), note: t('It resumes when the connection is back.') };
    case 'failed':
      return { sign: 'cut', title: t('Upload failed'), note: s.reason, wants: 'file' };
  }
  const time = left(s.left);
  return { sign: 'part', done, title: t('Uploading, {done}', { done: percent(done) }), note: time ? t('{time}. Keep this page open.', { time: time[0]?.toUpperCase() + time.slice(1) }) : t('Keep this page open.') };
}

/** The state as it stands in lists. */
export function Says({ status: s, children }: { status: Status; children?: JSX.Element | null | false }): JSX.Element {
  return (
    <p class="state">
      <Ring is={s.sign} {...(s.done !== undefined && { done: s.done })} />
      <span>{s.title}</span>
      {(s.note || children) && <small>{s.note} {children}</small>}
    </p>
  );
}
