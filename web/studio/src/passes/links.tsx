// Claim links: one for each person or order, and what became of them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { Confirm, Copy, Fault, focus, Ring, type RingState } from '../ui/bits';
import { useAct } from '../use';
import { ConfirmEnd } from './endpass';
import { LinksForList } from './linkslist';
import { MailState } from './mail';
import { again, isCancelled, OneLink, renew, renewalOf } from './onelink';
import { StillWatching, submit, usePaged } from './parts';
import type { Pass, Schemas } from './pass';
import { span, Term } from './validity';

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
  const [onlyRefused, setOnlyRefused] = useState(false);
  const [term, setTerm] = useState(0);
  const filter = onlyRefused ? '&mail_state=refused' : '';
  const list = usePaged<Schemas['ListClaimLinksResponse']>(`${path}?page_size=50${filter}`, ({ claim_links }) =>
    claim_links.some((l) => (stateOf(l)[0] === 'turn' && !l.detail) || (l.mail_state === 'waiting' && !l.mail_detail)),
  );
  const sendsMail = !!pass.sends_mail;
  const canDeliver = sendsMail && pass.collection?.email_login === 'on';
  const { sent = 0, waiting = 0, refused = 0 } = list.data?.mail_counts ?? {};
  const may = useMay('videos:write');
  const links = list.data?.claim_links;
  const lasts = pass.collection?.lasts_seconds ?? 0;
  // The list has the newest first, so a cancelled order that has got a new pass follows that one.
  const isReplaced = (l: Link): boolean => links?.find((other) => other.order_id === l.order_id) !== l;
  return (
    <>
      {may && (
        <section class="panel lower" aria-label={t('New claim link')}>
          <p class={lasts ? 'soft lower' : 'soft'}>
            {canDeliver
              ? t(
                  'Whoever opens a claim link first gets one pass. They keep it in an email account, on a passkey or in a wallet.',
                )
              : t('Whoever opens a claim link first gets one pass. They keep it on a passkey or in a wallet.')}
          </p>
          <Term usual={lasts} seconds={term} set={setTerm} />
          <OneLink
            contract={pass.contract}
            lasts={lasts}
            term={term}
            sendsMail={sendsMail}
            canDeliver={canDeliver}
            made={list.reload}
          />
          <LinksForList
            path={path}
            expires={lasts > 0}
            term={term}
            sendsMail={sendsMail}
            canDeliver={canDeliver}
            made={list.reload}
          />
        </section>
      )}
      <div class="part-head pass-head">
        <h2>{t('Claim links')}</h2>
        {list.search}
      </div>
      {(sent + waiting + refused > 0 || onlyRefused) && (
        <p class="note lower">
          {t('Emails: {sent} sent, {waiting} waiting, {refused} refused.', { sent, waiting, refused })}{' '}
          {(refused > 0 || onlyRefused) && (
            <button type="button" class="plain flush" onClick={() => setOnlyRefused(!onlyRefused)}>
              {onlyRefused ? t('Show all') : t('Show the refused ones')}
            </button>
          )}
        </p>
      )}
      <Fault error={list.error} />
      <ul class="sheet" aria-label={t('Claim links')}>
        {links?.map((l) => (
          <LinkLine
            key={l.token_id}
            contract={pass.contract}
            lasts={lasts}
            term={term}
            sendsMail={sendsMail}
            link={l}
            isReplaced={isReplaced(l)}
            changed={list.reload}
          />
        ))}
        {links?.length === 0 && (
          <li class="pass-line soft">{list.q ? t('Nobody was found.') : t('There are no links yet.')}</li>
        )}
      </ul>
      {list.pages}
    </>
  );
}

interface LineProps {
  contract: string;
  /** The time of the collection, in seconds. */
  lasts: number;
  /** How long a new pass is valid, in seconds, unless that is the time of the collection. */
  term?: number;
  sendsMail: boolean;
  link: Link;
  isReplaced: boolean;
  changed: () => void;
}

