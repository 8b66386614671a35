// The captions in the editor, a page at a time, with find and replace.
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { t } from '../lang';
import { CueRow } from './cuerow';
import { countMatches, patternOf } from './cuetext';
import type { Draft } from './draft';
import type { Cue } from './webvtt';

const pageSize = 50; // a track can have thousands of captions, and each has three fields

interface Props {
  draft: Draft;
  language: string;
  /** A caption whose wrong time gets the focus. Each new object shows it again. */
  reveal: { number: number } | undefined;
}

export function CueList({ draft, language, reveal }: Props): JSX.Element {
  const [find, setFind] = useState('');
  const [wantedPage, setPage] = useState(0);
  const list = useRef<HTMLOListElement>(null);

  // Only a new search changes what is listed, so a caption does not vanish while it is corrected.
  const found = useMemo(() => {
    const pattern = patternOf(find);
    return find ? new Set(draft.cues.filter((c) => countMatches(c.payload, pattern)).map((c) => c.number)) : undefined;
  }, [find]);
  const listed = found ? draft.cues.filter((cue) => found.has(cue.number)) : draft.cues;
  const pages = Math.ceil(listed.length / pageSize);
  const page = Math.max(0, Math.min(wantedPage, pages - 1));

  useEffect(() => list.current?.scrollTo(0, 0), [page, find]);
  useEffect(() => {
    if (!reveal) return undefined;
    setFind('');
    setPage(Math.floor(draft.cues.findIndex((cue) => cue.number === reveal.number) / pageSize));
    const frame = requestAnimationFrame(() => list.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus());
    return () => cancelAnimationFrame(frame);
  }, [reveal]);

  const search = (words: string): void => {
    setFind(words);
    setPage(0);
  };

  // The focus would otherwise be lost with the row.
  const remove = (cue: Cue): void => {
    const row = list.current?.children[listed.indexOf(cue) % pageSize];
    (row?.nextElementSibling ?? row?.previousElementSibling)?.querySelector('button')?.focus();
    draft.remove(cue);
  };

  return (
    <>
      <FindAndReplace draft={draft} find={find} search={search} />
      <ol ref={list} class="cues" hidden={pages === 0}>
        {listed.slice(page * pageSize, (page + 1) * pageSize).map((cue) => (
          <CueRow key={cue.number} cue={cue} language={language} update={draft.update} remove={remove} />
        ))}
      </ol>
      {pages > 1 && <Pages listed={listed} page={page} turn={setPage} />}
    </>
  );
}

function FindAndReplace(props: { draft: Draft; find: string; search: (words: string) => void }): JSX.Element {
  const { draft, find, search } = props;
  const [replacement, setReplacement] = useState('');
  const [replaced, setReplaced] = useState<{ n: number; find: string; before: Cue[] }>();
  const matches = useMemo(() => {
    const pattern = patternOf(find);
    return find ? draft.cues.reduce((sum, cue) => sum + countMatches(cue.payload, pattern), 0) : 0;
  }, [find, draft.cues]);

  const submit = (event: Event): void => {
    event.preventDefault();
    setReplaced({ n: matches, find, before: draft.cues });
    draft.replaceAll(patternOf(find), replacement);
  };

  const status = (): string => {
    const isLastChange = replaced?.find === find && replaced.before === draft.before;
    if (isLastChange) return t('{n} matches replaced', { n: replaced.n });
    if (find) return t('{n} matches, case-sensitive', { n: matches });
    return t('{n} captions', { n: draft.cues.length });
  };

  return (
    <form onSubmit={submit}>
      <div class="caption-row">
        <label class="field">
          {t('Find')}
          <input value={find} autocomplete="off" autocapitalize="none" onInput={(e) => search(e.currentTarget.value)} />
        </label>
        <label class="field">
          {t('Replace with')}
          <input
            value={replacement}
            autocomplete="off"
            autocapitalize="none"
            onInput={(e) => setReplacement(e.currentTarget.value)}
          />
        </label>
        <button type="submit" disabled={matches === 0}>
          {t('Replace all')}
        </button>
      </div>
      <p class="cue-status">
        <span class="note" role="status">
          {status()}
        </span>
        {draft.before && (
          <button type="button" class="plain" onClick={draft.undo}>
            {t('Undo')}
          </button>
        )}
      </p>
    </form>
  );
}

function Pages({ listed, page, turn }: { listed: Cue[]; page: number; turn: (page: number) => void }): JSX.Element {
  const firsts = listed.filter((_, index) => index % pageSize === 0);

  return (
    <div class="cue-pages">
      <button type="button" disabled={page === 0} onClick={() => turn(page - 1)}>
        {t('Earlier')}
      </button>
      <select aria-label={t('Go to time')} value={page} onChange={(e) => turn(Number(e.currentTarget.value))}>
        {firsts.map((cue, index) => (
          <option key={index} value={index}>
            {cue.start.replace(/[.,]\d*$/, '')}
          </option>
        ))}
      </select>
      <button type="button" disabled={page === firsts.length - 1} onClick={() => turn(page + 1)}>
        {t('Later')}
      </button>
    </div>
  );
}
