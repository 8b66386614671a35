// Claim links for a whole list: shows what was read, then saves the links as a CSV file.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { listBody } from '../gate/wallets';
import { t } from '../lang';
import { useUnsaved } from '../saving/unsaved';
import { Fault } from '../ui/bits';
import { Choose, save } from '../ui/files';
import { type ReadNote, ReadNotes } from '../ui/readnotes';
import { useAct } from '../use';
import type { Schemas } from './pass';
import { LinksWarning } from './payments';

type Answer = Omit<Schemas['ImportClaimLinksResponse'], 'notes'> & { notes: ReadNote[] };

export function LinksForList({ path, made }: { path: string; made: () => void }): JSX.Element {
  const [text, setText] = useState('');
  const [read, setRead] = useState<Answer & { source: string | File; chosen: string }>();
  const act = useAct();
  useUnsaved(text !== '');
  const send = (source: string | File, chosen = '', dryRun = true): void =>
    void act.run(async () => {
      if (source !== read?.source) setRead(undefined);
      const answer = await call<Answer>('POST', `${path}:import?column=${chosen}&dry_run=${dryRun}`, listBody(source));
      setRead({ ...answer, source, chosen });
      if (!answer.csv) return;
      save('claim-links.csv', new Blob([answer.csv], { type: 'text/csv' }));
      setText('');
      made();
    });
  const first =
    read?.orders
      .slice(0, 3)
      .map((o) => o.order_id)
      .join(', ') ?? '';
  return (
    <details class="up2">
      <summary>{t('Links for a whole list')}</summary>
      <div class="field">
        <label for="orders">{t('One person or order on each line')}</label>
        <textarea
          id="orders"
          rows={4}
          value={text}
          onInput={(e) => {
            setText(e.currentTarget.value);
            setRead(undefined);
          }}
        />
        <p class="buttons">
          <button type="button" disabled={act.busy || !text.trim()} onClick={() => send(text)}>
            {t('Check the list')}
          </button>
          <Choose accept=".csv,.tsv,.txt,text/csv,text/plain" chosen={([file]) => file && send(file)}>
            {t('Import a CSV file')}
          </Choose>
        </p>
        {read && read.headings.length > 1 && (
          <>
            <label for="order-column">{t('Column that tells the orders apart')}</label>
            <select id="order-column" value={read.column} onChange={(e) => send(read.source, e.currentTarget.value)}>
              {read.headings.map((name, i) => (
                <option key={`${i} ${name}`} value={i + 1}>
                  {name || i + 1}
                </option>
              ))}
            </select>
          </>
        )}
        <p role="status">
          {read?.csv
            ? t('The links are in claim-links.csv. The same list gives the same links again.')
            : read &&
              (first
                ? t('{n} people, beginning with {first}', { n: read.orders.length, first })
                : t('Nobody was found.'))}
        </p>
        <LinksWarning text={read?.warning} />
        {read && <ReadNotes notes={read.notes} />}
        {read && first && (
          <p>
            <button
              type="button"
              class="main"
              disabled={act.busy}
              onClick={() => send(read.source, read.chosen, false)}
            >
              {t('Download their links')}
            </button>
          </p>
        )}
        <Fault error={act.error} />
      </div>
    </details>
  );
}
