// Gives a video another file. It keeps its link, its rule and its viewers.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { absent } from '../api';
import { Notice, ConfirmButton } from '../ui/bits';
import { AsSent } from '../live/recording';
import { Continue } from '../upload/continue';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { remove } from './actions';
import { EarlierFiles } from './earlier';
import { statusOf, useProgress } from './status';
import { type Video, videoPath } from '../types';
import { useUploads } from '../upload/uploads';
import { useLoad } from '../use';
import { ReplaceChoice } from './replacechoice';
import type { SectionProps } from './section';

/** Says that a wider rule waits for the new file, or has not taken effect because that was given up. */
export function NextGateNotice({ video: v }: { video: Video }): JSX.Element | null {
  const record = v.next_gate?.replacement;
  const next = useLoad<Video>(record ? videoPath(record) : null, 2_000);
  if (!record) return null;
  if (absent(next.error)) {
    return (
      <Notice sign="cut" title={t('Your last change has not opened the video to more people')}>
        {t('It was meant for a new file that was discarded. To open the present file, save the rule again.')}
      </Notice>
    );
  }
  return (
    <Notice sign="idle" title={t('Your last change waits for the new file')}>
      {t('More people can watch as soon as that is ready. They do not get the old file.')}
    </Notice>
  );
}

/** The controls for replacing the file. */
export function Replace(part: SectionProps): JSX.Element {
  return <><NextFile {...part} /><EarlierFiles {...part} /></>;
}

/** A button for another file, or how far that file is. */
export function NextFile(part: SectionProps): JSX.Element {
  const { video: v, save } = part;
  const [gone, setGone] = useState('');
  const next = useLoad<Video>(v.replacement && v.replacement !== gone ? videoPath(v.replacement) : null, 2_000);
  const sending = useUploads().find((u) => u.video === v.replacement);
  const progress = useProgress(next.data, sending);
  const ended = absent(next.error);
  useEffect(() => {
    if (!ended) return;
    setGone(v.replacement ?? '');
    void save(async () => undefined); // loads the video, which has its new file unless that was cancelled
  }, [ended]);
  if (!next.data || ended) {
    const notes = v.replaced?.notes?.map(sentence).join(' ');
    const since = v.replaced && t('New since {when}.', { when: moment(v.replaced.at) });
    return (
      <>
        {since && (notes ? <div class="notice up2" role="status"><div><b>{since}</b><p>{notes}</p></div></div> : <p class="note up1">{since}</p>)}
        {v.manifest?.target_seconds && <AsSent {...part} />}
        <ReplaceChoice {...part} />
      </>
    );
  }
  const { id } = next.data;
  const s = statusOf(next.data, progress, sending);
  const waits = s.wants === 'file';
  const keep = (): void => void save(async () => {
    await remove(id);
    return undefined;
  });
  const words = wordsFor(v, next.data, s.title, !!sending);
  const buttons = (
    <>
      {waits && <Continue video={next.data} />}
      <ConfirmButton label={words.label} question={words.question} yes={words.yes} does={keep} />
    </>
  );
  return (
    <div class="up2">
      <Notice sign={s.sign} {...(s.done !== undefined && { done: s.done })} title={words.title} buttons={buttons}>
        {s.note && `${sentence(s.note)} `}
        {words.meanwhile}
      </Notice>
    </div>
  );
}

/** What to say about the record `next`, which prepares a file for a video and is in a state. */
function wordsFor(v: Video, next: Video, state: string, isSentHere: boolean) {
  if (next.excerpt) {
    return {
      title: t('Trimming: {state}', { state }),
      meanwhile: t('Until that is done, viewers get the whole video.'),
      label: t('Keep the whole video'),
      question: t('Stop trimming?'),
      yes: t('Stop'),
    };
  }
  // The first new file of a show is its own recording, which the creator has not asked for.
  if (v.show && !v.replaced && !isSentHere && !next.fetch) {
    return {
      title: t('The recording: {state}', { state }),
      meanwhile: t('Until it is ready in all sizes, viewers get the show as it was sent.'),
      label: t('Keep it as it was sent'),
      question: t('Stop? Until you transcode it, the recording gets no other sizes, and cannot be exported.'),
      yes: t('Stop'),
    };
  }
  return {
    title: t('The new file: {state}', { state }),
    meanwhile: t('Until it is ready, viewers get the old one.'),
    label: t('Keep the old file'),
    question: t('Discard the new file?'),
    yes: t('Discard'),
  };
}
