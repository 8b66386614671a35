// The passes that were created in this studio or that its rules use, to choose from without a search.
import type { JSX } from 'preact';
import { t } from '../lang';
import type { PassAt } from '../passes/pass';
import { useLoad } from '../use';
import { nameOf, useContracts } from './names';

const most = 12; // the others are found by their names
const refresh = 3_000; // ms; a new pass appears once it is on the chain

export function YourPasses({ pick }: { pick: (pass: PassAt) => void }): JSX.Element | null {
  const made =
    useLoad<{ passes: (PassAt & { state: string })[] }>(`/v1/passes?page_size=${most}`, refresh).data?.passes ?? [];
  const used =
    useLoad<{ contracts: PassAt[] }>(`/v1/contracts?page_size=${most}&fields=chain,contract`).data?.contracts ?? [];
  const all = [
    ...new Map(
      [...made.filter((p) => p.state === 'done'), ...used].map((p) => [`${p.chain} ${p.contract.toLowerCase()}`, p]),
    ).values(),
  ].slice(0, most);
  const found = useContracts(all).filter((f) => f !== undefined);
  if (found.length === 0) return null;
  return (
    <div class="your-passes">
      <p class="note">{t('Or choose one of yours:')}</p>
      <p class="buttons">
        {found.map((f) => (
          <button
            type="button"
            dir="auto"
            key={`${f.chain} ${f.address}`}
            onClick={() => pick({ chain: f.chain, contract: f.address })}
          >
            {nameOf(f, f.address)}
          </button>
        ))}
      </p>
    </div>
  );
}
