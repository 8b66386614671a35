// One lesson in the list of a course.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { ConfirmLoss, type LossQuestion } from '../customers/loss';
import { t } from '../lang';
import { to } from '../route';
import { duration, type Video } from '../types';
import { Continue } from '../upload/continue';
import { useUploads } from '../upload/uploads';
import { change, remove, unpublish } from '../video/actions';
import { Poster } from '../video/poster';
import { prepared, type Status, statusOf, useProgress } from '../video/status';
import { type Editor, isFree } from './editor';

function stateText(v: Video, status: Status): string {
  if (!prepared(v)) return [status.title, status.note].filter(Boolean).join(' · ');
  const isDraft = status.wants === 'gate' || status.wants === 'publish';
  return `${clock(duration(v))} · ${isDraft ? t('Ready to publish') : status.title}`;
}

interface Props {
  lesson: Video;
  /** The buttons that move it. */
  arrows: JSX.Element;
  editor: Editor;
}

export function Lesson({ lesson: v, arrows, editor }: Props): JSX.Element {
  const { series, edits, edit, changes, reload } = editor;
  const sending = useUploads().find((u) => u.video === v.id);
  const status = statusOf(v, useProgress(v, sending), sending);
  const [asked, ask] = useState<LossQuestion>();
  const [ticked, setTicked] = useState<boolean>(); // while it is being saved

  const run = (what: () => Promise<unknown>): Promise<boolean> => changes.act(() => what().finally(reload));

  const setFree = (free: boolean): void => {
    const others = edits.free?.filter((id) => id !== v.id) ?? [];
    if (!series.gate || (!free && !v.free)) {
      edit({ free: free ? [...others, v.id] : others });
      return;
    }

    const does = (): void => {
      if (edits.free) edit({ free: others });
      setTicked(free);
      void run(() => change(v.id, { free }, v)).then(() => setTicked(undefined));
    };
    if (!v.playable) does();
    else if (!free)
      ask({ question: t('Viewers who have not paid lose this lesson at once.'), yes: t('Lock it'), does });
    else {
      const opening = { action: 'set_gate' as const, videos: [v.id], gate: { public: true } };
      ask({ question: t('Let everybody watch this lesson?'), change: opening, yes: t('Make it free'), does });
    }
  };

  const askToRemove = (): void => {
    const hasFile = status.wants !== 'file';
    const takeOut = async (): Promise<void> => {
      await unpublish(v.id);
      await change(v.id, { series: '' }, v);
    };
    ask({
      question: hasFile
        ? t('Remove this lesson? It stays under Videos as a draft.')
        : t('Delete this lesson? It has no complete file.'),
      change: { action: hasFile ? 'unpublish' : 'delete', videos: [v.id] },
      yes: hasFile ? t('Remove') : t('Delete'),
      does: () => void run(hasFile ? takeOut : () => remove(v.id)),
    });
  };

  return (
    <>
      <span class="poster">{prepared(v) && <Poster video={v} />}</span>
      <div class="lesson-text">
        <a href={to('video', v.id)} dir="auto" draggable={false}>
          {v.title}
        </a>
        <p class={status.sign === 'cut' ? 'note stop' : 'note'}>{stateText(v, status)}</p>
        {status.done !== undefined && (
          <span class="bar near" aria-hidden="true">
            <i style={{ width: `${status.done}%` }} />
          </span>
        )}
        {status.wants === 'file' && <Continue video={v} />}
      </div>
      <div class="lesson-tools">
        <label class="choice">
          <input
            type="checkbox"
            aria-label={t('“{title}” is free', { title: v.title })}
            checked={ticked ?? isFree(v, editor)}
            onChange={(e) => setFree(e.currentTarget.checked)}
          />
          {t('Free')}
        </label>
        {arrows}
        <button type="button" aria-label={t('Remove “{title}”', { title: v.title })} onClick={askToRemove}>
          ×
        </button>
      </div>
      {asked && <ConfirmLoss key={asked.question} {...asked} close={() => ask(undefined)} />}
    </>
  );
}
