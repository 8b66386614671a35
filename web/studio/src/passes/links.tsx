// Claim links: one for each person or order, and what became of them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { Confirm, Copy, Fault, Ring, type RingState } from '../ui/bits';
import { useAct } from '../use';
import { LinksForList } from './linkslist';
import { Field, StillWatching, submit, usePaged } from './parts';
import type { Pass, Schemas } from './pass';
import { LinksWarning } from './payments';

type Link = Schemas['ClaimLink'];

function stateOf({ state, wallet = '', can_still_watch }: Link): [RingState, string] {
  const all: Record<Link['state'], [RingState, string]> = {
    open: ['idle', wallet ? t('New link not used yet') : t('Not used yet')],
    ended: ['no', t('Link revoked')],
    claiming: ['turn', t('On its way')],
    claimed: ['in', t('Claimed by {wallet}', { wallet: short(wallet) })],
    failed: ['cut', can_still_watch ? t('Could not be taken back') : t('Failed')],
    cancelling: ['turn', t('Being taken back')],
    cancelled: ['no', t('Cancelled')],
    kept: ['cut', t('Cancelled, but still valid')],
  };
  return all[state];
}

export function Links({ pass }: { pass: Pass }): JSX.Element {
  const path = `/v1/passes/${pass.contract}/claim_links`;
  const list = usePaged<Schemas['ListClaimLinksResponse']>(`${path}?page_size=50`, ({ claim_links }) =>
    claim_links.some((l) => stateOf(l)[0] === 'turn' && !l.detail),
  );
  const may = useMay('videos:write');
  const links = list.data?.claim_links;
  return (
    <>
      {may && (
        <section class="panel lower" aria-label={t('New claim link')}>
          <p class="soft">
            {t('Whoever opens a claim link first gets one pass. They keep it on a passkey or in a wallet.')}
          </p>
          <OneLink path={path} made={list.reload} />
          <LinksForList path={path} made={list.reload} />
        </section>
      )}
      <div class="part-head pass-head">
        <h2>{t('Claim links')}</h2>
        {list.search}
      </div>
      <Fault error={list.error} />
      <ul class="sheet" aria-label={t('Claim links')}>
        {links?.map((l) => (
          <Line key={l.token_id} path={path} link={l} changed={list.reload} />
        ))}
        {links?.length === 0 && (
          <li class="pass-line soft">{list.searching ? t('Nobody was found.') : t('There are no links yet.')}</li>
        )}
      </ul>
      {list.pages}
    </>
  );
}

function OneLink({ path, made }: { path: string; made: () => void }): JSX.Element {
  const [order, setOrder] = useState('');
  const [name, setName] = useState('');
  const [link, setLink] = useState<Link>();
  const act = useAct();
  const make = async (): Promise<void> => {
    setLink(undefined);
    setLink(await call<Link>('POST', path, { order_id: order, name }));
    setOrder('');
    setName('');
    made();
  };
  const who = link?.order_id ?? '';
  return (
    <form class="pass-form up2" onSubmit={submit(() => act.run(make))}>
      <Field label={t('Email address or order number')} value={order} set={setOrder} required maxLength={200} />
      <Field label={t('Name (optional)')} value={name} set={setName} maxLength={100} />
      <p>
        <button type="submit" class="main" disabled={act.busy}>
          {t('Create link')}
        </button>
      </p>
      <Fault error={act.error} />
      {link && (
        <div role="status">
          <p class="note">
            {link.state === 'open'
              ? t('Send this link to {who}. The studio sends no email.', { who })
              : t('The link for {who} was used or cancelled. For another pass, enter a new order number.', { who })}
          </p>
          {link.state === 'open' && <Copy text={link.url ?? ''} of={t('Claim link')} />}
          <LinksWarning text={link.warning} />
        </div>
      )}
    </form>
  );
}

function Line({ path, link: l, changed }: { path: string; link: Link; changed: () => void }): JSX.Element {
  const [url, setURL] = useState<string>();
  const [asked, setAsked] = useState<'cancel' | 'replace'>();
  const may = useMay('videos:write') && l.order_id !== '' && !['cancelling', 'cancelled', 'kept'].includes(l.state);
  const act = useAct();
  const post = (verb: string): void =>
    void act.run(async () => {
      setURL((await call<Link>('POST', path + verb, { order_id: l.order_id })).url);
      changed();
    });
  const [ring, state] = stateOf(l);
  const who = l.name || l.order_id || t('Erased');
  const action = (label: string, run: () => void): JSX.Element => (
    <button type="button" class="plain flush" aria-label={`${label}: ${who}`} disabled={act.busy} onClick={run}>
      {label}
    </button>
  );
  return (
    <li class="pass-line">
      <div>
        <p>
          <b dir="auto">{who}</b>
        </p>
        <p class="note">{[who !== l.order_id && l.order_id, moment(l.created_at)].filter(Boolean).join(' · ')}</p>
      </div>
      <p>
        <Ring is={ring} /> {state}
      </p>
      <div class="buttons">
        {may && action(l.state === 'ended' ? t('New link') : t('Show link'), () => post(''))}
        {may && ['open', 'claimed'].includes(l.state) && action(t('Replace link'), () => setAsked('replace'))}
        {may && action(t('Cancel order'), () => setAsked('cancel'))}
      </div>
      {l.can_still_watch && <StillWatching failed={l.state === 'failed'} />}
      {l.detail && <p class="note">{sentence(l.detail)}</p>}
      {may && url && <Copy text={url} of={`${t('Claim link')}: ${who}`} />}
      {asked === 'replace' && (
        <Confirm
          question={t(
            'Has {who} lost their passkey or wallet? The old link ends, and whoever uses the new one gets the pass.',
            { who },
          )}
          yes={t('Create a new link')}
          does={() => post(':replace')}
          close={() => setAsked(undefined)}
        />
      )}
      {asked === 'cancel' && (
        <Confirm
          question={[
            t('Cancel the order of {who} for good? Its link ends, and its pass is taken back.', { who }),
            ...(l.wallet ? [t('They can still watch until the blockchain confirms it.')] : []),
          ].join(' ')}
          yes={t('Cancel the order')}
          no={t('Keep it')}
          does={() => post(':cancel')}
          close={() => setAsked(undefined)}
        />
      )}
      <Fault error={act.error} />
    </li>
  );
}
