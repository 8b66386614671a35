// The page that creates a show, or the next one after an earlier show.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { ChooseWho } from '../gate/choose';
import { t } from '../lang';
import { go, to } from '../route';
import { useUnsaved } from '../saving/unsaved';
import { type Gate, type Video, videoPath } from '../types';
import { NewVideosNote, useTranscriptionSettings } from '../captions/server';
import { Failed, Fault, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { setGate } from '../video/actions';
import { Choice } from '../video/choice';
import { local, zoneAndDistance } from '../video/publishing';
import { copySitesAndOffer, settingsOf } from './next';
import { type Show, streamKeys } from './show';

/** `after` is the id of the earlier show, or empty. */
export function NewShow({ after }: { after: string }): JSX.Element {
  const { data: earlier, error, reload } = useLoad<Video>(after ? videoPath(after) : null);
  const [show, setShow] = useState<Show>();
  const act = useAct();
  const transcription = useTranscriptionSettings().data;
  if (after && !earlier) return error ? <Failed error={error} again={reload} /> : <Skeleton rows={3} />;
  const made = (created: Show): void => (earlier?.gate ? go(to('video', created.id), true) : setShow(created));
  const admit = (id: string, gate: Gate): void =>
    void act.run(() => setGate(id, gate).then(() => go(to('video', id), true)));
  return (
    <div class="first">
      <div class="head">
        <div>
          <p class="trail">
            <a href={to('videos')}>{t('Videos')}</a>
          </p>
          <h1>{show?.title ?? (earlier ? t('Schedule the next show') : t('New live show'))}</h1>
          <p>{t('You send it from OBS or another encoder. Afterwards, the same link plays its recording.')}</p>
          <NewVideosNote settings={transcription} />
        </div>
      </div>
      {show ? (
        <section>
          <h2>{t('Who may watch?')}</h2>
          <ChooseWho of={{ video: show.id }} busy={act.busy} outcome="save" chosen={(gate) => admit(show.id, gate)} />
          <Fault error={act.error} />
        </section>
      ) : (
        <Details earlier={earlier} made={made} />
      )}
    </div>
  );
}

function Details({ earlier, made }: { earlier: Video | undefined; made: (show: Show) => void }): JSX.Element {
  const suggested = earlier?.title ?? '';
  const [title, setTitle] = useState(suggested);
  const [when, setWhen] = useState('');
  const [keepKey, setKeepKey] = useState(!!earlier);
  const [created, setCreated] = useState<Show>();
  const act = useAct();
  useUnsaved(!created && title !== suggested);
  const request = async (): Promise<Show> =>
    call('POST', '/v1/shows', {
      ...(earlier && (await settingsOf(earlier))),
      title,
      ...(when ? { publish_at: new Date(when).toISOString() } : { rehearse: true }),
      ...(keepKey && { reuse_key: earlier?.id }),
    });
  const create = (e: Event): void => {
    e.preventDefault();
    void act.run(async () => {
      const show = created ?? (await request()); // if only the copying has failed, a retry makes no second show
      setCreated(show);
      streamKeys.set(show.id, show.stream_key ?? '');
      if (earlier) await copySitesAndOffer(earlier, show.id);
      made(show);
    });
  };
  return (
    <form class="panel stack" onSubmit={create}>
      <p class="field">
        <label for="title">{t('Title')}</label>
        <input id="title" type="text" required value={title} onInput={(e) => setTitle(e.currentTarget.value)} />
      </p>
      <p class="field">
        <label for="starts">{t('Start time (optional)')}</label>
        <input
          id="starts"
          type="datetime-local"
          aria-describedby="zone"
          min={local(new Date())}
          value={when}
          onInput={(e) => setWhen(e.currentTarget.value)}
        />
        <span id="zone" class="note">
          {when ? zoneAndDistance(new Date(when)) : t('Without one, the show starts when you press Go live now.')}
        </span>
      </p>
      {earlier && (
        <>
          <Choice on={keepKey} disabled={act.busy} set={setKeepKey} title={t('Keep the stream key')}>
            {t('Your encoder needs no change. What it sends before the start is a rehearsal.')}
          </Choice>
          <p class="note">
            {t('The show gets its own link, with the same rule, series and sites as “{title}”.', {
              title: earlier.title,
            })}
          </p>
        </>
      )}
      <div class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Create the show')}
        </button>
      </div>
      <Fault error={act.error} />
    </form>
  );
}
