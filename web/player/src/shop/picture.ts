// A video's picture in a list or above a page. It has a stand-in, so that a page without pictures looks finished.
import { make } from '../ui/dom';
import { icon } from '../ui/icon';

export function picture(kind: 'thumb' | 'cover', src: string | undefined): HTMLElement {
  const frame = make('span', { class: kind }, icon('film'));
  if (!src) return frame;

  const image = make('img', { alt: '', loading: kind === 'thumb' ? 'lazy' : 'eager', decoding: 'async', src });
  image.addEventListener('error', () => image.remove());
  frame.append(image);
  return frame;
}
