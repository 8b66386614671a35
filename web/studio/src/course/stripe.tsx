// What a site still needs before it can sell by card.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import { ConnectStripe } from '../passes/cardaccount';
import { SetupLink } from '../setup/link';
import { useIsOwner, useMay } from '../signin/who';
import type { Shop } from './records';

export function NeedsStripe({ shop, reload }: { shop: Shop; reload: () => void }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const isOwner = useIsOwner();
  const may = useMay('people:write');

  if (!shop.canMakePasses) {
    return (
      <p class="note">
        {isOwner ? t('Your site cannot sell until its setup is finished.') : t('Ask the operator to set up selling.')}{' '}
        <SetupLink />
      </p>
    );
  }
  if (!may) return <p class="note">{t('Ask an owner to connect Stripe.')}</p>;

  const close = (): void => {
    setOpen(false);
    reload();
  };
  if (isOpen) return <ConnectStripe cards={shop.cards} changed={close} />;
  return (
    <p>
      <button type="button" onClick={() => setOpen(true)}>
        {t('Connect Stripe')}
      </button>
    </p>
  );
}
