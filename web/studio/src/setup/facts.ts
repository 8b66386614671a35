// Loads what the steps of the setup depend on, and keeps it fresh.
import { useContext, useRef } from 'preact/hooks';
import type { Schemas } from '../passes/pass';
import { Who } from '../signin/who';
import { useLoad } from '../use';
import type { Facts, Setup } from './steps';

interface LoadedFacts {
  /** Undefined until every part has loaded once. */
  facts: Facts | undefined;
  error: unknown;
  /** Loads everything again. `answer` is what a change has returned, and shows at once. */
  refresh: (answer?: Setup) => void;
}

/** Loads the facts every so many ms. */
export function useFacts(every: number): LoadedFacts {
  const me = useContext(Who);
  const isMember = me.kind === 'member';
  const setup = useLoad<Setup>('/v1/setup', every);
  const checks = useLoad<Schemas['SiteChecks']>('/v1/checks', every);
  const payments = useLoad<Schemas['Payments']>('/v1/payments', every);
  const cards = useLoad<Schemas['Cards']>('/v1/cards', every);
  const passkeys = useLoad<Schemas['ListPasskeysResponse']>(isMember ? '/v1/passkeys' : null, every);
  const last = useRef<Facts | undefined>(undefined);

  const parts = [setup, checks, payments, cards, passkeys];
  const error = parts.find((part) => part.error)?.error;
  const refresh = (answer?: Setup): void => {
    if (answer) setup.set(answer);
    for (const part of parts) part.reload();
  };

  // The passkeys are missing again when the admin session signs in as an owner. An open dialog must outlast that.
  if (!setup.data || !checks.data || !payments.data || !cards.data || (isMember && !passkeys.data)) {
    return { facts: last.current, error, refresh };
  }

  const logins = passkeys.data && {
    passkeys: passkeys.data.passkeys.filter((p) => p.domain === location.hostname),
    hasWallet: !!me.wallet,
    usesSSO: !!me.sso,
    isRecent: passkeys.data.signed_in_recently,
  };
  last.current = {
    setup: setup.data,
    checks: checks.data.checks,
    payments: payments.data.chains,
    cards: cards.data,
    logins,
  };
  return { facts: last.current, error, refresh };
}
