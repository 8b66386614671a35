// A file of captions before it is saved: its language, its first captions as the origin reads them, and what was left out.
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { call } from '../api';
import { Fault } from '../ui/bits';
import { spoken, t } from '../lang';
import { type ReadNote, ReadNotes } from '../ui/readnotes';
import type { Caption } from '../types';
import { useUnsaved } from '../saving/unsaved';
import { canonical, languageName, languageOfFile, languages } from './captionlanguage';

interface Report {
  format: string;
  encoding: string;
  count: number;
  start: number;
  end: number;
  preview: { start: number; webvtt: string }[];
  notes: ReadNote[];
}

interface Props {
  /** Where the API has the video's captions. */
  path: string;
  file: File;
  /** The track that the file replaces. */
  track?: Caption | undefined;
  all: Caption[];
  busy: boolean;
  save: (query: string) => void;
  cancel: () => void;
}

const encodings = [
  'utf-8',
  ...[1250, 1251, 1252, 1253, 1254, 1255, 1256, 1257, 1258, 874].map((n) => `windows-${n}`),
  ...[2, 5, 7, 15].map((n) => `iso-8859-${n}`),
  'koi8-r',
  'macintosh',
  'big5',
  'gb18030',
  'shift_jis',
  'euc-jp',
  'euc-kr',
];
const other = 'other';

export function CaptionDraft({ path, file, track, all, busy, save, cancel }: Props): JSX.Element {
  const offered = useMemo(() => languages(spoken()), []);
  const [chosen, setChosen] = useState(() => track?.language || languageOfFile(file.name, spoken()) || spoken());
  const [typed, setTyped] = useState('');
  const [encoding, setEncoding] = useState('');
  const [shift, setShift] = useState('');
  const language = chosen === other ? canonical(typed) : chosen;
  const query = String(
    new URLSearchParams({ language, ...(encoding && { encoding }), ...(shift && { shift: `${Number(shift)}s` }) }),
  );
  const [read, setRead] = useState<{ query: string; report?: Report; error?: unknown }>();
  useEffect(() => {
    const off = new AbortController();
    call<Report>('POST', `${path}:read?${query}`, file, { signal: off.signal }).then(
      (report) => setRead({ query, report }),
      (error: unknown) => off.signal.aborted || setRead({ query, error }),
    );
    return () => off.abort();
  }, [path, file, query]);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector('select')?.focus(), []);
  const report = read?.report;
  useUnsaved(!!report);
  const ready = !!report && read.query === query && !!language && !busy;
  return (
    <form
      ref={form}
      class="panel caption-draft"
      aria-label={t('New captions')}
      onSubmit={(e) => {
        e.preventDefault();
        if (ready) save(query);
      }}
    >
      <h3>{file.name}</h3>
      <div class="caption-fields">
        <div class="field">
          <label for="caption-language">{t('Language')}</label>
          <select id="caption-language" value={chosen} onChange={(e) => setChosen(e.currentTarget.value)}>
            {chosen !== other && !offered.some((l) => l.tag === chosen) && (
              <option value={chosen}>{languageName(chosen, spoken())}</option>
            )}
            {offered.map((l) => (
              <option key={l.tag} value={l.tag}>
                {l.name}
              </option>
            ))}
            <option value={other}>{t('Another language…')}</option>
          </select>
        </div>
        {chosen === other && (
          <label class="field">
            {t('Language code')}
            <input
              value={typed}
              placeholder="chr"
              aria-invalid={!!typed && !language}
              autocapitalize="none"
              onInput={(e) => setTyped(e.currentTarget.value)}
            />
          </label>
        )}
      </div>
      {track && <p class="note">{t('Saving replaces the current captions. Download them first to keep a copy.')}</p>}
      {!track && all.some((c) => canonical(c.language ?? '') === language) && (
        <p class="note">{t('This video already has captions in this language. Saving adds a second track.')}</p>
      )}
      <p role="status" class="soft">
        {!read && t('Reading the file')}
        {report &&
          `${t('{n} captions', { n: report.count })}, ${clock(report.start)}–${clock(report.end)} · ${report.format} · ${report.encoding.toUpperCase()}`}
      </p>
      <Fault error={read?.error} />
      {report && (
        <ol class="caption-preview" aria-label={t('The first captions')}>
          {report.preview.map((c) => (
            <li key={`${c.start} ${c.webvtt}`}>
              <span class="soft">{clock(c.start)}</span>
              <CueText payload={c.webvtt} language={language} />
            </li>
          ))}
        </ol>
      )}
      <ReadNotes notes={report?.notes} />
      <details>
        <summary>{t('Wrong letters or times?')}</summary>
        <div class="caption-fields">
          <div class="field">
            <label for="caption-encoding">{t('Encoding')}</label>
            <select id="caption-encoding" value={encoding} onChange={(e) => setEncoding(e.currentTarget.value)}>
              <option value="">{t('Automatic')}</option>
              {encodings.map((name) => (
                <option key={name} value={name}>
                  {name.toUpperCase()}
                </option>
              ))}
            </select>
          </div>
          <label class="field">
            {t('Shift by seconds')}
            <input
              type="number"
              step="any"
              value={shift}
              placeholder="-2.5"
              onInput={(e) => setShift(e.currentTarget.value)}
            />
          </label>
        </div>
      </details>
      <div class="buttons">
        <button type="submit" class="main" disabled={!ready}>
          {t('Save captions')}
        </button>
        <button type="button" onClick={cancel}>
          {t('Cancel')}
        </button>
      </div>
    </form>
  );
}

/** A caption as the player shows it. The browser's WebVTT parser makes only text and styles of a payload. */
export function CueText({ payload, language }: { payload: string; language: string }): JSX.Element {
  const span = useRef<HTMLSpanElement>(null);
  useEffect(() => span.current?.replaceChildren(new VTTCue(0, 1, payload).getCueAsHTML()), [payload]);
  return <span ref={span} dir="auto" lang={language} />;
}
