// The page that creates a show.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { ChooseWho } from '../gate/choose';
import { t } from '../lang';
import { go, to } from '../route';
import { useUnsaved } from '../saving/unsaved';
import type { Gate } from '../types';
import { Fault } from '../ui/bits';
import { useAct } from '../use';
import { local, zoneAndDistance } from '../video/publishing';
import { type Show, streamKeys } from './show';
import { setGate } from '../video/actions';

export function NewShow(): JSX.Element {
  const [show, setShow] = useState<Show>();
  const act = useAct();
  const admit = (id: string, gate: Gate): void =>
    void act.run(() => setGate(id, gate).then(() => go(to('video', id), true)));
  return (
    <div class="first">
      <div class="head">
        <div>
          <p class="trail">
            <a href={to('videos')}>{t('Videos')}</a>
          </p>
          <h1>{show?.title ?? t('New live show')}</h1>
          <p>{t('You send it from OBS or another encoder. Afterwards, the same link plays its recording.')}</p>
        </div>
      </div>
      {show ? (
        <section>
          <h2>{t('Who may watch?')}</h2>
          <ChooseWho busy={act.busy} outcome="save" chosen={(gate) => admit(show.id, gate)} />
          <Fault error={act.error} />
        </section>
      ) : (
        <Details made={setShow} />
      )}
    </div>
  );
}

function Details({ made }: { made: (show: Show) => void }): JSX.Element {
  const [title, setTitle] = useState('');
  const [when, setWhen] = useState('');
  const act = useAct();
  useUnsaved(title !== '');
  const create = (e: Event): void => {
    e.preventDefault();
    void act.run(async () => {
      const show = await call<Show>('POST', '/v1/shows', {
        title,
        ...(when && { publish_at: new Date(when).toISOString() }),
      });
      streamKeys.set(show.id, show.stream_key ?? '');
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
          {when ? zoneAndDistance(new Date(when)) : t('Without one, the show starts as soon as your encoder sends.')}
        </span>
      </p>
      <div class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Create the show')}
        </button>
      </div>
      <Fault error={act.error} />
    </form>
  );
}
