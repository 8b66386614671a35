// Captions: those from the video's file, and further ones as files.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { ConfirmButton } from '../bits';
import { Choose } from '../files';
import { spoken, t } from '../lang';
import type { Caption } from '../types';
import { useLoad } from '../use';
import type { SectionProps } from './section';

const usual = ['en', 'es', 'de', 'fr', 'pt', 'it', 'nl', 'no', 'sv', 'da', 'pl', 'tr', 'ru', 'uk', 'ar', 'hi', 'id', 'zh', 'ja', 'ko'];

/** The name of a language in the creator's own. */
function nameOf(code: string): string {
  try {
    return new Intl.DisplayNames(spoken(), { type: 'language' }).of(code) ?? code;
  } catch {
    return code; // not a code that the browser knows
  }
}

export function Captions({ video: v, save, busy }: SectionProps): JSX.Element {
  const path = `/v1/videos/${v.id}/captions`;
  const list = useLoad<{ captions: Caption[] }>(path);
  const [language, setLanguage] = useState(spoken());
  const act = (method: string, to: string, body?: Blob): void => void save(async () => {
    await call(method, to, body);
    list.reload();
    return undefined;
  });
  return (
    <section>
      <div class="part-head"><h2>{t('Captions')}</h2><p class="note">{t('Only those who may watch can read them')}</p></div>
      <ul class="lines">
        {list.data?.captions.map((c) => (
          <li key={c.id}>
            <b>{nameOf(c.language)}</b>
            <span class="soft">{[c.label, c.source === 'file' && t('from the video’s file')].filter(Boolean).join(', ')}</span>
            <ConfirmButton class="plain" label={t('Remove')} question={t('Remove these captions?')} yes={t('Remove')} does={() => act('DELETE', `${path}/${c.id}`)} />
          </li>
        ))}
        <li>
          <label for="language">{t('Add')}</label>
          <select id="language" value={language} onChange={(e) => setLanguage(e.currentTarget.value)}>
            {usual.map((code) => <option key={code} value={code}>{nameOf(code)}</option>)}
          </select>
          <Choose accept=".vtt,.srt,.ass,.ssa,.ttml,.sub,text/vtt" chosen={([f]) => f && !busy && act('POST', `${path}?language=${language}`, f)}>{t('Choose a file')}</Choose>
        </li>
      </ul>
    </section>
  );
}
