// Claim links for a whole list: shows who gets one and who does not, then saves the links as a CSV file.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { call } from '../api';
import { listBody } from '../gate/wallets';
import { t } from '../lang';
import { useUnsaved } from '../saving/unsaved';
import { ConfirmButton, Fault } from '../ui/bits';
import { Choose, save } from '../ui/files';
import { ReadNotes } from '../ui/readnotes';
import { useAct } from '../use';
import { takeHandedList } from './handedlist';
import { type Choices, ListChoices, type ListAnswer, queryOf } from './listchoices';
import { ListedPeople, summaryOf } from './listedpeople';
import { LinksWarning } from './payments';

interface Read {
  source: string | File;
  choices: Choices;
  answer: ListAnswer;
  /** The answer is about earlier choices. */
  isStale?: boolean;
}

interface Props {
  path: string;
  /** Whether the passes can be renewed. */
  expires: boolean;
  /** How long a new pass is valid, in seconds; 0 for the time of the collection. */
  term: number;
  sendsMail: boolean;
  canDeliver: boolean;
  made: () => void;
}

/** The two buttons that carry out an import. They name all that it does. */
function labelsFor({ renew, deliver }: Choices): { download: string; mail: string } {
  if (renew && deliver) {
    return { download: t('Renew, deliver, and download their links'), mail: t('Renew, deliver, and email them') };
  }
  if (renew) return { download: t('Renew, and download their links'), mail: t('Renew, and email their links') };
  if (deliver) return { download: t('Deliver, and download their links'), mail: t('Deliver, and email them') };
  return { download: t('Download their links'), mail: t('Email their links') };
}

export function LinksForList({ path, expires, term, sendsMail, canDeliver, made }: Props): JSX.Element {
  const [handed] = useState(takeHandedList);
  const [text, setText] = useState(typeof handed === 'string' ? handed : '');
  const [read, setRead] = useState<Read>();
  const [isOpen, setOpen] = useState(!!handed);
  const asked = useRef(0); // only the latest answer is shown
  const act = useAct();
  useUnsaved(text !== '');
  const send = (source: string | File, choices: Choices = {}, dryRun = true, mail = false): void =>
    void act.run(async () => {
      const number = ++asked.current;
      setRead(source === read?.source ? { ...read, choices, isStale: dryRun } : undefined);
      const query = `${queryOf(choices, dryRun)}&lasts_seconds=${term}${mail ? '&mail=true' : ''}`;
      const answer = await call<ListAnswer>('POST', `${path}:import?${query}`, listBody(source));
      if (number === asked.current) setRead({ source, choices, answer });
      if (!answer.csv) return;
      if (!mail && answer.orders.length > 0) save('claim-links.csv', new Blob([answer.csv], { type: 'text/csv' }));
      setText('');
      made();
    });
  useEffect(() => {
    if (handed) send(handed);
  }, [handed]);
  // Nobody should get a course for having bought a sticker, so the creator says which products count.
  const needsProduct = !!read && read.answer.products.length > 1 && !read.choices.products?.length;
  const isDone = !!read?.answer.csv;
  const carryOut = ({ source, choices }: Read, mail: boolean): void =>
    send(source, { ...choices, renew: choices.renew && !isDone }, false, mail);
  const emails = read?.answer.emails;
  const cancelled = read?.answer.cancelled ?? 0;
  const aboutRefunds = isDone
    ? t('{n} refunded orders were cancelled.', { n: cancelled })
    : t('{n} refunded orders will be cancelled, which takes their passes back.', { n: cancelled });
  return (
    <details class="up2" open={isOpen} onToggle={(e) => setOpen(e.currentTarget.open)}>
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
        <p class="note">{t('An export of orders or members from your shop works as it is.')}</p>
        {read && !isDone && (
          <ListChoices
            answer={read.answer}
            choices={read.choices}
            expires={expires}
            canDeliver={canDeliver}
            choose={(choices) => send(read.source, choices)}
          />
        )}
        <p role="status" aria-busy={act.busy}>
          {needsProduct ? t('Choose the products whose buyers get this pass.') : read && summaryOf(read.answer)}
          {cancelled > 0 && !needsProduct && ` ${aboutRefunds}`}
          {emails !== undefined && ` ${t('{n} emails are being sent.', { n: emails })}`}
        </p>
        <LinksWarning text={read?.answer.warning} />
        {read && !needsProduct && (
          <>
            {!isDone && <ListedPeople orders={read.answer.orders} delivers={read.answer.accounts !== undefined} />}
            <ReadNotes notes={read.answer.notes} />
          </>
        )}
        {read && !needsProduct && read.answer.orders.length > 0 && (
          <div class="buttons">
            <button
              type="button"
              class="main"
              disabled={act.busy || read.isStale}
              onClick={() => carryOut(read, false)}
            >
              {labelsFor(isDone ? {} : read.choices).download}
            </button>
            {sendsMail && !act.busy && !read.isStale && read.answer.emails === undefined && (
              <ConfirmButton
                label={labelsFor(isDone ? {} : read.choices).mail}
                question={
                  read.choices.deliver
                    ? t(
                        'Tell each of these people that the pass is in their account? Whoever was sent their link before gets no email.',
                      )
                    : t(
                        'Send each of these people their link? Whoever has used theirs, or was sent it before, gets no email.',
                      )
                }
                yes={t('Send the emails')}
                does={() => carryOut(read, true)}
              />
            )}
          </div>
        )}
        {read && !needsProduct && !isDone && read.answer.orders.length === 0 && cancelled > 0 && (
          <button type="button" disabled={act.busy || read.isStale} onClick={() => carryOut(read, false)}>
            {t('Cancel the refunded orders')}
          </button>
        )}
        <Fault error={act.error} />
      </div>
    </details>
  );
}
