// Captions: those from the video's file, further ones as files, and those that are generated from the sound.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { call } from '../api';
import { Generate } from '../captions/generate';
import { useTranscriptionSettings } from '../captions/server';
import { Track, editButtonID, fileEndings, fileNameOf } from '../captions/track';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import type { Caption } from '../types';
import { Choose } from '../ui/files';
import { lazy } from '../ui/lazy';
import { type ReadNote, ReadNotes } from '../ui/readnotes';
import { useLoad } from '../use';
import { CaptionDraft } from './captiondraft';
import type { SectionProps } from './section';
import { prepared } from './status';
import '../css/captions.css';

const CaptionEditor = lazy('captions', async () => (await import('../captions/editor')).CaptionEditor);

interface Tracks {
  captions: Caption[];
}

export function Captions({ video: v, save, busy }: SectionProps): JSX.Element | null {
  const path = `/v1/videos/${v.id}/captions`;
  const list = useLoad<Tracks>(path);
  const settings = useTranscriptionSettings();
  const [draft, setDraft] = useState<{ file: File; track: Caption | undefined; key: number }>();
  const [edited, setEdited] = useState<Caption>();
  const [savedNotes, setSavedNotes] = useState<ReadNote[]>();

  const isReady = prepared(v) && !isOpenShow(v);
  useEffect(() => {
    if (isReady) list.reload(); // a file can bring tracks of its own
  }, [isReady, v.replaced?.at]);

  useEffect(() => {
    if (!edited) return undefined;
    setSavedNotes(undefined);
    return () => document.getElementById(editButtonID(edited))?.focus();
  }, [edited]);

  const open = (track: Caption | undefined, [file]: File[]): void => {
    if (file) setDraft({ file, track, key: (draft?.key ?? 0) + 1 });
  };

  const act = (method: string, to: string, body?: Blob): Promise<boolean> =>
    save(async () => {
      await call(method, to, body, { seen: list.data });
      await call<Tracks>('GET', path).then(list.set, list.reload); // the next change is based on it
      return undefined;
    });

  const store = async (query: string): Promise<void> => {
    if (!draft) return;
    const to = draft.track ? `${path}/${draft.track.id}` : path;
    const isStored = await act(draft.track ? 'PUT' : 'POST', `${to}?${query}`, draft.file);
    if (isStored) setDraft(undefined);
  };

  const corrected = (notes: ReadNote[]): void => {
    setEdited(undefined);
    setSavedNotes(notes.map(({ line: _, ...note }) => note)); // the editor shows no lines of a file
    list.reload();
    void save(async () => undefined); // loads the video, whose undo now has another warning
  };

  if (!isReady && !settings.data?.available && !edited) return null;

  const all = list.data?.captions ?? [];
  return (
    <section>
      <div class="part-head">
        <h2>{t('Captions')}</h2>
        <p class="note">{t('Only those who may watch can read them')}</p>
      </div>
      <ul class="caption-tracks">
        {all.map((track) => (
          <Track
            key={track.id}
            path={`${path}/${track.id}`}
            track={track}
            title={v.title}
            busy={busy}
            isLocked={!!edited}
            edit={() => setEdited(track)}
            replace={(files) => open(track, files)}
            act={(method, to) => void act(method, to)}
          />
        ))}
      </ul>
      {edited && (
        <CaptionEditor
          path={`${path}/${edited.id}`}
          track={edited}
          fileName={fileNameOf(v.title, edited)}
          saved={corrected}
          close={() => setEdited(undefined)}
        />
      )}
      {savedNotes && (
        <div class="up1" role="status">
          <p class="note">{t('Your corrections are saved.')}</p>
          <ReadNotes notes={savedNotes} />
        </div>
      )}
      {draft && (
        <CaptionDraft
          key={draft.key}
          path={path}
          file={draft.file}
          track={draft.track}
          all={all}
          busy={busy}
          save={(query) => void store(query)}
          cancel={() => setDraft(undefined)}
        />
      )}
      {isReady && !draft && !edited && (
        <>
          <p class="up1">
            <Choose accept={fileEndings} chosen={(files) => open(undefined, files)}>
              {t('Add captions')}
            </Choose>
          </p>
          <p class="note up1">{t('SRT, WebVTT, ASS, SBV, TTML or MicroDVD. You can check them before you save.')}</p>
        </>
      )}
      <Generate video={v.id} videoIsReady={isReady} tracks={all} settings={settings} finished={list.reload} />
    </section>
  );
}
