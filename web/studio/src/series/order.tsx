// The order of a series' videos, changed by dragging, with buttons, or by typing a position.
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { call } from '../api';
import { useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import { Fault, Skeleton } from '../ui/bits';
import { t } from '../lang';
import { to } from '../route';
import type { Series, Video } from '../types';
import { byTitle } from '../upload/uploads';
import { useAct } from '../use';

/** The list with one entry at another place, or at the nearest end. */
export function moved(ids: string[], id: string, place: number): string[] {
  const others = ids.filter((other) => other !== id);
  others.splice(Math.max(0, place), 0, id);
  return others;
}

/** The videos of a series in order, as they are now. */
async function episodesOf(series: string): Promise<Video[]> {
  const { videos: order = [] } = await call<Series>('GET', `/v1/series/${series}`);
  const all = new Map<string, Video>();
  for (let next: string | undefined = ''; next !== undefined; ) {
    const page: { videos: Video[]; next_page_token?: string } = await call(
      'GET',
      `/v1/videos?series=${series}&page_size=200${next && `&page_token=${next}`}`,
    );
    for (const v of page.videos) all.set(v.id, v);
    next = page.next_page_token;
  }
  return order.flatMap((id) => all.get(id) ?? []);
}

/** What viewers of the series see of a video. */
function stateOf(v: Video): string {
  if (v.state === 'published' || v.playable)
    return v.listed ? t('Published, on the home page') : t('Published, unlisted');
  return v.announce ? t('Announced') : t('Hidden until it is published');
}

type Save = (ids: string[]) => Promise<void>;

export function EpisodeOrder({ series, save }: { series: string; save: Save }): JSX.Element {
  const [videos, setVideos] = useState<Video[]>();
  const { run, error } = useAct();
  useEffect(() => void run(async () => setVideos(await episodesOf(series))), [series, run]);
  return (
    <section aria-labelledby="order">
      <h2 id="order">{t('Order')}</h2>
      <p class="note">
        {videos?.length === 0
          ? t('No videos yet')
          : t('Drag a video, use its arrows, or type its position. New videos go to the end.')}
      </p>
      <Fault error={error} />
      {videos ? videos.length > 0 && <List videos={videos} save={save} /> : !error && <Skeleton />}
    </section>
  );
}

function List({ videos, save }: { videos: Video[]; save: Save }): JSX.Element {
  const [stored, setStored] = useState(videos.map((v) => v.id));
  const order = useAutosave(stored, (ids) => save(ids).then(() => setStored(ids)));
  const [said, say] = useState('');
  const [dragged, setDragged] = useState('');
  const [over, setOver] = useState(-1);
  const focused = useRef<Element | null>(null);
  useLayoutEffect(() => {
    // an element that is moved loses the focus
    if (focused.current instanceof HTMLElement) focused.current.focus();
    focused.current = null;
  });
  const byId = new Map(videos.map((v) => [v.id, v]));
  const move = (id: string, place: number): void => {
    const ids = moved(order.value, id, place);
    focused.current = document.activeElement;
    order.set(ids);
    say(
      t('“{title}” is now number {number} of {count}.', {
        title: byId.get(id)?.title ?? '',
        number: ids.indexOf(id) + 1,
        count: ids.length,
      }),
    );
  };
  const typed = (id: string, input: HTMLInputElement): void => {
    const place = input.valueAsNumber - 1;
    input.value = input.defaultValue = String(order.value.indexOf(id) + 1);
    if (Number.isInteger(place)) move(id, place);
  };
  const sortByTitle = (): void => {
    order.set(videos.toSorted((a, b) => byTitle(a.title, b.title)).map((v) => v.id));
    say(t('The videos are sorted by title.'));
  };
  const from = order.value.indexOf(dragged);
  return (
    <>
      <NotSaved draft={order} />
      {videos.length > 1 && (
        <p class="buttons up1 lower">
          <button type="button" onClick={sortByTitle}>
            {t('Sort by title')}
          </button>
        </p>
      )}
      <ol class="sheet episodes">
        {order.value
          .flatMap((id) => byId.get(id) ?? [])
          .map((v, i, all) => (
            <li
              key={v.id}
              draggable
              class={v.id === dragged ? 'dragged' : i !== over ? '' : i < from ? 'before' : 'after'}
              onDragStart={(e) => {
                e.dataTransfer?.setData('text/plain', v.title);
                setDragged(v.id);
              }}
              onDragOver={(e) => {
                if (dragged) {
                  e.preventDefault();
                  setOver(i);
                }
              }}
              onDrop={(e) => {
                if (dragged) {
                  e.preventDefault();
                  move(dragged, i);
                }
              }}
              onDragEnd={() => {
                setDragged('');
                setOver(-1);
              }}
            >
              <input
                type="number"
                min={1}
                max={all.length}
                value={i + 1}
                aria-label={t('Position of “{title}”', { title: v.title })}
                onChange={(e) => typed(v.id, e.currentTarget)}
              />
              <div>
                <a href={to('video', v.id)} draggable={false}>
                  {v.title}
                </a>
                <p class="note">{stateOf(v)}</p>
              </div>
              <button
                type="button"
                aria-disabled={i === 0}
                aria-label={t('Move “{title}” up', { title: v.title })}
                onClick={() => move(v.id, i - 1)}
              >
                ↑
              </button>
              <button
                type="button"
                aria-disabled={i === all.length - 1}
                aria-label={t('Move “{title}” down', { title: v.title })}
                onClick={() => move(v.id, i + 1)}
              >
                ↓
              </button>
            </li>
          ))}
      </ol>
      <p class="unseen" role="status">
        {said}
      </p>
    </>
  );
}
