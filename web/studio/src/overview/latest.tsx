// The last payments, refunds and disputes.
import type { JSX } from 'preact';
import { moment } from '../format';
import { t } from '../lang';
import { to } from '../route';
import { type Earnings, moneyText } from './earnings';

type Payment = Earnings['latest'][number];

function Tag({ of: { kind, first } }: { of: Payment }): JSX.Element | null {
  if (kind === 'refund') return <span class="mention">{t('Refund')}</span>;
  if (kind === 'dispute') return <span class="mention">{t('Dispute')}</span>;
  return first ? <span class="mention good">{t('New')}</span> : null;
}

export function LatestPayments({ all }: { all: Payment[] }): JSX.Element {
  return (
    <section class="panel" aria-labelledby="latest">
      <div class="part-head">
        <h2 id="latest">{t('Latest payments')}</h2>
        <a class="button" href="/v1/earnings:export?by=payment" download>
          {t('Export CSV')}
        </a>
      </div>
      <ul class="brief">
        {all.map((p, i) => {
          const name = p.email || p.name || t('A customer');
          return (
            <li key={i}>
              <div>
                <b>{p.customer ? <a href={to('customer', p.customer)}>{name}</a> : name}</b>
                <small>{[p.pass_name, moment(p.time)].filter(Boolean).join(' · ')}</small>
              </div>
              <Tag of={p} />
              <b>{moneyText(p.amount)}</b>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
