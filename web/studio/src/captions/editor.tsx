// Corrects the text and times of a track.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { absent, call } from '../api';
import { spoken, t } from '../lang';
import { useUnsaved } from '../saving/unsaved';
import type { Caption, Video } from '../types';
import { Confirm, ConfirmButton, Fault, focus } from '../ui/bits';
import { save as download } from '../ui/files';
import type { ReadNote } from '../ui/readnotes';
import { useAct } from '../use';
import { languageName } from '../video/captionlanguage';
import { CueList } from './cuelist';
import { useDraft } from './draft';
import { type Cue, hasText, parse, write, wrongTime } from './webvtt';
import '../css/captioneditor.css';

export interface EditorProps {
  /** Where the API has the track. */
  path: string;
  track: Caption;
  /** The name of a download. */
  fileName: string;
  /** Gets what the origin left out or changed. */
  saved: (notes: ReadNote[]) => void;
  close: () => void;
}

/** The track as it was when the editor opened. */
interface Stored {
  file: string;
  cues: Cue[];
  replacedAt: string | undefined;
}

/** When the track's video was last trimmed or got another file. */
async function replacedAt(trackPath: string): Promise<string | undefined> {
  const video = await call<Pick<Video, 'replaced'>>('GET', trackPath.replace(/\/captions\/.*/, '?fields=replaced'));
  return video.replaced?.at;
}

export function CaptionEditor(props: EditorProps): JSX.Element {
  const { path, track, close } = props;
  const [stored, setStored] = useState<Stored>();
  const loading = useAct();
  useEffect(() => {
    void loading.run(async () => {
      const at = await replacedAt(path); // first, so that a trim in between is noticed
      const file = await call<string>('GET', path);
      setStored({ file, cues: parse(file), replacedAt: at });
    });
  }, [path]);

  const language = track.language ? languageName(track.language, spoken()) : t('Unknown language');
  return (
    <section class="panel caption-editor" aria-labelledby="caption-editor-title">
      <h3 id="caption-editor-title" tabIndex={-1} ref={focus}>
        {t('Edit captions: {language}', { language })}
      </h3>
      {stored ? (
        <Editing {...props} stored={stored} />
      ) : (
        <div aria-busy={loading.busy}>
          <Fault error={loading.error} />
          <button type="button" class="up1" onClick={close}>
            {t('Cancel')}
          </button>
        </div>
      )}
    </section>
  );
}

/** The track's present text. Unlike its `revision`, the text also tells of changes to a track from the video's file. */
async function currentFile(path: string): Promise<string> {
  try {
    return await call<string>('GET', path);
  } catch (error) {
    if (!absent(error)) throw error;
    throw new Error(t('This track was removed meanwhile. Download your version, and add it as new captions.'));
  }
}

function Editing({ path, track, fileName, saved, close, stored }: EditorProps & { stored: Stored }): JSX.Element {
  const draft = useDraft(stored.cues);
  const saving = useAct();
  const [reveal, setReveal] = useState<{ number: number }>();
  const [theirs, setTheirs] = useState<string>(); // the file that someone else has saved meanwhile
  useUnsaved(draft.isChanged);

  const asFile = (): Blob => new Blob([write(draft.cues)], { type: 'text/vtt' });

  /** Saves the draft, if the track is still `expected`. */
  const store = async (expected: string): Promise<void> => {
    const kept = draft.cues.filter(hasText);
    if (kept.length === 0) throw new Error(t('No caption is left. To delete them all, remove the track.'));

    const wrong = kept.find(wrongTime);
    if (wrong) {
      setReveal({ number: wrong.number });
      throw new Error(t('Not saved: correct the times of caption {number}.', { number: wrong.number }));
    }

    const current = await currentFile(path);
    if (current !== expected && (await replacedAt(path)) !== stored.replacedAt) {
      setTheirs(undefined);
      throw new Error(
        t('Not saved: the video was trimmed or replaced, so these times are out of step. Cancel, and edit again.'),
      );
    }

    setTheirs(current === expected ? undefined : current);
    if (current !== expected) return;

    const answer = await call<{ read?: { notes?: ReadNote[] } }>('PUT', `${path}?shift=0`, asFile());
    saved(answer.read?.notes ?? []);
  };

  const save = (expected: string): void => {
    if (draft.isChanged) void saving.run(() => store(expected));
    else close();
  };

  return (
    <>
      {track.automatic && (
        <p class="note">
          {t(
            'Once you save a correction, this track is your own: it loses the mark Automatic, and generating again keeps it.',
          )}
        </p>
      )}
      <fieldset disabled={saving.busy}>
        <CueList draft={draft} language={track.language} reveal={reveal} />
      </fieldset>
      <Fault error={saving.error} />
      {theirs !== undefined && (
        <Confirm
          question={t('Not saved: this track was changed while you were editing. Overwrite those changes?')}
          yes={t('Overwrite')}
          no={t('Keep editing')}
          does={() => save(theirs)}
          close={() => setTheirs(undefined)}
        />
      )}
      <div class="buttons">
        <button type="button" class="main" disabled={saving.busy} onClick={() => save(stored.file)}>
          {t('Save captions')}
        </button>
        {draft.isChanged ? (
          <ConfirmButton
            label={t('Cancel')}
            question={t('Discard your changes?')}
            yes={t('Discard')}
            no={t('Keep editing')}
            does={close}
          />
        ) : (
          <button type="button" onClick={close}>
            {t('Cancel')}
          </button>
        )}
        {(!!saving.error || theirs !== undefined) && (
          <button type="button" class="plain" onClick={() => download(fileName, asFile())}>
            {t('Download my version')}
          </button>
        )}
      </div>
    </>
  );
}
