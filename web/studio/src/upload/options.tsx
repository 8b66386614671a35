// What becomes of a file: the options before an upload, and the origin's notes after it.
import type { JSX } from 'preact';
import { t } from '../lang';
import type { Video } from '../types';
import { Choice } from '../video/choice';

export interface Options {
  /** The choice of sound tracks, empty for the automatic one. */
  sound: string;
  /** Whether each viewer gets a marked copy. It is undefined for a new file, whose video decides. */
  trace?: boolean;
}

/** The metadata that gives an upload these options. */
export const metadataOf = ({ sound, trace }: Options): Record<string, string> => ({
  ...(sound && { audio_tracks: sound }),
  ...(trace && { trace: 'true' }),
});

const numbers = [1, 2, 3, 4, 5, 6]; // as many tracks as OBS records

export function UploadOptions({ value, set }: { value: Options; set: (options: Options) => void }): JSX.Element {
  return (
    <details class="sound-choice">
      <summary>{t('Upload options')}</summary>
      <div class="field">
        <label for="sound-tracks">{t('Sound tracks')}</label>
        <select id="sound-tracks" value={value.sound} onChange={(e) => set({ ...value, sound: e.currentTarget.value })}>
          <option value="">{t('Automatic')}</option>
          <option value="mix">{t('Mix all into one')}</option>
          <option value="separate">{t('Let viewers choose')}</option>
          {numbers.map((number) => (
            <option key={number} value={number}>
              {t('Only track {number}', { number })}
            </option>
          ))}
        </select>
        <p class="note">
          {t(
            'Automatic mixes the parts of a recording, such as game and microphone, and lets viewers choose among languages.',
          )}
        </p>
      </div>
      {value.trace !== undefined && (
        <Choice
          on={value.trace}
          disabled={false}
          set={(trace) => set({ ...value, trace })}
          title={t('Watermark each viewer’s copy')}
        >
          {t(
            'You can then find out whom a leaked copy came from. The watermark can show as faint blotches on flat slides, above all dark ones. The video takes twice the time to prepare, and twice the space.',
          )}
        </Choice>
      )}
    </details>
  );
}

/** What was left out of a video's file, or changed. */
export function SourceNotes({ video: v }: { video: Video }): JSX.Element | null {
  const notes = v.source?.notes ?? [];
  if (notes.length === 0) return null;
  return (
    <div class="notice up1" role="status">
      <div>
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
        {notes.some((note) => /sound track/i.test(note)) && (
          <p class="note">{t('To use the tracks differently, replace the file and choose under “Upload options”.')}</p>
        )}
      </div>
    </div>
  );
}
