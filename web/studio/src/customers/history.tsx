// What has happened to a customer, the newest first.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { day, relative, time } from '../format';
import { t } from '../lang';
import { amountText } from '../passes/cardprices';
import type { Schemas } from '../passes/pass';
import { Ring, type RingState } from '../ui/bits';

type Entry = Schemas['CustomerEntry'];

const shownAtFirst = 12;

function whatOf(e: Entry): [RingState, string] {
  const amount = { amount: e.amount ? amountText(e.amount.replace(/^-/, '')) : '' };
  const title = { title: e.title ?? e.video ?? '' };
  const device = [e.browser, e.system].filter(Boolean).join(', ');
  const all: Record<Entry['kind'], [RingState, string]> = {
    paid: ['in', t('Paid {amount}', amount)],
    refunded: ['back', t('Got {amount} back', amount)],
    disputed: ['cut', t('Disputed {amount}', amount)],
    payment_failed: ['cut', t('A payment was due, and has failed')],
    cancelled: ['no', t('The membership was cancelled')],
    withdrawn: ['no', t('Withdrew from the purchase')],
    link_created: ['idle', t('A link was created')],
    received: ['in', t('Got the pass')],
    link_replaced: ['back', t('The link was replaced')],
    recovered: ['back', t('Recovered the pass by email')],
    moved: ['back', t('The pass moved to another passkey, account or wallet')],
    expired: ['no', t('The pass expired')],
    taken_back: ['cut', t('The pass was taken back')],
    signed_in: ['in', device ? t('Signed in on a device: {device}', { device }) : t('Signed in on a device')],
    refused: ['no', t('Was refused at “{title}”', title)],
    cut_off: ['cut', t('Was cut off from “{title}”', title)],
    restored: ['back', t('Could watch “{title}” again', title)],
  };
  return all[e.kind];
}

function noteOf(e: Entry): string | undefined {
  const reasons: Partial<Record<NonNullable<Entry['reason']>, string>> = {
    expired: t('The pass had expired.'),
    ended: t('The pass had been taken back.'),
    pass_elsewhere: t('The pass was on another passkey, account or wallet.'),
    seats_taken: t('All seats were taken by other devices.'),
    site_not_allowed: t('The video may not be shown on that site.'),
    rule_changed: t('You had changed who may watch.'),
    no_pass: t('They had no pass that opens it.'),
  };
  if (e.reason) return reasons[e.reason];
  return e.used_at ? t('Last used {when}', { when: relative(e.used_at) }) : e.pass_name;
}

export function History({ entries }: { entries: Entry[] }): JSX.Element | null {
  const [showsAll, setShowsAll] = useState(false);
  if (entries.length === 0) return null;

  const shown = showsAll ? entries : entries.slice(0, shownAtFirst);
  return (
    <>
      <h2 class="customer-total">{t('History')}</h2>
      <ul class="sheet" aria-label={t('History')}>
        {shown.map((e, i) => (
          <Line key={i} entry={e} />
        ))}
      </ul>
      {entries.length > shownAtFirst && (
        <p class="up1">
          <button type="button" onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? t('Show less') : t('Show earlier entries')}
          </button>
        </p>
      )}
      <p class="note up1">{t('Refusals are kept for 30 days, and devices while they are signed in.')}</p>
    </>
  );
}

function Line({ entry: e }: { entry: Entry }): JSX.Element {
  const [ring, what] = whatOf(e);
  const note = noteOf(e);
  return (
    <li class="customer-entry">
      <time class="note" dateTime={e.time}>
        {day(e.time)}, {time(e.time)}
      </time>
      <Ring is={ring} />
      <div>
        <p>{what}</p>
        {note && (
          <p class="note">
            <bdi>{note}</bdi>
          </p>
        )}
      </div>
    </li>
  );
}
