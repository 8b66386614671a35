// The video as others will see it: as a holder, as a stranger, and as somebody who has just sold the pass.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ToPreview } from '../../../player/src/preview/messages';
import { Fault } from '../ui/bits';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import { onPlayheadWanted, setPlayhead } from './playhead';
import { Stage } from './stage';
import { Poster } from '../video/poster';
import { AsViewersRead } from './about';
import { openInTab, type PreviewAs, PreviewFrame } from './frame';
import { duration, type Video } from '../types';
import { useAct } from '../use';
import type { SectionProps } from '../video/section';

/** A preview that plays. It shows the video as it was when it started. */
interface Playing {
  number: number;
  start: number; // seconds
  version: number;
}

/** A new file or rule ends the preview. */
export function Preview(props: SectionProps): JSX.Element {
  const { video: v } = props;
  return <Previews key={`${v.id} ${v.replaced?.at} ${JSON.stringify(v.gate)}`} {...props} />;
}

/** Where a preview goes on: in the last second, it starts again. */
const resumeAt = (v: Video, seconds: number): number => (seconds < duration(v) - 1 ? seconds : 0);

function Previews({ video: v, may }: SectionProps): JSX.Element {
  const [as, setAs] = useState<PreviewAs>('holder');
  const [playing, setPlaying] = useState<Playing | undefined>(
    isOpenShow(v) && may && v.gate ? { number: 1, start: 0, version: v.version } : undefined,
  );
  const [expired, setExpired] = useState(false);
  const position = useRef(0);
  const frame = useRef<HTMLIFrameElement>(null);
  const tab = useAct();
  useEffect(() => () => setPlayhead(undefined), []);
  const open = !!v.gate?.public;
  const ways: [PreviewAs, string, string][] = [
    ['holder', t('as a holder'), t('It plays for you without a pass.')],
    ['stranger', t('as a stranger'), t('You see what people without a pass are told.')],
    ['sold', t('as somebody who just sold'), t('It plays for some seconds. Then the picture stops, as after a sale.')],
  ];
  const play = (start = resumeAt(v, position.current)): void => {
    setExpired(false);
    setPlaying({ number: (playing?.number ?? 0) + 1, start, version: v.version });
  };
  const choose = (how: PreviewAs): void => {
    setAs(how);
    setPlayhead(undefined);
    position.current = 0;
    if (playing) play();
  };
  const moved = (seconds: number): void => {
    position.current = seconds;
    if (as === 'holder') setPlayhead(seconds);
  };
  onPlayheadWanted(() => {
    setAs('holder');
    play();
  });
  const close = (): void => {
    setPlaying(undefined);
    setPlayhead(undefined);
  };
  const ended = (): void => {
    if (isOpenShow(v)) {
      play(); // a show lasts longer than a preview
      return;
    }
    close();
    setExpired(true);
  };
  const seek = (seconds: number): void => {
    frame.current?.contentWindow?.postMessage({ seek: seconds } satisfies ToPreview, new URL(frame.current.src).origin);
    frame.current?.scrollIntoView({ block: 'nearest' });
  };
  const can = may && v.gate;
  return (
    <section class="try" aria-label={t('Preview')}>
      {can && !open && (
        <fieldset class="oneof">
          <legend><span>{t('Watch it')}</span></legend>
          {ways.map(([how, name]) => <label key={how}><input type="radio" name="as" checked={as === how} onChange={() => choose(how)} />{name}</label>)}
        </fieldset>
      )}
      <Stage follows={!!playing && as === 'holder'} tall={!!playing && as !== 'holder'} close={close}>
        <Poster video={v} large />
        {can && !playing && <button type="button" class="play" aria-label={t('Play the preview')} onClick={() => play()} />}
        {playing && <PreviewFrame key={playing.number} video={v} as={as} start={playing.start} autoplay frame={frame} moved={moved} ended={ended} />}
      </Stage>
      {may && !v.gate && <p class="says">{t('Say who may watch, and you can play a preview here.')}</p>}
      {can && (
        <div class="says beside">
          <p>{expired ? t('A preview lasts ten minutes. Press play to go on.') : `${open ? '' : ways.find(([how]) => how === as)?.[2]} ${t('Previews do not count as views.')}`}</p>
          {playing && playing.version !== v.version && <button type="button" onClick={() => play()}>{t('Show my changes')}</button>}
          <button type="button" class="plain flush" disabled={tab.busy} onClick={() => void tab.run(() => openInTab(v, as))}>{t('See the whole page')}</button>
        </div>
      )}
      <Fault error={tab.error} />
      {playing && <AsViewersRead video={v} seek={seek} />}
    </section>
  );
}
