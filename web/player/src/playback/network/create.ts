// Makes an hls.js whose requests go to the edge in use, in time and in the right order.
import Hls, { type HlsConfig, type Loader, type LoaderContext } from 'hls.js';
import { trimBetweenParts } from '../backbuffer';
import { config, withSpeed } from '../config';
import { SeekAfterFirstFrame, usesGStreamer } from '../firstseek';
import type { Requests } from '../loader';
import { PartAwareAbr } from '../partrate';
import { withoutOtherEdges } from '../prefetch';
import { SeekKeys, windowOf } from './seeks';
import { SwitchWithoutRepeat } from './switching';

/** `route` maps each URL to the edge in use. `start` is in seconds; in a show, 0 means the live edge. */
export function createHls(
  video: HTMLVideoElement,
  requests: Requests,
  route: (url: string) => string,
  start: number,
): Hls {
  const open = async (xhr: XMLHttpRequest, url: string): Promise<void> => {
    const urgent = windowOf(url) >= 0 && (await seeks.clear(url));
    const to = new URL(withSpeed(withoutOtherEdges(route(url)), video.playbackRate));
    if (urgent) to.searchParams.set('urgent', '');
    xhr.open('GET', to, true);
  };

  const Own = Hls.DefaultConfig.loader;
  const hls = new Hls({
    ...config,
    abrController: PartAwareAbr,
    streamController: usesGStreamer(navigator.userAgent) ? SeekAfterFirstFrame : SwitchWithoutRepeat,
    // biome-ignore lint/complexity/useArrowFunction: hls.js calls it with new.
    loader: function (c: HlsConfig): Loader<LoaderContext> {
      return requests.loader(() => new Own(c));
    } as unknown as HlsConfig['loader'],
    xhrSetup: open,
    startPosition: start > 0 ? start : -1,
  });

  const seeks = new SeekKeys(hls, video, requests);
  trimBetweenParts(hls, video);
  return hls;
}
