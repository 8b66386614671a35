// The people of an imported list, and what each of them gets.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { day } from '../format';
import { t } from '../lang';
import type { ListAnswer } from './listchoices';
import type { Schemas } from './pass';

type Listed = Schemas['ListedOrder'];

const shownAtFirst = 10; // people

export function summaryOf({ orders, csv, notes, emails, accounts = 0 }: ListAnswer): string {
  const renewed = orders.filter((o) => o.renewed_until).length;
  if (csv) {
    return [
      emails === undefined && t('The links are in claim-links.csv.'),
      t('The same list gives the same links again.'),
      accounts > 0 && t('{n} passes are being delivered to email accounts.', { n: accounts }),
      renewed > 0 && t('{n} passes are being renewed.', { n: renewed }),
    ]
      .filter(Boolean)
      .join(' ');
  }
  const known = orders.filter((o) => o.state && o.state !== 'ended').length;
  const leftOut = notes.filter((n) => n.kind === 'left_out' && n.line).length;
  const withoutEmail = orders.filter((o) => !o.email).length;
  const first = orders
    .slice(0, 3)
    .map((o) => o.order_id)
    .join(', ');
  return [
    first ? `${t('{n} people, beginning with {first}', { n: orders.length, first })}.` : t('Nobody was found.'),
    accounts > 0 && t('{n} passes will go to email accounts.', { n: accounts }),
    known > 0 && t('{n} people have their link already.', { n: known }),
    withoutEmail > 0 && t('{n} people have no email address.', { n: withoutEmail }),
    leftOut > 0 && t('{n} rows are left out.', { n: leftOut }),
  ]
    .filter(Boolean)
    .join(' ');
}

function gets({ state, email, paid_until: paid, renewed_until: renewed }: Listed, delivers: boolean): string {
  if (renewed) return t('A renewal until {day}', { day: day(renewed) });
  switch (state) {
    case undefined:
    case 'ended':
      if (delivers && email) return t('The pass, in their email account');
      return paid ? t('A new link, valid until {day}', { day: day(paid) }) : t('A new link');
    case 'open':
      return delivers && email ? t('The pass, unless their link was replaced') : t('The same link');
    case 'claiming':
    case 'claimed':
      return t('Nothing: has the pass');
    case 'failed':
      return t('Nothing: the order has failed');
  }
  return t('Nothing: the order is cancelled');
}

export function ListedPeople({ orders, delivers }: { orders: Listed[]; delivers: boolean }): JSX.Element | null {
  const [all, showAll] = useState(false);
  if (orders.length === 0) return null;
  const shown = all ? orders : orders.slice(0, shownAtFirst);
  return (
    <div>
      <table class="listed-people" aria-label={t('Who gets a link')}>
        <thead>
          <tr>
            <th scope="col">{t('Person')}</th>
            <th scope="col">{t('Gets')}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((o) => {
            const [main, ...others] = new Set([o.name, o.email, o.order_id].filter(Boolean));
            return (
              <tr key={`${o.line} ${o.order_id}`}>
                <td>
                  <bdi>{main}</bdi> <span class="note">{others.join(' · ')}</span>
                </td>
                <td>{gets(o, delivers)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {shown.length < orders.length && (
        <button type="button" class="plain flush" onClick={() => showAll(true)}>
          {t('Show all {n} people', { n: orders.length })}
        </button>
      )}
    </div>
  );
}
