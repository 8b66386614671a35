// Shows what the origin left out or changed when it read a file or a pasted list.
import type { JSX } from 'preact';
import { sentence } from '../errors';
import { t } from '../lang';

/** One part of the input. A note without a line is about all of it. */
export interface ReadNote {
  line?: number;
  kind: 'left_out' | 'changed' | 'notice';
  text?: string;
  reason: string;
}

const openUpTo = 8; // notes; a longer list is folded

export function ReadNotes({ notes = [] }: { notes?: ReadNote[] | undefined }): JSX.Element | null {
  if (notes.length === 0) return null;
  const leftOut = notes.filter((n) => n.kind === 'left_out');
  const notices = notes.filter((n) => n.kind === 'notice');
  const changed = notes.filter((n) => n.kind !== 'left_out' && n.kind !== 'notice');
  return (
    <div class="read-notes">
      <Group title={t('Please check')} notes={notices} />
      <Group title={t('Left out')} notes={leftOut} />
      <Group title={t('Changed')} notes={changed} />
    </div>
  );
}

function Group({ title, notes }: { title: string; notes: ReadNote[] }): JSX.Element | null {
  if (notes.length === 0) return null;
  return (
    <details open={notes.length <= openUpTo}>
      <summary>{title}</summary>
      <ul>
        {notes.map((n, i) => (
          <li key={i}>
            {n.line ? <b>{t('Line {line}:', { line: String(n.line) })} </b> : null}
            {sentence(n.reason)} {n.text && <code dir="auto">{n.text}</code>}
          </li>
        ))}
      </ul>
    </details>
  );
}
