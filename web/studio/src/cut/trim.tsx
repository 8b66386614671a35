// Picks a part of a video, and trims the video to it or makes a clip of it.
import '../css/trim.css';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { call, isConflict } from '../api';
import { t } from '../lang';
import { AtPlayhead } from '../preview/playhead';
import { go, to } from '../route';
import { duration, type Video } from '../types';
import { ConfirmButton, Fault } from '../ui/bits';
import { useAct } from '../use';
import { Choice } from '../video/choice';
import { canKeep, KeepChoice, tracingWarning, useRoomWarning } from '../video/earlier';
import { NextFile } from '../video/replace';
import type { SectionProps } from '../video/section';
import { canBeCut, Frames } from './frames';
import { useTrailerWarning } from './opening';

export function Trim(part: SectionProps): JSX.Element {
  const { video: v } = part;
  const [isOpen, setOpen] = useState(false);
  const [trimming, setTrimming] = useState('');
  const started = (record: string): void => {
    setTrimming(record);
    setOpen(false);
  };
  const content = (): JSX.Element => {
    if (trimming && trimming === v.replacement) return <NextFile {...part} />;
    if (!canBeCut(v)) return <p class="soft">{t('You can trim the recording once it is ready in all sizes.')}</p>;
    if (isOpen) return <Editor {...part} started={started} />;
    return (
      <>
        {trimming && v.replaced && (
          <p role="status">
            {t('The video is now {length} long.', { length: clock(duration(v)) })}{' '}
            {v.previous && !v.replaced.restored_file && t('You can undo this under “The file”.')}
          </p>
        )}
        <p class="buttons up1">
          <button type="button" onClick={() => setOpen(true)}>
            {t('Choose the part to keep')}
          </button>
        </p>
      </>
    );
  };
  return (
    <section aria-labelledby="trim-title">
      <div class="part-head">
        <h2 id="trim-title">{t('Trim')}</h2>
        <p class="note">{t('Cut off the beginning or the end, or make a clip')}</p>
      </div>
      {content()}
    </section>
  );
}

/** Why the frames from `first` to before `end` cannot be cut out, if they cannot. */
function problemOf(frames: Frames, first: number | undefined, end: number | undefined): string {
  if (first === undefined || end === undefined)
    return t('Write the time as minutes and seconds, such as {time}.', { time: '1:30' });
  if (Math.max(first, end) > frames.count) return t('The video ends at {time}.', { time: frames.textOf(frames.count) });
  if (end <= first) return t('The end must be after the start.');
  return end - first < Math.round(frames.rate) ? t('Keep at least one second.') : '';
}

/** What becomes of the old file after a trim. */
function aboutOldFile(v: Video, drops: boolean, keeps: boolean): string {
  if (drops && v.traced) return t('You cannot undo this, and copies of the old file cannot be traced afterwards.');
  if (drops) return t('You cannot undo this.');
  if (keeps) return `${tracingWarning(v, keeps)} ${t('You can undo the trim.')}`;
  return `${t('You can undo this for a day.')} ${tracingWarning(v, keeps)}`.trim();
}