export function LinkLine({ contract, lasts, term, sendsMail, link: l, isReplaced, changed }: LineProps): JSX.Element {
  const [url, setURL] = useState<string>();
  const [said, say] = useState('');
  const [asked, setAsked] = useState<'cancel' | 'replace' | 'renew' | 'again' | 'mail'>();
  const [address, setAddress] = useState('');
  const mayChange = useMay('videos:write') && l.order_id !== '';
  const may = mayChange && !isCancelled(l);
  const seconds = renewalOf(l, lasts);
  const act = useAct();
  const post = (verb: string, more = {}): void =>
    void act.run(async () => {
      const path = `/v1/passes/${contract}/claim_links${verb}`;
      setURL((await call<Link>('POST', path, { order_id: l.order_id, ...more })).url);
      changed();
    });
  const askForAddress = (): void => {
    setAddress(l.email ?? '');
    setAsked('mail');
  };
  const mail = async (): Promise<void> => {
    await call('POST', `/v1/passes/${contract}/claim_links:mail`, { order_id: l.order_id, mail: address });
    setAsked(undefined);
    changed();
  };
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
        <p class="note">
          {[...new Set([l.order_id, l.email, moment(l.created_at)])].filter((s) => s && s !== who).join(' · ')}
        </p>
      </div>
      <p>
        <Ring is={ring} /> {state}
      </p>
      <div class="buttons">
        {may && action(l.state === 'ended' ? t('New link') : t('Show link'), () => post(''))}
        {may && ['open', 'claimed'].includes(l.state) && action(t('Replace link'), () => setAsked('replace'))}
        {may && sendsMail && l.state !== 'ended' && action(t('Email link'), askForAddress)}
        {may && seconds > 0 && action(t('Renew'), () => setAsked('renew'))}
        {mayChange && isCancelled(l) && !isReplaced && action(t('Give a new pass'), () => setAsked('again'))}
        {may && action(t('Cancel order'), () => setAsked('cancel'))}
      </div>
      {l.can_still_watch && <StillWatching failed={l.state === 'failed'} />}
      {l.detail && <p class="note">{sentence(l.detail)}</p>}
      <MailState link={l} />
      {asked === 'mail' && (
        <form class="buttons" onSubmit={submit(() => act.run(mail))}>
          <input
            ref={focus}
            aria-label={t('Email address')}
            inputMode="email"
            required
            maxLength={254}
            value={address}
            onInput={(e) => setAddress(e.currentTarget.value)}
          />
          <button type="submit" disabled={act.busy}>
            {t('Send')}
          </button>
          <button type="button" onClick={() => setAsked(undefined)}>
            {t('Cancel')}
          </button>
        </form>
      )}
      {url && <Copy text={url} of={`${t('Claim link')}: ${who}`} />}
      {said && (
        <p class="note" role="status">
          {said}
        </p>
      )}
      {asked === 'renew' && (
        <Confirm
          question={t('Add {span} to the pass of {who}?', { who, span: span(seconds) })}
          yes={t('Renew it')}
          does={() => void act.run(() => renew(contract, l, seconds).then(say))}
          close={() => setAsked(undefined)}
        />
      )}
      {asked === 'again' && (
        <Confirm
          question={t('Give {who} a new pass? They get a new link, and the old one stays cancelled.', { who })}
          yes={t('Create a new link')}
          does={() => post('', again(l, term))}
          close={() => setAsked(undefined)}
        />
      )}
      {asked === 'replace' && (
        <Confirm
          question={t(
            'Has {who} lost their passkey or wallet? The old link ends, whoever has the pass loses it now, and whoever uses the new link gets it.',
            { who },
          )}
          yes={t('Create a new link')}
          does={() => post(':replace')}
          close={() => setAsked(undefined)}
        />
      )}
      {asked === 'cancel' && (
        <ConfirmEnd
          question={[
            t('Cancel the order of {who} for good? Its link ends, and its pass is taken back.', { who }),
            ...(l.wallet ? [t('They can still watch until the blockchain confirms it.')] : []),
          ].join(' ')}
          yes={t('Cancel the order')}
          no={t('Keep it')}
          isByCard={l.order_id.startsWith('card-')}
          does={(choice) => post(':cancel', choice)}
          close={() => setAsked(undefined)}
        />
      )}
      <Fault error={act.error} />
    </li>
  );
}
