// The link to a video, and the two forms of the code that shows it or a series on another site.
import type { Series, Video } from '../types';

export type Form = 'script' | 'iframe';

/** What a frame of the player may do. */
export const frameAllows = 'autoplay; fullscreen; picture-in-picture; clipboard-write';

/** The longer side of a frame, in pixels. */
const frameSize = 640;
/** The room for the choice of episodes below the player of a series. */
const episodeBar = 52;
/** The height that the player's messages need on a phone. */
const leastHeight = 240;

const query = (start: number): string => (start > 0 ? `?t=${start}` : '');
const escaped = (text: string): string => text.replace(/[&"<>]/g, (c) => `&#${c.charCodeAt(0)};`);

/** The link that starts at `start` seconds. */
export const linkTo = (v: Video, start: number): string => `${v.watch_url}${query(start)}`;

const script = (edge: string, element: string): string =>
  `<script type="module" src="${edge}/embed.js"></script>\n${element}`;

/** A frame that keeps its proportions on a narrower page. Where the style is dropped or forbidden, it still fits. */
function frame(src: string, title: string, width: number, height: number, least = leastHeight): string {
  const style = `max-width:${width}px;height:auto;aspect-ratio:${width}/${height};min-height:${least}px`;
  const size = `width="100%" height="${height}" style="${style}" frameborder="0"`;
  const rights = `allow="${frameAllows}" referrerpolicy="strict-origin-when-cross-origin"`;
  return `<iframe src="${src}" title="${escaped(title)}" ${size} ${rights}></iframe>`;
}

/** The code to paste into a page. The video must have a link. */
export function embedCode(v: Video, form: Form, start: number): string {
  const edge = new URL(v.watch_url ?? '').origin;
  if (form === 'script')
    return script(
      edge,
      `<streamgate-player video="${v.id}"${start > 0 ? ` start="${start}"` : ''}></streamgate-player>`,
    );
  const ratio = v.source?.width && v.source.height ? v.source.width / v.source.height : 16 / 9;
  // The player's messages need the room of a picture of 16:9, or of one of 9:16.
  const [width, height] = ratio < 1 ? [Math.max(ratio, 9 / 16), 1] : [1, Math.max(1 / ratio, 9 / 16)];
  const src = `${edge}/embed/${v.id}${query(start)}`;
  return frame(src, v.title, Math.round(frameSize * width), Math.round(frameSize * height));
}

/** The same for a series. */
export function seriesCode(s: Series, form: Form): string {
  const edge = new URL(s.watch_url ?? '').origin;
  if (form === 'script') return script(edge, `<streamgate-series series="${s.id}"></streamgate-series>`);
  const height = (frameSize * 9) / 16 + episodeBar;
  return frame(`${edge}/series/${s.id}/embed`, s.title, frameSize, height, leastHeight + episodeBar);
}
