// What the settings call captions and audio tracks.
import type { MediaPlaylist } from 'hls.js';
import type { Captions } from '../api/api';
import { spoken, t } from '../lang';
import { languageOf } from '../text/language';

/** A language in the viewer's words; empty if it is unknown. */
function languageName(code = ''): string {
  if (!languageOf(code)) return '';
  const name = new Intl.DisplayNames([spoken()], { type: 'language' }).of(new Intl.Locale(code).baseName) ?? code;
  return name.charAt(0).toLocaleUpperCase(spoken()) + name.slice(1);
}

export const captionName = ({ title, language }: Captions): string => title || languageName(language) || t('Captions');

/** The track's name in the playlist. Where that is only a code, its language or its number. */
export function audioName({ name, lang, attrs }: MediaPlaylist, index: number): string {
  const [, base = name, count = ''] = /^(.+)( \(\d+\))$/.exec(name) ?? [];
  if (base !== lang && base !== attrs['STABLE-RENDITION-ID']) return name;
  const language = languageName(lang);
  return language ? language + count : t('Track {number}', { number: index + 1 });
}
