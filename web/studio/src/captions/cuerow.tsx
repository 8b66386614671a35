// One caption in the editor.
import type { JSX } from 'preact';
import { t } from '../lang';
import { CueText } from '../video/captiondraft';
import { hasTags, textOf, withText } from './cuetext';
import { type Cue, wrongTime } from './webvtt';

interface Props {
  cue: Cue;
  language: string;
  update: (cue: Cue) => void;
  remove: (cue: Cue) => void;
}

export function CueRow({ cue, language, update, remove }: Props): JSX.Element {
  const { number } = cue;
  const text = textOf(cue.payload);
  const wrong = wrongTime(cue);
  const hint = `cue-${number}-hint`;

  const timeField = (which: 'start' | 'end', label: string): JSX.Element => (
    <input
      aria-label={label}
      aria-invalid={wrong === which}
      aria-describedby={wrong === which ? hint : undefined}
      autocomplete="off"
      value={cue[which]}
      onInput={(e) => update({ ...cue, [which]: e.currentTarget.value })}
    />
  );

  return (
    <li class="cue">
      <div class="cue-times">
        {timeField('start', t('Start of caption {number}', { number }))}
        {timeField('end', t('End of caption {number}', { number }))}
      </div>
      <textarea
        aria-label={t('Text of caption {number}', { number })}
        autocomplete="off"
        dir="auto"
        lang={language}
        rows={Math.max(2, text.split('\n').length)}
        value={text}
        onInput={(e) => update({ ...cue, payload: withText(cue.payload, e.currentTarget.value) })}
      />
      <button
        type="button"
        class="plain"
        aria-label={t('Delete caption {number}', { number })}
        onClick={() => remove(cue)}
      >
        {t('Delete')}
      </button>
      {hasTags(cue.payload) && (
        <p class="note">
          {t('Viewers see:')} <CueText payload={cue.payload} language={language} />
        </p>
      )}
      {wrong && (
        <p id={hint} class="stop">
          {t('Use times such as 00:01:02.500, with the end after the start.')}
        </p>
      )}
    </li>
  );
}
