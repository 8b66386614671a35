// Corrects the text and times of a track.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { absent, call, isAboutOldFile, isConflict, type TextFile } from '../api';
import { spoken, t } from '../lang';
import { Conflict } from '../saving/conflict';
import { useUnsaved } from '../saving/unsaved';
import type { Caption } from '../types';
import { ConfirmButton, Fault, focus } from '../ui/bits';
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
  file: TextFile;
  cues: Cue[];
}

export function CaptionEditor(props: EditorProps): JSX.Element {
  const { path, track, close } = props;
  const [stored, setStored] = useState<Stored>();
  const loading = useAct();
  useEffect(() => {
    void loading.run(async () => {
      const file = await call<TextFile>('GET', path);
      setStored({ file, cues: parse(file.text) });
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

const maxDifferences = 20; // lines of each kind

/** The captions that were removed (−) and added (+). One that was changed is both. */
function differences(before: Cue[], after: Cue[]): string {
  const linesOf = (cues: Cue[]): Set<string> => new Set(cues.map((cue) => write([cue]).replace('WEBVTT', '').trim()));
  const only = (sign: string, these: Set<string>, others: Set<string>): string[] => {
    const lines = [...these].filter((line) => !others.has(line)).map((line) => `${sign} ${line}`);
    return lines.length > maxDifferences ? [...lines.slice(0, maxDifferences), '…'] : lines;
  };

  const was = linesOf(before);
  const now = linesOf(after);
  return [...only('−', was, now), ...only('+', now, was)].join('\n') || t('The same captions, with other details.');
}

function Editing({ path, track, fileName, saved, close, stored }: EditorProps & { stored: Stored }): JSX.Element {
  const draft = useDraft(stored.cues);
  const saving = useAct();
  const [reveal, setReveal] = useState<{ number: number }>();
  const [theirs, setTheirs] = useState<{ error: unknown; file: TextFile }>(); // the file that someone else has saved meanwhile
  useUnsaved(draft.isChanged);

  const asFile = (): Blob => new Blob([write(draft.cues)], { type: 'text/vtt' });

  /** Saves the draft, if the track is still as it was `seen`. */
  const store = async (seen: TextFile): Promise<void> => {
    const kept = draft.cues.filter(hasText);
    if (kept.length === 0) throw new Error(t('No caption is left. To delete them all, remove the track.'));

    const wrong = kept.find(wrongTime);
    if (wrong) {
      setReveal({ number: wrong.number });
      throw new Error(t('Not saved: correct the times of caption {number}.', { number: wrong.number }));
    }

    setTheirs(undefined);
    try {
      const answer = await call<{ read?: { notes?: ReadNote[] } }>('PUT', `${path}?shift=0`, asFile(), { seen });
      saved(answer.read?.notes ?? []);
    } catch (error) {
      if (absent(error))
        throw new Error(t('This track was removed meanwhile. Download your version, and add it as new captions.'));
      if (isAboutOldFile(error)) {
        throw new Error(
          t('Not saved: the video was trimmed or replaced, so these times are out of step. Cancel, and edit again.'),
        );
      }
      if (!isConflict(error)) throw error;
      setTheirs({ error, file: await call<TextFile>('GET', path) });
    }
  };

  const save = (seen: TextFile): void => {
    if (draft.isChanged) void saving.run(() => store(seen));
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
        <Conflict error={theirs.error} overwrite={() => save(theirs.file)} discard={close}>
          {differences(stored.cues, parse(theirs.file.text))}
        </Conflict>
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
