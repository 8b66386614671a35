// Asks on which chain a new pass is created, if the site pays on several.
import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import { t } from '../lang';
import { useLoad } from '../use';
import type { Schemas } from './pass';

interface Props {
  /** Undefined for the origin's default, which is the first one. */
  chain: number | undefined;
  set: (chain: number) => void;
}

export function ChainChoice({ chain, set }: Props): JSX.Element | null {
  const paid = useLoad<Schemas['ListPassesResponse']>('/v1/passes?page_size=1').data?.chains ?? [];
  const hasChoice = paid.length > 1;
  const named = useLoad<Schemas['ListChainsResponse']>(hasChoice ? '/v1/chains' : null).data?.chains ?? [];
  const id = useId();
  if (!hasChoice) return null;

  return (
    <p class="field">
      <label for={id}>{t('Chain')}</label>
      <select id={id} value={chain ?? paid[0]} onChange={(e) => set(Number(e.currentTarget.value))}>
        {paid.map((one) => (
          <option key={one} value={one}>
            {named.find((c) => c.id === one)?.name ?? one}
          </option>
        ))}
      </select>
    </p>
  );
}
