// Title and description, which everybody can read.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { t } from '../lang';
import { change } from '../publish';
import { useSeries } from '../use';
import type { SectionProps } from './section';

const settle = 1_200; // ms after the last key until a text is saved

const longest = 200; // characters of a title

/** By how many characters a title is too long. An emoji or a letter with accents counts as one, as the origin does it. */
const tooLong = (title: string): number => (title.length > longest ? [...new Intl.Segmenter().segment(title.trim())].length - longest : 0);

/**
 * A text that is saved by itself: some time after the last key, and when its field is left. It shows what was typed until
 * that is stored, and then what the origin made of it. `save` returns whether it was stored.
 */
function useDraft(now: string, save: (text: string) => Promise<boolean>): { value: string; onFocus: () => void; onInput: (e: { currentTarget: { value: string } }) => void; onBlur: () => void } {
  const [draft, setDraft] = useState<string>();
  const typing = useRef(false);
  const latest = useRef({ draft, now, save });
  latest.current = { draft, now, save };
  const settled = (text: string): void => {
    if (!typing.current) setDraft((d) => (d === text ? undefined : d));
  };
  const keep = async (): Promise<void> => {
    const { draft: text, now: before, save: store } = latest.current;
    if (text !== undefined && (text === before || (await store(text)))) settled(text);
  };
  useEffect(() => {
    if (draft === undefined) return undefined;
    const timer = setTimeout(() => void keep(), settle);
    return () => clearTimeout(timer);
  }, [draft]);
  return {
    value: draft ?? now,
    onFocus: () => { typing.current = true; },
    onInput: (e) => setDraft(e.currentTarget.value),
    onBlur: () => { typing.current = false; void keep(); },
  };
}

export function About({ video: v, save }: SectionProps): JSX.Element {
  const title = useDraft(v.title, async (text) => !text.trim() || (tooLong(text) === 0 && save(() => change(v.id, { title: text.trim() }))));
  const description = useDraft(v.description ?? '', (text) => save(() => change(v.id, { description: text })));
  return (
    <section class="stack">
      <div class="field"><label for="title">{t('Title')}</label><input id="title" aria-invalid={tooLong(title.value) > 0} {...title} />{tooLong(title.value) > 0 && <p class="stop" role="status">{t('The title is {n} characters too long to be saved.', { n: tooLong(title.value) })}</p>}</div>
      <div class="field"><label for="about">{t('Description')}</label><textarea id="about" rows={4} {...description} /></div>
      <p class="note">{t('Everybody can read title and description and see the poster, with a pass or without.')}</p>
      <InSeries video={v} save={save} />
    </section>
  );
}

function InSeries({ video: v, save }: Pick<SectionProps, 'video' | 'save'>): JSX.Element | null {
  const all = useSeries();
  if (all.length === 0) return null;
  return (
    <div class="field">
      <label for="series">{t('Series')}</label>
      <select id="series" value={v.series ?? ''} onChange={(e) => { const series = e.currentTarget.value; void save(() => change(v.id, { series })); }}>
        <option value="">{t('None')}</option>
        {all.map((s) => <option key={s.id} value={s.id}>{s.title}</option>)}
      </select>
    </div>
  );
}
