// What the pages call a customer, and the states of their passes.
import { neverEnds } from '../../../player/src/pass/validity';
import { short } from '../../../player/src/text/short';
import { day, moment } from '../format';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import type { RingState } from '../ui/bits';

export type Customer = Schemas['Customer'];
export type Holding = Schemas['CustomerPass'];
export type State = Holding['state'];

export function nameOf(c: Customer): string {
  const [wallet] = c.wallets;
  return c.name || c.email || c.passes.find((p) => p.order_id)?.order_id || (wallet ? short(wallet) : t('Erased'));
}

/** Where a pass is kept; empty for a wallet. An email account is a passkey's too, but the customer has no such passkey. */
export function keptIn(h: Pick<Holding, 'in_account' | 'passkey'>): string {
  if (h.in_account) return t('Email account');
  return h.passkey ? t('Passkey') : '';
}

function whyEnded({ reason }: Holding): string {
  const all: Record<NonNullable<Holding['reason']>, string> = {
    cancelled: t('Cancelled'),
    link_ended: t('Link ended unused'),
    taken_back: t('Taken back'),
    passed_on: t('Passed on to another wallet'),
    burnt: t('No longer exists'),
  };
  return reason ? all[reason] : t('Ended');
}

/** The state of a pass, with its end. `exact` adds the time of day. */
export function stateOf(h: Holding, exact = false): [RingState, string] {
  const when = h.ends_at && !neverEnds(h.ends_at) ? (exact ? moment : day)(h.ends_at) : '';
  const all: Record<State, [RingState, string]> = {
    held: ['in', when ? t('Valid until {when}', { when }) : t('Has the pass')],
    arriving: ['turn', t('On its way')],
    failed: ['cut', t('Did not arrive')],
    unclaimed: ['idle', t('Has not claimed')],
    taking_back: ['turn', t('Being taken back')],
    expired: ['no', t('Expired: {when}', { when })],
    ended: ['no', whyEnded(h)],
  };
  return all[h.state];
}

/** The names of the filters, in the order of their tabs. */
export const filters = (): [State, string][] => [
  ['held', t('Active')],
  ['unclaimed', t('Not claimed')],
  ['expired', t('Expired')],
  ['ended', t('Ended')],
  ['arriving', t('On its way')],
  ['failed', t('Did not arrive')],
  ['taking_back', t('Being taken back')],
];

/** What the list says about payments by card, the most urgent first. */
export const marks = (): [Schemas['CustomerPayment'], string][] => [
  ['failed', t('Payment failed')],
  ['duplicate', t('Paid twice')],
  ['cancelled', t('Has cancelled')],
];
