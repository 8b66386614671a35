// Offers to confirm before an owner is invited, promoted or recovered, who could otherwise not change the setup.
import type { JSX } from 'preact';
import { t } from '../lang';
import { SignInAgain } from './confirmation';
import { useFacts } from './facts';

export function Vouching(): JSX.Element | null {
  const { facts, refresh } = useFacts(15_000);
  if (!facts?.setup.enabled || facts.setup.confirmation === 'confirmed') return null;

  if (facts.setup.confirmation === 'not_vouched' && facts.logins) {
    return <p class="notice up1">{t('You cannot change the setup, so an owner whom you add cannot either.')}</p>;
  }
  return (
    <div class="up1">
      <SignInAgain
        logins={facts.logins}
        why={t('Otherwise this person cannot replace a key under “Setup” as an owner.')}
        confirmed={() => refresh()}
      />
    </div>
  );
}
