// Chapters, to which viewers jump. They are saved as they are typed.
import '../css/chapters.css';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { useAutosave } from '../saving/autosave';
import { NotSaved } from '../saving/failures';
import { t } from '../lang';
import { AtPlayhead } from '../preview/playhead';
import { change } from './actions';
import { duration } from '../types';
import { ChapterImport } from './chapterimport';
import { type Line, maxChapters, type Problem, problemsOf, toChapters, toLines, typedTime } from './chapterlines';
import type { SectionProps } from './section';

export function Chapters({ video: v, store }: SectionProps): JSX.Element {
  const stored = v.chapters ?? [];
  const length = duration(v);
  const valid = (all: Line[]): boolean => !problemsOf(all, length, stored).some((p) => p?.blocks);
  const draft = useAutosave(v, toLines(stored), (all, seen) => store(() => change(v.id, { chapters: toChapters(all) }, seen)), valid);
  const lines = draft.value;
  const problems = problemsOf(lines, length, stored);
  const [pasted, setPasted] = useState<string>(); // what the import begins with; undefined while it is closed
  const section = useRef<HTMLElement>(null);
  const focusNext = useRef('');
  useLayoutEffect(() => {
    if (focusNext.current) section.current?.querySelector<HTMLElement>(focusNext.current)?.focus();
    focusNext.current = '';
  });

  const add = (start: string): void => {
    const at = typedTime(start) ?? Infinity;
    const later = lines.findIndex((l) => (typedTime(l.start) ?? 0) >= at);
    const i = later < 0 ? lines.length : later;
    const there = typedTime(lines[i]?.start ?? '') === at;
    focusNext.current = `.chapters > li:nth-child(${i + 1}) [name=${start ? 'title' : 'start'}]`;
    draft.set(there ? lines : [...lines.slice(0, i), { start, title: '' }, ...lines.slice(i)]);
  };
  const replace = (all: Line[], focus: string): void => {
    focusNext.current = focus;
    draft.set(all);
    draft.onBlur();
  };
  const full = lines.length >= maxChapters;
  return (
    <section ref={section} aria-labelledby="chapters-title">
      <div class="part-head">
        <h2 id="chapters-title">{t('Chapters')}</h2>
        <p class="note" role="status">{valid(lines) ? t('Viewers jump to them') : t('Not saved yet')}</p>
      </div>
      <ul class="lines chapters" onFocusIn={draft.onFocus} onFocusOut={(e) => { if (!e.currentTarget.contains(e.relatedTarget as Node | null)) draft.onBlur(); }}>
        {lines.map((l, i) => (
          <Row key={i} n={i + 1} line={l} problem={problems[i]} pasted={setPasted}
            set={(part) => draft.set(lines.map((old, at) => (at === i ? { ...old, ...part } : old)))}
            remove={() => replace(lines.filter((_, at) => at !== i), '[name=add]')} />
        ))}
      </ul>
      <NotSaved draft={draft} show={(all) => all.map((l) => `${l.start} ${l.title}`).join('\n')} />
      <p class="up1 buttons">
        <button type="button" name="add" disabled={full} onClick={() => add(lines.length === 0 ? '0:00' : '')}>{t('Add a chapter')}</button>
        {!full && (
          <AtPlayhead video={v} invitation={t('Pick times from the video')} take={(at) => add(clock(at))}
            label={(time) => t('Add at the current time ({time})', { time })} />
        )}
        {pasted === undefined && <button type="button" name="import" onClick={() => setPasted('')}>{t('Paste or import a list')}</button>}
      </p>
      {full && <p class="note up1">{t('A video can have {max} chapters.', { max: maxChapters })}</p>}
      {pasted !== undefined && (
        <ChapterImport key={pasted} video={v} pasted={pasted} replaces={toChapters(lines).length}
          close={(chapters) => {
            focusNext.current = '[name=import]';
            if (chapters) replace(toLines(chapters), focusNext.current);
            setPasted(undefined);
          }} />
      )}
    </section>
  );
}

interface RowProps {
  n: number;
  line: Line;
  problem: Problem | undefined;
  set: (part: Partial<Line>) => void;
  remove: () => void;
  /** Takes a paste of several lines, which is a list and not a title. */
  pasted: (text: string) => void;
}

function Row({ n, line, problem, set, remove, pasted }: RowProps): JSX.Element {
  const field = (name: keyof Line) => ({
    name,
    value: line[name],
    autocomplete: 'off',
    'aria-invalid': problem?.field === name && problem.blocks,
    'aria-describedby': problem?.field === name ? `chapter-problem-${n}` : undefined,
    onInput: (e: { currentTarget: { value: string } }) => set({ [name]: e.currentTarget.value }),
    onPaste: (e: ClipboardEvent) => {
      const text = e.clipboardData?.getData('text/plain') ?? '';
      if (!text.trim().includes('\n')) return;
      e.preventDefault();
      pasted(text);
    },
  });
  return (
    <li>
      <input aria-label={t('Start of chapter {number}', { number: n })} {...field('start')} />
      <input aria-label={t('Title of chapter {number}', { number: n })} dir="auto" maxLength={200} {...field('title')} />
      <button type="button" class="plain" aria-label={t('Remove {name}', { name: line.title || line.start })} onClick={remove}>{t('Remove')}</button>
      {problem && <p id={`chapter-problem-${n}`} class={problem.blocks ? 'note stop' : 'note'} role="status">{problem.text}</p>}
    </li>
  );
}
