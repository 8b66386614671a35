// Takes a list of wallets, pasted or from a file, and shows what was read before anything is saved.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { Fault } from '../ui/bits';
import { Choose } from '../ui/files';
import { t } from '../lang';
import { ReadNotes } from '../ui/readnotes';
import { useUnsaved } from '../saving/unsaved';
import { type Column, useWalletList, type WalletList } from './wallets';
import '../css/gate.css';

/** The most wallets that a rule can list. */
export const mostListed = 1_024;
const mostShown = 200; // wallets in the report

interface Props {
  now?: string[];
  most?: number;
  /** Gets the wallets, or none while the list cannot be used. */
  actions: (wallets: string[], named: WalletList['wallets']) => ComponentChildren;
  /** Makes claim links from a list that has email addresses. */
  makeLinks?: (list: string | File) => void;
}

/** A field for wallets that begins with `now`. */
export function People({ now = [], most = mostListed, actions, makeLinks }: Props): JSX.Element {
  const before = now.join('\n');
  const [source, setSource] = useState<string | File>(before);
  const [column, setColumn] = useState('');
  const { list, error, current } = useWalletList(source, column);
  useUnsaved(source !== before);
  const change = (next: string | File): void => {
    setSource(next);
    setColumn(''); // another list may have other columns
  };
  const tooMany = !!list && list.wallets.length > most;
  const hasOnlyEmails = !!list?.emails && list.wallets.length === 0;
  const usable = list && current && !tooMany ? list.wallets : [];
  return (
    <div class="field wallet-list">
      {typeof source === 'string' ? (
        <>
          <label for="people">{t('Their wallets')}</label>
          <textarea id="people" rows={4} spellcheck={false} class="mono" value={source} aria-describedby="people-note" placeholder="0x…" onInput={(e) => change(e.currentTarget.value)} />
          <div class="source">
            <p id="people-note" class="note">{t('Paste one address on each line, or rows from a spreadsheet. People find their address in their wallet, under “Receive”.')}</p>
            <Choose accept=".csv,.tsv,.txt,text/csv,text/plain" chosen={([file]) => file && change(file)}>{t('Import a CSV file')}</Choose>
          </div>
        </>
      ) : (
        <div class="source">
          <p><b dir="auto">{source.name}</b></p>
          <button type="button" onClick={() => change(before)}>{t('Remove the file')}</button>
        </div>
      )}
      {list && (list.needs_column || column) && <Columns columns={list.columns} chosen={column} choose={setColumn} />}
      <div role="status" aria-busy={!current}>
        {list && !list.needs_column && !hasOnlyEmails && <Summary list={list} />}
        {!!list?.emails && <Emails n={list.emails} makeLinks={makeLinks && hasOnlyEmails ? () => makeLinks(source) : undefined} />}
      </div>
      {tooMany && <p class="stop" role="alert">{t('A rule can list up to {most} wallets. For more, create a pass and give it to them.', { most })}</p>}
      {list && !hasOnlyEmails && <><ReadNotes notes={list.notes} /><Taken list={list} /></>}
      <Fault error={error} />
      <div class="buttons">{actions(usable.map((w) => w.address), usable)}</div>
    </div>
  );
}

/** Says what to do with the people of a list who have an email address instead of a wallet. */
function Emails({ n, makeLinks }: { n: number; makeLinks: (() => void) | undefined }): JSX.Element {
  return (
    <>
      <p>{t('{n} people have an email address instead of a wallet. A pass can reach them with claim links.', { n })}</p>
      {makeLinks && <p class="buttons up1"><button type="button" class="main" onClick={makeLinks}>{t('Make claim links from this list')}</button></p>}
    </>
  );
}

function Columns({ columns, chosen, choose }: { columns: Column[]; chosen: string; choose: (column: string) => void }): JSX.Element {
  const option = (value: string, name: string, note = ''): JSX.Element => (
    <label class="choice" key={value}>
      <input type="radio" name="column" checked={chosen === value} onChange={() => choose(value)} />
      <span><b dir="auto">{name}</b> <span class="soft">{note}</span></span>
    </label>
  );
  return (
    <fieldset>
      <legend>{t('Which column has their wallets?')}</legend>
      {columns.map((c) => option(String(c.number), c.name ?? t('Column {number}', { number: c.number }), t('{n} addresses, such as {first}', { n: c.addresses, first: short(c.first) })))}
      {option('all', t('All of these columns'))}
    </fieldset>
  );
}

function Summary({ list: { wallets, duplicates, left_out, columns } }: { list: WalletList }): JSX.Element {
  if (wallets.length === 0) return <p class="stop">{t('No wallet was found. An address begins with 0x and has 42 characters.')}</p>;
  const from = columns.length === 1 && columns[0]?.name;
  return (
    <p>
      <b>{t('{n} wallets', { n: wallets.length })}.</b>
      {left_out > 0 && <span class="stop"> {t('{n} entries cannot be used.', { n: left_out })}</span>}
      {duplicates > 0 && ` ${t('{n} duplicates are skipped.', { n: duplicates })}`}
      {from && <span class="soft"> {t('Read from the column “{name}”.', { name: from })}</span>}
    </p>
  );
}

function Taken({ list: { wallets } }: { list: WalletList }): JSX.Element | null {
  if (wallets.length === 0) return null;
  return (
    <details class="read-notes">
      <summary>{t('Wallets found')}</summary>
      <ul>
        {wallets.slice(0, mostShown).map((w) => <li key={w.address}><b>{t('Line {line}:', { line: String(w.line) })}</b> <code>{w.address}</code> {w.name}</li>)}
        {wallets.length > mostShown && <li>{t('and {n} more', { n: wallets.length - mostShown })}</li>}
      </ul>
    </details>
  );
}
