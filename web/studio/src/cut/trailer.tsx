// The trailer of a video or a series: any public video, or one that is made from a video's beginning.
import '../css/trim.css';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { absent, call } from '../api';
import { t } from '../lang';
import { to } from '../route';
import { duration, type Series, type Video, videoPath } from '../types';
import { ConfirmButton, Fault } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { change } from '../video/actions';
import { timeProblem, typedTime } from '../video/chapterlines';
import type { SectionProps } from '../video/section';
import { prepared, Says, type Status, statusOf, useProgress } from '../video/status';
import { canBeCut } from './frames';

export function VideoTrailer({ video: v, save }: SectionProps): JSX.Element {
  const set = async (trailer: string): Promise<void> => {
    const changed = await change(v.id, { trailer }, v);
    await save(async () => changed);
  };
  const hint = t('People without a pass can watch it before they decide');
  return <Trailer trailer={v.trailer} film={v} hint={hint} make={t('Make a trailer from the beginning')} set={set} />;
}

export function SeriesTrailer({
  series,
  set,
}: {
  series: Series;
  set: (trailer: string) => Promise<unknown>;
}): JSX.Element {
  const first = series.videos?.[0];
  const film = useLoad<Video>(first ? videoPath(first) : null);
  useEffect(film.reload, [series.trailer]); // making one changes the episode too
  const hint = t('For all episodes that have no trailer of their own');
  return (
    <Trailer
      trailer={series.trailer}
      film={film.data}
      hint={hint}
      make={t('Make a trailer from the first episode')}
      set={set}
    />
  );
}

interface Props {
  trailer: string | undefined;
  /** The video from whose beginning a trailer can be made. */
  film: Video | undefined;
  hint: string;
  make: string;
  /** Sets the trailer, or none for an empty id. */
  set: (trailer: string) => Promise<unknown>;
}

function Trailer({ trailer, film, hint, make, set }: Props): JSX.Element {
  const act = useAct();
  const makeOpening = (of: Video, seconds: number): void =>
    void act.run(async () => {
      const made = await call<Video>('POST', `/v1/videos/${of.id}:makeTrailer`, { to_seconds: seconds }, { seen: of });
      await set(made.id);
    });
  return (
    <section aria-labelledby="trailer-title" class="trailer">
      <div class="part-head">
        <h2 id="trailer-title">{t('Trailer')}</h2>
        <p class="note">{hint}</p>
      </div>
      <div class="stack">
        {trailer && <Current id={trailer} remove={() => void act.run(() => set(''))} />}
        {film && canBeCut(film) && !act.busy && (
          <Opening film={film} label={make} make={(seconds) => makeOpening(film, seconds)} />
        )}
        <PublicVideos except={trailer} choose={(id) => void act.run(() => set(id))} />
      </div>
      <Fault error={act.error} />
    </section>
  );
}

/** Whether strangers get a trailer, and if not, why. */
function trailerStatus(v: Video, ordinary: Status): Status {
  if (!prepared(v)) return ordinary;
  if (v.gate?.public !== true) return { sign: 'cut', title: t('Not offered'), note: t('It is not public any more.') };
  if (v.state === 'published') return { sign: 'in', title: t('Everybody can watch it'), note: '' };
  const note = v.trailer_of ? t('It is published together with its video.') : t('It is not published.');
  return { sign: 'idle', title: t('Not offered yet'), note };
}

function Current({ id, remove }: { id: string; remove: () => void }): JSX.Element | null {
  const { data: v, error } = useLoad<Video>(videoPath(id), 3_000);
  const progress = useProgress(v);
  if (!v && !absent(error)) return null;
  return (
    <div class="current">
      {v && !absent(error) ? (
        <div>
          <a href={to('video', id)}>{v.title}</a>
          <Says status={trailerStatus(v, statusOf(v, progress))} />
        </div>
      ) : (
        <p class="stop">{t('The trailer has been deleted.')}</p>
      )}
      <button type="button" onClick={remove}>
        {t('Remove the trailer')}
      </button>
    </div>
  );
}

const usualLength = 180; // seconds

function Opening({ film, label, make }: { film: Video; label: string; make: (seconds: number) => void }): JSX.Element {
  const length = duration(film);
  const [text, setText] = useState('');
  useEffect(() => setText(clock(Math.max(1, Math.min(usualLength, length / 10)))), [length]);
  const problem = text ? timeProblem(text, length) : undefined;
  const seconds = problem ? undefined : typedTime(text);
  return (
    <div class="field">
      <label for="trailer-length">{t('Length of the trailer')}</label>
      <div class="buttons">
        <input
          id="trailer-length"
          value={text}
          autocomplete="off"
          aria-invalid={!!problem}
          onInput={(e) => setText(e.currentTarget.value)}
        />
        {seconds !== undefined && (
          <ConfirmButton
            label={label}
            question={t('Everybody will be able to watch “{title}” up to {time} of {whole}, without a pass.', {
              title: film.title,
              time: clock(seconds),
              whole: clock(length),
            })}
            yes={t('Make the trailer')}
            does={() => make(seconds)}
          />
        )}
      </div>
      <p class="note stop" role="status">
        {problem}
      </p>
    </div>
  );
}

/** A choice among the newest public videos, with a search for older ones. */
function PublicVideos({ except, choose }: { except: string | undefined; choose: (id: string) => void }): JSX.Element {
  const [q, setQ] = useState('');
  const [chosen, setChosen] = useState('');
  const query = `state=published&page_size=200&fields=id,title,gate${q && `&q=${encodeURIComponent(q)}`}`;
  const page = useLoad<{ videos: Video[]; next_page_token?: string }>(`/v1/videos?${query}`).data;
  const [hasMore, setHasMore] = useState(false);
  useEffect(() => setHasMore((had) => had || !!page?.next_page_token), [page]);
  const videos = (page?.videos ?? []).filter((v) => v.gate?.public === true && v.id !== except);
  const isChosen = videos.some((v) => v.id === chosen);
  if (videos.length === 0 && !hasMore)
    return <p class="note">{t('Any video that you publish for everybody can be the trailer too.')}</p>;
  return (
    <div class="field">
      <label for="trailer-video">{t('Or use a public video')}</label>
      {hasMore && (
        <input
          type="search"
          aria-label={t('Search your videos')}
          placeholder={t('Search your videos')}
          onChange={(e) => setQ(e.currentTarget.value.trim())}
        />
      )}
      <div class="buttons">
        <select id="trailer-video" value={isChosen ? chosen : ''} onChange={(e) => setChosen(e.currentTarget.value)}>
          <option value="">{t('Choose a video')}</option>
          {videos.map((v) => (
            <option key={v.id} value={v.id}>
              {v.title}
            </option>
          ))}
        </select>
        <button type="button" disabled={!isChosen} onClick={() => choose(chosen)}>
          {t('Use as the trailer')}
        </button>
      </div>
    </div>
  );
}
