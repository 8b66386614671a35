// The step Cards: the Stripe account into which buyers pay.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { CardAccount, ConnectStripe } from '../passes/cardaccount';
import { useSetup } from './context';
import { Modal } from './modal';
import { Row } from './row';

const stripeRules = 'https://stripe.com/legal/restricted-businesses';

export function CardsStep(): JSX.Element {
  const { setup, cards, payments, refresh } = useSetup();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => {
    setOpen(false);
    refresh();
  };

  const paysFees = payments.length > 0;
  const action = paysFees && !cards.account && { label: t('Connect Stripe'), open: () => setOpen(true) };
  const waitsFor = setup.chains.length === 0 ? t('Choose a chain first.') : t('It needs the paying account first.');

  return (
    <Row name="cards" title={t('Cards')} action={action}>
      {cards.account ? (
        <CardAccount cards={cards} changed={() => refresh()} reload={() => refresh()} />
      ) : (
        <p>
          {t('Buyers pay into your own Stripe account. Each gets a pass, which is an NFT, so')}{' '}
          <a href={stripeRules} target="_blank" rel="noreferrer">
            {t('ask Stripe to approve that')}
          </a>
          . {!paysFees && waitsFor}
        </p>
      )}
      {isOpen && (
        <Modal title={t('Connect Stripe')} cancel={close}>
          <ConnectStripe cards={cards} changed={close} />
        </Modal>
      )}
    </Row>
  );
}
