// Saves a text track as a WebVTT file. The edge sends it only while the viewer may watch.
import type { Captions } from '../api/api';
import { make } from '../ui/dom';
import { t } from '../lang';
import type { Parts } from '../parts';
import { wholeTrackPath } from './captions';

const maxTitle = 60; // characters, so that a name fits into 255 bytes
const keepFor = 60_000; // ms; Safari reads the file only after the viewer has agreed

/** A name such as "Title.en.vtt", without the characters that file systems refuse. */
export function fileName(title: string, language = ''): string {
  const name = [...title.replace(/[\p{C}\s/\\:*?"<>|]+/gu, ' ').replace(/^[. ]+/, '')]
    .slice(0, maxTitle)
    .join('')
    .trim();
  return [name || 'captions', ...(language && language !== 'und' ? [language] : []), 'vtt'].join('.');
}

/** A button that downloads the track that `chosen` returns, and a line for its failure. */
export function downloadButton({ player, about }: Parts, chosen: () => Captions | undefined): HTMLElement[] {
  const button = make('button', { type: 'button', 'data-action': 'download-captions' }, t('Download captions'));
  const failure = make('p', { role: 'alert', hidden: '' }, t('The captions could not be downloaded. Try again.'));
  button.onclick = async () => {
    const track = chosen();
    if (!track || button.ariaBusy === 'true') return;
    button.ariaBusy = 'true';
    failure.hidden = true;
    try {
      const response = await fetch(player.url(wholeTrackPath(track)));
      if (!response.ok) throw new Error(`status ${response.status}`);
      const href = URL.createObjectURL(await response.blob());
      make('a', { href, download: fileName(about.facts?.title ?? '', track.language) }).click();
      setTimeout(() => URL.revokeObjectURL(href), keepFor);
    } catch {
      failure.hidden = false;
    }
    button.ariaBusy = 'false';
  };
  return [button, failure];
}
