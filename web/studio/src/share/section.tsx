// The link, and all that another site needs to show the video.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { secondsOf } from '../../../player/src/text/moment';
import { Copy } from '../ui/bits';
import '../css/share.css';
import { moment } from '../format';
import { t } from '../lang';
import { usePlayhead } from '../preview/playhead';
import { embedCode, linkTo } from './code';
import { EmbedCode } from './embed';
import { EmbedPreview } from './embedpreview';
import { Sites } from './sites';
import { prepared } from '../video/status';
import { duration, type Video } from '../types';
import { isOpenShow } from '../live/show';
import type { SectionProps } from '../video/section';

/** What people who open the link get, if it is not the video. */
export function linkNote(v: Video): string {
  if (v.state === 'published' || v.playable) return '';
  if (v.state === 'failed') return t('The link does not work, because the video could not be prepared.');
  if (!v.gate) return t('The link does not work yet. Say who may watch, and publish the video.');
  if (isOpenShow(v) && (v.publish || v.publish_at)) return t('You can send it now. It leads to the waiting room.');
  if (v.publish_at && new Date(v.publish_at) > new Date()) {
    const when = moment(v.publish_at);
    return v.announce && prepared(v) ? t('You can send it now. It shows a countdown until {when}, and then the video.', { when }) : t('The link does not work until {when}.', { when });
  }
  return v.publish ? t('The link works as soon as the video is prepared.') : t('The link does not work until you publish the video.');
}

export function Share({ video: v, may }: SectionProps): JSX.Element {
  const [start, setStart] = useState(0);
  const [trying, setTrying] = useState(false);
  const note = linkNote(v);
  return (
    <section class="panel share">
      <h2>{t('Share')}</h2>
      {!v.watch_url && <p class="note">{t('There will be a link as soon as a region plays your videos.')}</p>}
      {v.watch_url && (
        <>
          {note && <p class="note">{note}</p>}
          <p class="label">{t('Link')}</p>
          <Copy text={linkTo(v, start)} of={t('Link')} />
          <StartAt length={duration(v)} set={setStart} />
          <h3>{t('For your own site')}</h3>
          <Sites key={v.id} video={v.id} may={may} />
          <EmbedCode code={(form) => embedCode(v, form, start)} />
          {may && v.gate && prepared(v) && <p class="up2"><button type="button" class="full" onClick={() => setTrying(true)}>{t('Preview the embed')}</button></p>}
          {trying && <EmbedPreview video={v} start={start} close={() => setTrying(false)} />}
        </>
      )}
    </section>
  );
}

/** Asks where link and code start. `length` is 0 while it is not known. */
function StartAt({ length, set }: { length: number; set: (seconds: number) => void }): JSX.Element {
  const playhead = usePlayhead();
  const [text, setText] = useState<string>();
  const faultOf = (typed: string): string => {
    const seconds = secondsOf(typed);
    if (seconds === undefined) return t('Type a time, such as 0:15.');
    return length > 0 && seconds >= length ? t('The video ends at {time}.', { time: clock(length) }) : '';
  };
  const change = (typed: string | undefined): void => {
    setText(typed);
    set(typed === undefined || faultOf(typed) ? 0 : (secondsOf(typed) ?? 0));
  };
  const fault = text === undefined ? '' : faultOf(text);
  return (
    <>
      <div class="beside start">
        <label class="choice"><input type="checkbox" checked={text !== undefined} onChange={(e) => change(e.currentTarget.checked ? clock(playhead ?? 0) : undefined)} />{t('Start at')}</label>
        {text !== undefined && <input aria-label={t('Start time')} aria-invalid={!!fault} value={text} onInput={(e) => change(e.currentTarget.value)} />}
      </div>
      {fault && <p class="stop" role="alert">{fault}</p>}
    </>
  );
}
