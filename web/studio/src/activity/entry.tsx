// One decision, with its proof.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import type { RingState } from '../ui/bits';
import { Ring } from '../ui/bits';
import { save } from '../ui/files';
import { day, number, time } from '../format';
import { t } from '../lang';
import type { AccessEvent } from './events';
import { hasWallet, why } from './lines';

const signs: Record<AccessEvent['type'], RingState> = {
  'access.granted': 'in',
  'access.denied': 'no',
  'access.revoked': 'cut',
  'access.restored': 'back',
};

function nameOf(type: AccessEvent['type']): string {
  switch (type) {
    case 'access.granted':
      return t('Let in');
    case 'access.denied':
      return t('Refused');
    case 'access.revoked':
      return t('Cut off');
  }
  return t('Restored');
}

const asFile = (content: unknown): Blob => new Blob([JSON.stringify(content, null, 2)], { type: 'application/json' });

/** The time of an event, with its day unless that is today. */
export function EventTime({ at }: { at: string }): JSX.Element {
  const today = new Date(at).toDateString() === new Date().toDateString();
  return <time dateTime={at}>{today ? time(at, true) : `${day(at)}, ${time(at)}`}</time>;
}

interface Props {
  event: AccessEvent;
  names: Map<string, string>;
  /** What the team calls the wallet. */
  person: string | undefined;
}

export function Entry({ event: e, names, person }: Props): JSX.Element {
  const [open, setOpen] = useState(false);
  const { data } = e;
  const took = data.took_ms ?? 0;
  const task =
    { 'access.revoked': t('to stop the video'), 'access.restored': t('to restore access') }[e.type as string] ??
    t('to answer');
  return (
    <li class="event" data-type={e.type}>
      <EventTime at={e.time} />
      <Ring is={signs[e.type]} />
      <div class="body">
        <p>
          <b>{nameOf(e.type)}</b> {person && <bdi>{person} </bdi>}
          {hasWallet(e) ? (
            <span class="mono" title={e.wallet}>
              {short(e.wallet)}
            </span>
          ) : (
            <span>{t('somebody who is not signed in')}</span>
          )}
        </p>
        <p>{why(e, names)}</p>
      </div>
      <details open={open} onToggle={(d) => setOpen(d.currentTarget.open)}>
        <summary>
          <span>
            {e.title || e.video}
            {data.receipt !== undefined && (
              <>
                {' '}
                · <u>{open ? t('hide proof') : t('show proof')}</u>
              </>
            )}
          </span>
        </summary>
        {data.receipt !== undefined && (
          <div class="proof">
            <p>
              <b>{t('{node} signed this:', { node: e.region || e.node || t('A region') })}</b>{' '}
              {t('at this block, the rule gave this answer for this wallet. Anybody can check it without asking you.')}
            </p>
            <dl>
              {data.block_number !== undefined && (
                <>
                  <dt>{t('Block')}</dt>
                  <dd>{number(data.block_number)}</dd>
                </>
              )}
              {data.block_hash && (
                <>
                  <dt>{t('Block hash')}</dt>
                  <dd class="mono">{data.block_hash}</dd>
                </>
              )}
              {e.wallet && (
                <>
                  <dt>{t('Wallet')}</dt>
                  <dd class="mono">{e.wallet}</dd>
                </>
              )}
              <dt>{t('Decided')}</dt>
              <dd>
                <time dateTime={e.time} title={e.time}>
                  {day(e.time)}, {time(e.time, true)}
                </time>
              </dd>
              {took > 0 && (
                <>
                  <dt>{t('Took')}</dt>
                  <dd>
                    {took < 1 ? t('under 1 ms') : t('{n} ms', { n: Math.round(took) })} {task}
                  </dd>
                </>
              )}
            </dl>
            <div class="buttons">
              <button type="button" onClick={() => save(`proof-${e.id}.json`, asFile(data.receipt))}>
                {t('Save the proof')}
              </button>
            </div>
          </div>
        )}
      </details>
    </li>
  );
}