function Editor({ video: v, save, started }: SectionProps & { started: (record: string) => void }): JSX.Element {
  const frames = new Frames(v);
  const [from, setFrom] = useState(frames.textOf(0));
  const [until, setUntil] = useState(frames.textOf(frames.count));
  const [dropPrevious, setDropPrevious] = useState(false);
  const [wantsToKeep, setWantsToKeep] = useState(true);
  const keeps = wantsToKeep && canKeep(v) && !dropPrevious;
  const roomWarning = useRoomWarning(v);
  const trailerWarning = useTrailerWarning(v);
  const [seen, setSeen] = useState(v); // the times belong to its file
  const act = useAct();
  const [first, end] = [frames.typed(from), frames.typed(until)];
  const problem = problemOf(frames, first, end);
  const range = { from_seconds: frames.timeOf(first ?? 0), to_seconds: frames.timeOf(end ?? 0) };
  const isAll = first === 0 && end === frames.count;
  const trim = (): void =>
    void act.run(async () => {
      const request = { ...range, drop_previous: dropPrevious, keep_previous: keeps };
      const record = await call<Video>('POST', `/v1/videos/${v.id}:trim`, request, { seen });
      await save(async () => undefined); // loads the video, which now has a replacement
      started(record.id);
    });
  const clip = (): void =>
    void act.run(async () =>
      go(to('video', (await call<Video>('POST', `/v1/videos/${v.id}:clip`, range, { seen })).id)),
    );
  const isOutdated = seen.replaced?.at !== v.replaced?.at || seen.replacement !== v.replacement;
  const canCut = !problem && !isAll && !act.busy && !isOutdated;
  const kept = { length: clock(range.to_seconds - range.from_seconds), whole: clock(duration(v)) };
  return (
    <div class="stack">
      <div class="ends">
        <End key={`start ${v.replaced?.at}`} video={v} is="start" text={from} set={setFrom} />
        <End key={`end ${v.replaced?.at}`} video={v} is="end" text={until} set={setUntil} />
      </div>
      {isOutdated && !act.busy && <OtherFile video={v} accept={() => setSeen(v)} />}
      <p role="status" class={problem ? 'stop' : ''}>
        {problem || t('You keep {length} of {whole}. Captions and chapters move along.', kept)}
      </p>
      {trailerWarning && !isAll && <p class="stop">{trailerWarning}</p>}
      <Choice
        on={dropPrevious}
        disabled={act.busy}
        set={setDropPrevious}
        title={t('Delete the old file right after trimming')}
      >
        {t('Otherwise it is kept for a day, so that those who are watching can finish, and you can undo the trim.')}
      </Choice>
      <KeepChoice video={v} on={keeps} disabled={act.busy || dropPrevious} set={setWantsToKeep} />
      <div class="buttons">
        {canCut ? (
          <ConfirmButton
            class="main"
            label={t('Trim the video')}
            question={`${t('Keep {length} of {whole}? The link stays the same. Encoding again costs a little quality.', kept)} ${aboutOldFile(v, dropPrevious, keeps)} ${roomWarning}`.trim()}
            yes={t('Trim')}
            does={trim}
          />
        ) : (
          <button type="button" class="main" disabled>
            {t('Trim the video')}
          </button>
        )}
        <button type="button" disabled={!canCut} onClick={clip}>
          {t('Save as a new clip')}
        </button>
      </div>
      {!isConflict(act.error) && <Fault error={act.error} />}
    </div>
  );
}

/** Asks to look at the times again, because the file has changed since the editor opened. */
function OtherFile({ video: v, accept }: { video: Video; accept: () => void }): JSX.Element {
  const why = v.replacement
    ? t('Another trim or replacement of this video has been started. Trimming now would cancel it.')
    : t('The video has another file now, which is {length} long. Check the start and the end.', {
        length: clock(duration(v)),
      });
  return (
    <p class="stop" role="alert">
      {why}{' '}
      <button type="button" onClick={accept}>
        {t('Use these times')}
      </button>
    </p>
  );
}

interface EndProps {
  video: Video;
  is: 'start' | 'end';
  text: string;
  set: (text: string) => void;
}

/** One end of the part, with the outermost frame that is kept. */
function End({ video: v, is, text, set }: EndProps): JSX.Element {
  const frames = new Frames(v);
  const version = useMemo(() => v.version, []); // frames change only with the file
  const words =
    is === 'start'
      ? {
          label: t('Start'),
          picture: t('The first frame that is kept'),
          invitation: t('Pick the start in the video'),
          take: (time: string) => t('Start here ({time})', { time }),
          earlier: t('Start one frame earlier'),
          later: t('Start one frame later'),
        }
      : {
          label: t('End'),
          picture: t('The last frame that is kept'),
          invitation: t('Pick the end in the video'),
          take: (time: string) => t('End here ({time})', { time }),
          earlier: t('End one frame earlier'),
          later: t('End one frame later'),
        };
  const after = is === 'end' ? 1 : 0; // the end's time is after its frame
  const frame = (frames.typed(text) ?? Number.NaN) - after;
  const exists = (n: number): boolean => n >= 0 && n < frames.count;
  const show = (n: number): void => set(frames.textOf(n + after));
  const step = (by: number, label: string, sign: string): JSX.Element => (
    <button
      type="button"
      aria-label={label}
      aria-disabled={!exists(frame + by)}
      onClick={() => exists(frame + by) && show(frame + by)}
    >
      {sign}
    </button>
  );
  const picture = `/v1/videos/${v.id}/frame?at_seconds=${frames.timeOf(frame + 0.5)}&version=${version}`;
  return (
    <div class="field">
      <label for={`trim-${is}`}>{words.label}</label>
      <span class="poster">{exists(frame) && <img src={picture} alt={words.picture} />}</span>
      <div class="buttons">
        {step(-1, words.earlier, '‹')}
        <input
          id={`trim-${is}`}
          value={text}
          autocomplete="off"
          aria-invalid={!exists(frame)}
          onInput={(e) => set(e.currentTarget.value)}
        />
        {step(1, words.later, '›')}
      </div>
      <AtPlayhead
        video={v}
        invitation={words.invitation}
        label={words.take}
        take={(seconds) => show(frames.shownAt(seconds))}
      />
    </div>
  );
}
