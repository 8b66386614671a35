// The picture that everybody sees: one of the video's, or a file.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Choose } from '../files';
import { seconds } from '../format';
import { t } from '../lang';
import { Poster } from '../poster';
import { duration } from '../types';
import type { SectionProps } from './section';

export function PosterChoice({ video: v, save, busy }: SectionProps): JSX.Element {
  const [at, setAt] = useState('');
  const moment = seconds(at);
  const fits = moment !== undefined && moment < duration(v);
  const put = (body: unknown): void => void save(async () => {
    await call('PUT', `/v1/videos/${v.id}/poster`, body);
    return undefined;
  });
  return (
    <section>
      <div class="part-head"><h2>{t('Poster')}</h2><p class="note">{t('Everybody sees it, with a pass or without')}</p></div>
      <div class="choose-poster">
        <div class="poster"><Poster video={v} large /></div>
        <div class="stack">
          <form class="find-pass" onSubmit={(e) => { e.preventDefault(); if (fits) put({ at_seconds: moment }); }}>
            <label for="at">{t('Take the picture at')}</label>
            <input id="at" value={at} placeholder="1:30" inputmode="numeric" aria-invalid={at !== '' && !fits} onInput={(e) => setAt(e.currentTarget.value)} />
            <button type="submit" disabled={busy || !fits}>{t('Take it')}</button>
          </form>
          <div class="buttons">
            <Choose accept="image/jpeg,image/png,image/webp" chosen={([f]) => f && put(f)}>{t('Your own picture')}</Choose>
            <button type="button" class="plain" disabled={busy} onClick={() => void save(async () => { await call('DELETE', `/v1/videos/${v.id}/poster`); return undefined; })}>{t('Let the studio choose')}</button>
          </div>
        </div>
      </div>
    </section>
  );
}
