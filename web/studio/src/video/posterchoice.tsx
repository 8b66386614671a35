// The thumbnail that everybody sees: a frame of the video, or a file.
import '../css/thumbnail.css';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { call } from '../api';
import { ConfirmButton } from '../ui/bits';
import { Choose } from '../ui/files';
import { t } from '../lang';
import { AtPlayhead } from '../preview/playhead';
import { Poster } from './poster';
import { duration } from '../types';
import { timeProblem, typedTime } from './chapterlines';
import type { SectionProps } from './section';

/** Three moments, one from each third of a video. Each round has others. */
function suggestions(length: number, round: number): number[] {
  const within = (0.5 + round * 0.382) % 1; // steps of the golden ratio never repeat
  return [0, 1, 2].map((third) => Math.floor(((third + within) * length * 100) / 3) / 100);
}

export function PosterChoice({ video: v, save, busy }: SectionProps): JSX.Element {
  const [round, setRound] = useState(0);
  const [typed, setTyped] = useState<number>();
  const length = duration(v);
  // Frames change only with the file, not with each edit of the video.
  const version = useMemo(() => v.version, [v.id, length, v.replaced?.at]);
  const send = (method: string, body?: unknown): void => void save(async () => {
    await call(method, `/v1/videos/${v.id}/poster`, body, { seen: v });
    return undefined;
  });
  const take = (at: number): void => send('PUT', { at_seconds: at });
  const frames = length > 0 ? suggestions(length, round) : []; // a show has none yet
  if (typed !== undefined && typed < length) frames[0] = typed; // seen before it becomes public
  const others = (): void => {
    setTyped(undefined);
    setRound(round + 1);
  };
  const blurred = length > 0 && !v.poster && v.gate?.public !== true;
  return (
    <section aria-labelledby="thumbnail-title">
      <div class="part-head"><h2 id="thumbnail-title">{t('Thumbnail')}</h2><p class="note">{t('Everybody sees it, with a pass or without')}</p></div>
      {blurred && <p class="why-blurred">{t('The automatic thumbnail is blurred, so that it gives nothing away to people without a pass. Pick a frame or upload a picture to show a sharp one.')}</p>}
      <div class="stills">
        <figure class="current">
          <span class="poster"><Poster video={v} large /></span>
          <figcaption>{v.poster ? t('Your choice') : t('Automatic')}</figcaption>
        </figure>
        {frames.map((at, i) => (
          <button key={i} type="button" class="still" aria-label={t('Use the frame at {time}', { time: clock(at) })} onClick={() => busy || take(at)}>
            <span class="poster"><img key={at} src={`/v1/videos/${v.id}/frame?at_seconds=${at}&version=${version}`} alt="" loading="lazy" decoding="async" /></span>
            {t('at {time}', { time: clock(at) })}
          </button>
        ))}
        <Choose class="upload" accept="image/jpeg,image/png,image/webp,image/gif" chosen={([file]) => file && send('PUT', file)}>{t('Upload a picture')}</Choose>
      </div>
      <div class="buttons up1">
        {length > 0 && <AtPlayhead video={v} invitation={t('Pick a frame from the video')} take={take}
          label={(time) => t('Use the current frame ({time})', { time })} />}
        {length > 0 && <button type="button" onClick={others}>{t('Show other frames')}</button>}
        {v.poster && (
          <ConfirmButton class="plain" label={t('Use the automatic thumbnail')} does={() => send('DELETE')}
            question={t('Remove the thumbnail that you chose?')} yes={t('Remove')} />
        )}
      </div>
      {length > 0 && <FrameAtTime length={length} show={setTyped} />}
      <p class="note up1">{t('JPEG, PNG, WebP or GIF, up to 16 MB. Transparent parts get a plain background, and an animation shows its first frame.')}</p>
    </section>
  );
}

function FrameAtTime({ length, show }: { length: number; show: (at: number) => void }): JSX.Element {
  const [text, setText] = useState('');
  const problem = text.trim() ? timeProblem(text, length) : undefined;
  const at = problem ? undefined : typedTime(text);
  return (
    <form class="frame-at buttons up1" onSubmit={(e) => { e.preventDefault(); if (at !== undefined) show(at); }}>
      <label for="frame-at">{t('Frame at')}</label>
      <input id="frame-at" value={text} placeholder={clock(length / 2)} autocomplete="off" aria-invalid={!!problem} aria-describedby="frame-problem" onInput={(e) => setText(e.currentTarget.value)} />
      <button type="submit" disabled={at === undefined}>{t('Show this frame')}</button>
      <span id="frame-problem" class="note stop" role="status">{problem}</span>
    </form>
  );
}
