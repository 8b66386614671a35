// Stops charging all members of a pass, and shows how far that is.
import type { JSX } from 'preact';
import { call } from '../api';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { ConfirmButton, Fault } from '../ui/bits';
import { useAct } from '../use';
import type { Schemas } from './pass';

interface Props {
  contract: string;
  members: Schemas['CardMembers'];
  changed: () => void;
}

export function Renewals({ contract, members: { renewing, stopping }, changed }: Props): JSX.Element {
  const may = useMay('people:write');
  const act = useAct();
  const stop = (): void => void act.run(() => call('POST', `/v1/passes/${contract}:stopRenewals`)).then(changed);
  const question = [
    t('Stop charging {n} members?', { n: renewing }),
    t('Members keep the time that they have paid for. You cannot undo it here.'),
    t('This ends no sale.'),
  ].join(' ');

  return (
    <div class="lower">
      <p class="buttons">
        <span role="status">
          {stopping > 0
            ? t('{n} renewals are being stopped. You can leave this page.', { n: stopping })
            : t('{n} memberships will renew.', { n: renewing })}
        </span>
        {may && renewing > 0 && (
          <ConfirmButton label={t('Stop all renewals')} question={question} yes={t('Stop renewals')} does={stop} />
        )}
      </p>
      <Fault error={act.error} />
    </div>
  );
}
