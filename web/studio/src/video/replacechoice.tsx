// Chooses the new file for a video, and says first what it means for captions and chapters.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { call } from '../api';
import { Fault, focus } from '../ui/bits';
import { Choose } from '../ui/files';
import { list } from '../format';
import { useTrailerWarning } from '../cut/opening';
import { t } from '../lang';
import { type Caption, duration, type Video } from '../types';
import { metadataOf, type Options, UploadOptions } from '../upload/options';
import { send } from '../upload/uploads';
import { useAct } from '../use';
import { canKeep, KeepChoice, tracingWarning, useRoomWarning } from './earlier';
import { lengthOf } from './filelength';
import type { SectionProps } from './section';

const sameLength = 1; // seconds, as the origin counts it

/** Asks the origin where the new file goes, and sends it there. */
async function replace(video: Video, file: File, options: Options, keeps: boolean): Promise<undefined> {
  const made = await call<{ video: string; metadata: Record<string, string> }>(
    'POST',
    `/v1/videos/${video.id}:replace?keep_previous=${keeps}`,
    {},
    { seen: video },
  );
  await send([file], { video: made.video, metadata: { ...made.metadata, ...metadataOf(options) } });
}

export function ReplaceChoice({ video: v, save, busy }: SectionProps): JSX.Element {
  const [options, setOptions] = useState<Options>({ sound: '' });
  const check = useAct();
  const [asked, setAsked] = useState<{ file: File; length: number; tracks: number }>();
  const [wantsToKeep, setWantsToKeep] = useState(true);
  const keeps = wantsToKeep && canKeep(v);
  const roomWarning = useRoomWarning(v);
  const trailerWarning = useTrailerWarning(v);
  const chapters = v.chapters ?? [];
  const start = (file: File): void => {
    setAsked(undefined);
    void save(() => replace(v, file, options, keeps));
  };
  const fits = (length: number): boolean => length > 0 && Math.abs(length - duration(v)) <= sameLength;
  const choose = async (file: File): Promise<void> => {
    const tracks =
      (await call<{ captions: Caption[] | null }>('GET', `/v1/videos/${v.id}/captions`)).captions?.length ?? 0;
    const length = tracks + chapters.length > 0 ? await lengthOf(file) : duration(v);
    if (fits(length) && !v.traced && !roomWarning && !trailerWarning) start(file);
    else setAsked({ file, length, tracks });
  };
  if (!asked) {
    return (
      <>
        <p class="up2">
          <Choose chosen={([f]) => f && !busy && !check.busy && void check.run(() => choose(f))}>
            {t('Replace the file')}
          </Choose>{' '}
          <span class="note" role="status">
            {check.busy && t('Checking the file')}
          </span>
        </p>
        <UploadOptions value={options} set={setOptions} />
        <Fault error={check.error} />
        <p class="note up1">
          {t(
            'Viewers get the new file as soon as it is ready. For a day, those who had started the old one can finish it, and you can undo the change.',
          )}{' '}
          {t('The link, the rule, the title, captions and chapters stay. So does a thumbnail that you uploaded.')}
        </p>
      </>
    );
  }
  const { file, length, tracks } = asked;
  const late = chapters.filter((c) => length > 0 && c.start >= length).map((c) => `“${c.title}”`);
  const differs = !fits(length);
  const aboutLength =
    length > 0
      ? t('The new file lasts {next}, the old one {now}', { next: clock(length), now: clock(duration(v)) })
      : t('The new file may have another length');
  const question = v.traced ? t('Replace the file of a traced video?') : t('Replace the file?');
  const title = differs ? aboutLength : question;
  return (
    <div class="notice up2" role="alertdialog" aria-label={title}>
      <div>
        <b>{title}</b>
        {differs && tracks > 0 && (
          <p>{t('Your captions are kept and stay visible. Check afterwards that they still fit.')}</p>
        )}
        {late.length > 0 && (
          <p>
            {t('Your chapters are kept, but viewers will not see those after the new end: {names}.', {
              names: list(late),
            })}
          </p>
        )}
        {differs && late.length === 0 && chapters.length > 0 && (
          <p>{t('Your chapters are kept. Check afterwards that they still fit.')}</p>
        )}
        {v.traced && <p>{tracingWarning(v, keeps)}</p>}
        {trailerWarning && <p>{trailerWarning}</p>}
        {roomWarning && <p>{roomWarning}</p>}
        <KeepChoice video={v} on={keeps} disabled={busy} set={setWantsToKeep} />
        <div class="buttons">
          <button type="button" onClick={() => start(file)}>
            {t('Replace the file')}
          </button>
          <button type="button" ref={focus} onClick={() => setAsked(undefined)}>
            {t('Cancel')}
          </button>
        </div>
      </div>
    </div>
  );
}
