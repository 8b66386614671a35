// A step of a pass that failed, with a link to the pass.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { sentence } from '../errors';
import { t } from '../lang';
import { type Collection, pageOf, same } from '../passes/pass';
import { Ring } from '../ui/bits';
import { useLoad } from '../use';
import { EventTime } from './entry';
import type { ActivityEvent, PassFailure } from './events';
import { whatFailed } from './lines';

type Named = Pick<Collection, 'contract' | 'name'>;

/** The names of the passes, loaded again with each new failure. The page works without them. */
export function usePassNames(events: ActivityEvent[]): Named[] {
  const newest = events.find((e) => e.type === 'pass.failed')?.id;
  const path = newest ? '/v1/passes?page_size=200&fields=contract,name' : null;
  const { data, reload } = useLoad<{ passes: Named[] }>(path);
  useEffect(reload, [newest, reload]);
  return data?.passes ?? [];
}

interface Props {
  event: PassFailure;
  passes: Named[];
  /** What the team calls the wallet. */
  person: string | undefined;
}

export function FailureEntry({ event: e, passes, person }: Props): JSX.Element {
  const { chain_id: chain, contract, reason, order_id: order } = e.data;
  const name = passes.find((p) => same(p.contract, contract))?.name ?? short(contract);
  return (
    <li class="event" data-type={e.type}>
      <EventTime at={e.time} />
      <Ring is="cut" />
      <div class="body">
        <p>
          <b>{whatFailed(e, name)}</b> {person && <bdi>{person} </bdi>}
          {e.wallet && (
            <span class="mono" title={e.wallet}>
              {short(e.wallet)}
            </span>
          )}
        </p>
        {reason && <p>{sentence(reason)}</p>}
        {e.data.step === 'take_back' && <p>{t('They can still watch until the pass is taken back.')}</p>}
        <p class="note">
          {order && `${t('Order {order}', { order })} · `}
          <a href={pageOf({ chain, contract })}>{t('Go to the pass')}</a>
        </p>
      </div>
    </li>
  );
}
