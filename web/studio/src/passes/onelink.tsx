// The form for one claim link. If the order has had its link, it offers the next step.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { century } from '../../../player/src/pass/ending';
import { call } from '../api';
import { sentence } from '../errors';
import { moment } from '../format';
import { t } from '../lang';
import { Copy, Fault } from '../ui/bits';
import { useAct } from '../use';
import { DeliverChoice } from './listchoices';
import { Field, submit } from './parts';
import type { Schemas } from './pass';
import { LinksWarning } from './payments';
import { span } from './validity';

type Link = Schemas['ClaimLink'];

/** Whether an order can get a new pass. */
export const isCancelled = (l: Link): boolean => ['cancelling', 'cancelled', 'kept'].includes(l.state);

const isForever = (l: Link): boolean => l.lasts_seconds === century;

/**
 * The request for a new pass after a cancellation. Whoever had one for ever gets the same again, and others get
 * `term` seconds: 0 for the time of the collection.
 */
export const again = (l: Link, term = 0): object => ({ again: true, lasts_seconds: isForever(l) ? century : term });

/** By how many seconds the pass of an order is renewed; 0 if it cannot be. `lasts` is the time of the collection. */
export const renewalOf = (l: Link, lasts: number): number =>
  l.state === 'claimed' && l.lasts_seconds && !isForever(l) ? lasts || l.lasts_seconds : 0;

/** Renews the pass of an order, and returns the sentence that says so. */
export async function renew(contract: string, l: Link, seconds: number): Promise<string> {
  const body = { token_id: l.token_id, lasts_seconds: seconds };
  const { expires_at, warning } = await call<Schemas['RenewPassResponse']>(
    'POST',
    `/v1/passes/${contract}:renew`,
    body,
  );
  const renewed = t('The pass is being renewed until {when}.', { when: moment(expires_at) });
  return warning ? `${renewed} ${sentence(warning)}` : renewed;
}

/** The order that a typed text means. An email address stands for its buyer's order, which may have a shop's number. */
async function orderOf(contract: string, typed: string): Promise<string> {
  const address = typed.trim().toLowerCase();
  if (!address.includes('@')) return typed;
  const path = `/v1/passes/${contract}/claim_links?page_size=200&q=${encodeURIComponent(address)}`;
  const { claim_links: found } = await call<Schemas['ListClaimLinksResponse']>('GET', path);
  const theirs = found.filter((l) => l.email?.toLowerCase() === address);
  const best = theirs.find((l) => l.state === 'claimed') ?? theirs.find((l) => !isCancelled(l)) ?? theirs[0];
  return best?.order_id ?? typed;
}

export function sentenceFor(link: Link, wasDelivered: boolean): string {
  const who = link.email ?? link.order_id;
  if (link.state === 'open' && link.mail_state === 'sent') return t('This link has been sent to {who}.', { who });
  if (link.state === 'open' && link.mail_state === 'waiting') return t('The link is being sent to {who}.', { who });
  if (link.state === 'open') return t('Send this link to {who}.', { who });
  if (isCancelled(link)) return t('The order of {who} was cancelled.', { who });
  // A repeated request answers with the order as it is, which may have been claimed with a wallet.
  if (wasDelivered && link.state !== 'failed') return t('{who} has the pass, or gets it in a moment.', { who });
  return t('{who} has used this order’s link. For a second pass, enter a new order number.', { who });
}

interface Props {
  contract: string;
  lasts: number;
  /** How long a new pass is valid, in seconds; 0 for `lasts`. */
  term: number;
  sendsMail: boolean;
  canDeliver: boolean;
  made: () => void;
}

export function OneLink({ contract, lasts, term, sendsMail, canDeliver, made }: Props): JSX.Element {
  const [order, setOrder] = useState('');
  const [name, setName] = useState('');
  const [email, setEmail] = useState('');
  const [deliver, setDeliver] = useState(false);
  const [wasDelivered, setDelivered] = useState(false);
  const [link, setLink] = useState<Link>();
  const [renewed, setRenewed] = useState('');
  const act = useAct();
  const asksForEmail = order.trim() !== '' && !order.includes('@');
  const delivers = canDeliver && deliver;
  const make = async (body: object): Promise<void> => {
    setLink(undefined);
    setRenewed('');
    setDelivered(delivers);
    const wanted = { ...body, ...(delivers && { deliver: 'email' }) };
    setLink(await call<Link>('POST', `/v1/passes/${contract}/claim_links`, wanted));
    setOrder('');
    setName('');
    setEmail('');
    made();
  };
  const address = (asksForEmail ? email : order).trim();
  const create = async (more = {}): Promise<void> =>
    make({
      order_id: await orderOf(contract, order),
      name,
      lasts_seconds: term,
      ...(asksForEmail && { email }),
      ...more,
    });
  const giveNewPass = (l: Link): Promise<void> => make({ order_id: l.order_id, ...again(l, term) });
  const step = (label: string, run: () => Promise<void>): JSX.Element => (
    <p>
      <button type="button" disabled={act.busy} onClick={() => void act.run(run)}>
        {label}
      </button>
    </p>
  );
  const seconds = link && !renewed ? renewalOf(link, lasts) : 0;
  return (
    <form class="pass-form up2" onSubmit={submit(() => act.run(create))}>
      <Field label={t('Email address or order number')} value={order} set={setOrder} required maxLength={200} />
      <Field label={t('Name (optional)')} value={name} set={setName} maxLength={100} />
      {asksForEmail && (
        <Field
          label={delivers ? t('Buyer’s email') : t('Buyer’s email (optional)')}
          value={email}
          set={setEmail}
          required={delivers}
          maxLength={254}
        />
      )}
      {canDeliver && <DeliverChoice isOn={deliver} set={setDeliver} />}
      <p class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {delivers ? t('Deliver') : t('Create link')}
        </button>
        {sendsMail && (
          <button
            type="button"
            disabled={act.busy || !address}
            onClick={() => void act.run(() => create({ mail: address }))}
          >
            {delivers ? t('Deliver, and email them') : t('Send by email')}
          </button>
        )}
      </p>
      <Fault error={act.error} />
      {link && (
        <div role="status">
          <p class="note">{renewed || sentenceFor(link, wasDelivered)}</p>
          {link.state === 'open' && <Copy text={link.url ?? ''} of={t('Claim link')} />}
          {isCancelled(link) && step(t('Give a new pass'), () => giveNewPass(link))}
          {seconds > 0 &&
            step(t('Renew by {span}', { span: span(seconds) }), () => renew(contract, link, seconds).then(setRenewed))}
          <LinksWarning text={link.warning} />
        </div>
      )}
    </form>
  );
}
