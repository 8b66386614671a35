// The order of a series' videos, changed by dragging, with buttons, or by typing a position.
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lang';
import { useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import type { Series, Video } from '../types';
import { byTitle } from '../upload/uploads';

/** The list with one entry at another place, or at the nearest end. */
export function moved(ids: string[], id: string, place: number): string[] {
  const others = ids.filter((other) => other !== id);
  others.splice(Math.max(0, place), 0, id);
  return others;
}

interface Props {
  series: Series;
  videos: Video[];
  /** Resolves once `videos` has the new order. */
  save: (ids: string[], seen: object | undefined) => Promise<Series>;
  /** A row, after its position. */
  children: (video: Video, arrows: JSX.Element) => JSX.Element;
}

export function Order({ series, videos, save, children: row }: Props): JSX.Element {
  const stored = videos.map((v) => v.id);
  const order = useAutosave(series, stored, save);
  // Videos can come and go while a new order is being saved.
  const shown = [...new Set([...order.value, ...stored])].filter((id) => stored.includes(id));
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
    const ids = moved(shown, id, place);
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
    input.value = input.defaultValue = String(shown.indexOf(id) + 1);
    if (Number.isInteger(place)) move(id, place);
  };
  const sorted = videos.toSorted((a, b) => byTitle(a.title, b.title)).map((v) => v.id);
  const isSorted = sorted.join() === shown.join();
  const sortByTitle = (): void => {
    order.set(sorted);
    say(t('The videos are sorted by title.'));
  };

  const arrows = (v: Video, place: number): JSX.Element => (
    <>
      <button
        type="button"
        aria-disabled={place === 0}
        aria-label={t('Move “{title}” up', { title: v.title })}
        onClick={() => move(v.id, place - 1)}
      >
        ↑
      </button>
      <button
        type="button"
        aria-disabled={place === shown.length - 1}
        aria-label={t('Move “{title}” down', { title: v.title })}
        onClick={() => move(v.id, place + 1)}
      >
        ↓
      </button>
    </>
  );

  const from = shown.indexOf(dragged);
  return (
    <>
      <NotSaved draft={order} show={(ids) => ids.map((id, i) => `${i + 1}. ${byId.get(id)?.title}`).join('\n')} />
      <ol class="lessons">
        {shown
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
              {row(v, arrows(v, i))}
            </li>
          ))}
      </ol>
      {!isSorted && (
        <p>
          <button type="button" class="plain flush" onClick={sortByTitle}>
            {t('Sort by title')}
          </button>
        </p>
      )}
      <p class="unseen" role="status">
        {said}
      </p>
    </>
  );
}
