// A preview in a frame of an edge: the player that viewers get.
import type { JSX, RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { ToStudio } from '../../../player/src/preview/messages';
import { call } from '../api';
import { Fault, Ring } from '../ui/bits';
import '../css/preview.css';
import { words } from '../errors';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import { frameAllows } from '../share/code';
import type { Video } from '../types';
import { useAct } from '../use';

export type PreviewAs = 'holder' | 'stranger' | 'sold';

/** A browser does not say why a frame shows an error page. The player is missing if it has not reported after this long. */
const silentAfterLoad = 4_000; // ms
const silentAtAll = 20_000;
/** A little less than the origin grants, so that the player never shows the expiry. */
const lasts = 590_000; // ms

/** The player keeps the edge's origin, for its cookie. It cannot navigate the studio's tab. */
const sandbox = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads';

/** Asks for the link to a preview's watch page. It works once. */
async function linkTo(video: Video, as: PreviewAs, start: number): Promise<URL> {
  const url = new URL((await call<{ url: string }>('POST', `/v1/videos/${video.id}/previews`, { as })).url);
  if (start > 0) url.searchParams.set('t', start.toFixed(2));
  return url;
}

/** Opens a preview in a tab of its own. Call it during a press: browsers open tabs only then. */
export async function openInTab(video: Video, as: PreviewAs, start = 0): Promise<void> {
  const tab = window.open('about:blank', '_blank');
  if (tab) tab.opener = null;
  try {
    (tab ?? window).location.assign(await linkTo(video, as, start));
  } catch (e) {
    tab?.close();
    throw e;
  }
}

interface Props {
  video: Video;
  as: PreviewAs;
  start: number; // seconds
  autoplay?: boolean;
  frame?: RefObject<HTMLIFrameElement | null>;
  /** Gets the position in seconds. */
  moved?: (seconds: number) => void;
  /** Called when the preview's time is over. */
  ended: () => void;
}

/** Starts one preview. For another one, give it a new key. */
export function PreviewFrame({ video, as, start, autoplay, frame: given, moved, ended }: Props): JSX.Element {
  const own = useRef<HTMLIFrameElement>(null);
  const frame = given ?? own;
  const [attempt, setAttempt] = useState(0);
  const [link, setLink] = useState<URL>();
  const [loaded, setLoaded] = useState(false);
  const [heard, setHeard] = useState(false);
  const [silent, setSilent] = useState(false);
  const asking = useAct();
  const tab = useAct();

  useEffect(() => {
    void asking.run(async () => {
      const url = await linkTo(video, as, start);
      url.pathname = url.pathname.replace('/watch/', '/embed/');
      if (autoplay) url.searchParams.set('autoplay', '1');
      if (isOpenShow(video)) url.searchParams.set('muted', '1'); // or the microphone picks it up
      setLink(url);
    });
  }, [attempt]);
  useEffect(() => {
    if (!link) return undefined;
    const hear = ({ source, origin, data }: MessageEvent<ToStudio>): void => {
      if (source !== frame.current?.contentWindow || origin !== link.origin) return;
      setHeard(true);
      if (data?.preview === 'at' && Number.isFinite(data.seconds)) moved?.(data.seconds);
    };
    window.addEventListener('message', hear);
    const timer = setTimeout(ended, lasts);
    return () => {
      window.removeEventListener('message', hear);
      clearTimeout(timer);
    };
  }, [link]);
  useEffect(() => {
    if (!link) return undefined;
    const timer = setTimeout(() => setSilent(true), loaded ? silentAfterLoad : silentAtAll);
    return () => clearTimeout(timer);
  }, [link, loaded]);

  const again = (): void => {
    setLink(undefined);
    for (const set of [setLoaded, setHeard, setSilent]) set(false);
    setAttempt(attempt + 1);
  };
  const failed = !!asking.error || (silent && !heard);
  return (
    <>
      {link && (
        <iframe
          ref={frame}
          class={heard ? 'heard' : ''}
          src={link.href}
          title={t('Preview of {title}', { title: video.title })}
          allow={frameAllows}
          sandbox={sandbox}
          onLoad={() => setLoaded(true)}
        />
      )}
      {!heard && !failed && (
        <div class="card starting" role="status">
          <Ring is="turn" class="big" />
          <p>{t('Starting the preview')}</p>
        </div>
      )}
      {failed && (
        <div class="card" role="alert">
          <h2>{t('The preview cannot play here')}</h2>
          <p>
            {link
              ? [
                  t('Your browser may block cookies in frames of {host}, or not trust its certificate yet.', {
                    host: link.host,
                  }),
                  t('Open the preview in a new tab, and accept the certificate if you are asked.'),
                ].join(' ')
              : words(asking.error)}
          </p>
          <div class="buttons">
            {link && (
              <button type="button" class="main" onClick={() => void tab.run(() => openInTab(video, as, start))}>
                {t('Open in a new tab')}
              </button>
            )}
            <button type="button" onClick={again}>
              {t('Try again')}
            </button>
          </div>
          <Fault error={tab.error} />
        </div>
      )}
    </>
  );
}
