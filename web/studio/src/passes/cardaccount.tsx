// The Stripe account that gets the money from sales by card.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { sentence } from '../errors';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { ConfirmButton, Fault } from '../ui/bits';
import { secretInput } from '../ui/secret';
import { useAct } from '../use';
import { CardOptions } from './cardoptions';
import { submit } from './parts';
import type { Schemas } from './pass';

export type Cards = Schemas['Cards'];

interface Props {
  cards: Cards;
  changed: () => void;
}

/** `reload` reads the cards again, and closes no form. */
export function CardAccount({ cards, changed, reload }: Props & { reload: () => void }): JSX.Element {
  const [editing, setEditing] = useState(false);
  const may = useMay('people:write');
  const act = useAct();
  const { account, problem } = cards;
  const done = (): void => {
    setEditing(false);
    changed();
  };
  if (editing) return <ConnectStripe cards={cards} changed={done} />;
  if (!account) {
    return (
      <div class="lower">
        <p class="note">
          {t(
            'Sell in your currency, once or as a membership. Buyers need no wallet, and pay into your own Stripe account.',
          )}{' '}
          {!may && t('Ask an owner to connect it.')}
        </p>
        {may && (
          <button type="button" class="up1" onClick={() => setEditing(true)}>
            {t('Connect Stripe')}
          </button>
        )}
      </div>
    );
  }
  const name = account.name ?? 'Stripe';
  return (
    <div class="lower">
      <p class="note">
        {account.live
          ? t('The money for all passes goes to {name}.', { name })
          : t('Connected to {name} with a test key: no real money is paid.', { name })}
      </p>
      {account.webhook_problem && (
        <p class="note stop pass-warning">
          {t('Stripe cannot notify this site, so refunds and unattended payments take effect late.')}{' '}
          {sentence(account.webhook_problem)}
        </p>
      )}
      {problem && <p class="note stop pass-warning">{sentence(problem)}</p>}
      <CardOptions cards={cards} changed={reload} />
      {may && (
        <div class="buttons">
          <button type="button" class="plain flush" onClick={() => setEditing(true)}>
            {t('Replace the key')}
          </button>
          <ConfirmButton
            class="plain flush"
            label={t('Disconnect Stripe')}
            question={t(
              'End the sales by card of all passes? Later refunds and disputes will not take passes back. This is refused while members pay real money.',
            )}
            yes={t('Disconnect')}
            does={() => void act.run(() => call('DELETE', '/v1/cards')).then(changed)}
          />
        </div>
      )}
      <Fault error={act.error} />
    </div>
  );
}

/** Asks for the key. It also calls `changed` on Cancel. */
export function ConnectStripe({ cards, changed }: Props): JSX.Element {
  const [key, setKey] = useState('');
  const act = useAct();
  const connect = async (): Promise<void> => {
    await call('PUT', '/v1/cards', { key });
    changed();
  };
  return (
    <form class="panel pass-form lower" aria-label={t('Connect Stripe')} onSubmit={submit(() => act.run(connect))}>
      <p>
        {t(
          'Stripe restricts sales of NFTs, and may have to approve your business first. StreamGate has been tested against Stripe’s published schema and a stand-in, not against Stripe itself: make a test purchase before you go live.',
        )}
      </p>
      <p class="note" id="stripe-key-note">
        {cards.stand_in
          ? t('This site uses a stand-in for Stripe, so no money is paid. Its key is rk_test_demo.')
          : t(
              'In Stripe’s dashboard, create a restricted key. It must write Checkout Sessions, Charges and Refunds, Subscriptions, Customer portal and Webhook Endpoints, and read Events, PaymentIntents, Disputes and Invoices.',
            )}
      </p>
      <div class="field">
        <label for="stripe-key">{t('Restricted key')}</label>
        <input
          id="stripe-key"
          {...secretInput}
          required
          aria-describedby="stripe-key-note"
          value={key}
          onInput={(e) => setKey(e.currentTarget.value)}
        />
      </div>
      <p class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Connect')}
        </button>
        <button type="button" onClick={changed}>
          {t('Cancel')}
        </button>
      </p>
      <Fault error={act.error} />
    </form>
  );
}
