// Generates the captions of a video from its sound, and those of all new videos.
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { call } from '../api';
import { spoken, t } from '../lang';
import type { Caption, TranscriptionSettings } from '../types';
import { Fault } from '../ui/bits';
import { type Loaded, useAct } from '../use';
import { languageName, languages } from '../video/captionlanguage';
import { Choice } from '../video/choice';
import { Progress } from './progress';
import { useCaptionRequest } from './request';
import { settingsPath, whoHears } from './server';

const manual = 'https://github.com/streamgate/streamgate/blob/main/docs/transcription-server.md';

/** The language that the creator chose last in this tab. */
let lastChoice = '';

interface Props {
  video: string;
  videoIsReady: boolean;
  tracks: Caption[];
  settings: Loaded<TranscriptionSettings>;
  /** Called when a track may have been added or replaced. */
  finished: () => void;
}

export function Generate({ video, videoIsReady, tracks, settings, finished }: Props): JSX.Element {
  const request = useCaptionRequest(video, finished);
  const [chosen, setChosen] = useState('');
  const server = settings.data?.available ? settings.data : undefined;

  // It is never guessed, because a model that is told the wrong language translates.
  const requested = request.status?.language;
  const preferred = chosen || requested || server?.new_videos_language || lastChoice;
  const language = (request.isOpen && requested) || preferred;
  const choose = (tag: string): void => {
    lastChoice = tag;
    setChosen(tag);
  };

  const submit = (event: Event): void => {
    event.preventDefault();
    request.start(language);
  };

  return (
    <div class="caption-generate">
      <Progress request={request} tracks={tracks} hasServer={!!server} videoIsReady={videoIsReady} />
      <Fault error={request.error ?? settings.error} />
      {settings.data && !server && (
        <p class="note">
          {t('To generate captions from the sound, this site needs a')}{' '}
          <a href={manual} target="_blank" rel="noreferrer">
            {t('transcription server')}
          </a>
          .
        </p>
      )}
      {server && (
        <form onSubmit={submit}>
          <div class="caption-row">
            <SpokenLanguage value={language} disabled={request.isOpen} choose={choose} />
            <button type="submit" aria-describedby="who-hears" disabled={request.isOpen || request.busy}>
              {t('Generate captions')}
            </button>
          </div>
          <p id="who-hears" class="note up1">
            {whoHears(server)} {effectOn(tracks, language)}
          </p>
          <NewVideos server={server} language={language} changed={settings.set} />
        </form>
      )}
    </div>
  );
}

function effectOn(tracks: Caption[], language: string): string {
  const same = tracks.filter((track) => language && track.language === language);
  if (same.some((track) => track.automatic)) return t('Generating again replaces the automatic track.');
  return same.length > 0 ? t('Your own track stays, and the automatic one is added.') : '';
}

function SpokenLanguage(props: { value: string; disabled: boolean; choose: (tag: string) => void }): JSX.Element {
  const { value, disabled, choose } = props;
  const offered = useMemo(() => languages(spoken()), []);
  const isOffered = offered.some(({ tag }) => tag === value);

  return (
    <div class="field">
      <label for="spoken-language">{t('Spoken language')}</label>
      <select
        id="spoken-language"
        required
        value={value}
        disabled={disabled}
        onChange={(e) => choose(e.currentTarget.value)}
      >
        {!isOffered && <option value={value}>{value ? languageName(value, spoken()) : t('Choose…')}</option>}
        {offered.map(({ tag, name }) => (
          <option key={tag} value={tag}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

interface NewVideosProps {
  server: TranscriptionSettings;
  /** The language that turning it on sets. */
  language: string;
  changed: (settings: TranscriptionSettings) => void;
}

function NewVideos({ server, language, changed }: NewVideosProps): JSX.Element {
  const act = useAct();
  const isOn = !!server.new_videos_language;
  const tag = server.new_videos_language || language;
  const set = (on: boolean): void => {
    void act.run(async () => changed(await call('PUT', settingsPath, { new_videos_language: on ? tag : '' })));
  };

  const title = tag
    ? t('Generate captions in {language} for all new videos', { language: languageName(tag, spoken()) })
    : t('Generate captions for all new videos');
  const note = tag
    ? t('This applies to the whole site. Turn it off before you upload in another language.')
    : t('Choose the language first.');

  return (
    <>
      <Choice on={isOn} disabled={!tag || act.busy} set={set} title={title}>
        {note}
      </Choice>
      <Fault error={act.error} />
    </>
  );
}
