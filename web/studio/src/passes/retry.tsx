// Deploys a pass again that could not be created.
import type { JSX } from 'preact';
import { call } from '../api';
import { sentence } from '../errors';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { Fault, Ring } from '../ui/bits';
import { useAct } from '../use';
import type { Collection } from './pass';

interface Props {
  collection: Collection;
  retried: () => void;
}

/** Says why a pass could not be created, and offers another attempt to those who may write. */
export function NotCreated({ collection: c, retried }: Props): JSX.Element {
  const may = useMay('videos:write');
  const act = useAct();
  const retry = async (): Promise<void> => {
    await call('POST', `/v1/passes/${c.contract}:retry`);
    retried();
  };
  return (
    <div class="pass-failed" role="status">
      <Ring is="cut" />
      <div>
        <b>{t('This pass could not be created')}</b>
        {c.detail && <p class="note">{sentence(c.detail)}</p>}
        {may && (
          <p class="buttons up1">
            <button
              type="button"
              aria-label={`${t('Try again')}: ${c.name}`}
              disabled={act.busy}
              onClick={() => void act.run(retry)}
            >
              {t('Try again')}
            </button>
          </p>
        )}
        <Fault error={act.error} />
      </div>
    </div>
  );
}
