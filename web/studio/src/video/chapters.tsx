// Chapters, to which viewers jump.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { clock } from '../../../player/src/clock';
import { seconds } from '../format';
import { t } from '../lang';
import { change } from '../publish';
import { duration } from '../types';
import type { SectionProps } from './section';

interface Line {
  start: string;
  title: string;
}

export function Chapters({ video: v, save, busy }: SectionProps): JSX.Element {
  const stored = JSON.stringify(v.chapters ?? []);
  const [lines, setLines] = useState<Line[]>([]);
  useEffect(() => setLines((JSON.parse(stored) as { start: number; title: string }[]).map((c) => ({ start: clock(c.start), title: c.title }))), [stored]);
  const length = duration(v);
  const wrong = (l: Line): boolean => (seconds(l.start) ?? Infinity) >= length;
  const chapters = lines.filter((l) => l.title.trim()).map((l) => ({ start: seconds(l.start) ?? 0, title: l.title.trim() })).sort((a, b) => a.start - b.start);
  const changed = JSON.stringify(chapters) !== stored;
  const set = (i: number, part: Partial<Line>): void => setLines(lines.map((l, at) => (at === i ? { ...l, ...part } : l)));
  return (
    <form onSubmit={(e) => { e.preventDefault(); void save(() => change(v.id, { chapters })); }}>
      <div class="part-head"><h2>{t('Chapters')}</h2><p class="note">{t('Viewers jump to them')}</p></div>
      <ul class="lines chapters">
        {lines.map((l, i) => (
          <li key={i}>
            <input value={l.start} aria-label={t('Starts at')} aria-invalid={wrong(l)} inputmode="numeric" onInput={(e) => set(i, { start: e.currentTarget.value })} />
            <input value={l.title} aria-label={t('Name')} maxLength={200} onInput={(e) => set(i, { title: e.currentTarget.value })} />
            <button type="button" class="plain" aria-label={t('Remove {name}', { name: l.title || l.start })} onClick={() => setLines(lines.filter((_, at) => at !== i))}>{t('Remove')}</button>
          </li>
        ))}
      </ul>
      <p class="up1 buttons">
        <button type="button" onClick={() => setLines([...lines, { start: lines.length === 0 ? '0:00' : '', title: '' }])}>{t('Add a chapter')}</button>
        {changed && <button type="submit" disabled={busy || lines.some((l) => l.title.trim() && wrong(l))}>{t('Save the chapters')}</button>}
      </p>
    </form>
  );
}
