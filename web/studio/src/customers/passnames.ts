// The names of passes. The origin knows only those of its own.
import { nameOf, useContracts } from '../gate/names';
import { type PassAt, same } from '../passes/pass';

type Named = PassAt & { pass_name?: string };

/** Looks up the contracts among these that were made elsewhere, and returns a function that names any of them. */
export function usePassNames(passes: Named[]): (pass: Named) => string {
  const others = new Map(passes.filter((p) => !p.pass_name).map((p) => [`${p.chain} ${p.contract}`, p]));
  const found = useContracts([...others.values()]);
  return (p) =>
    p.pass_name ??
    nameOf(
      found.find((f) => f && f.chain === p.chain && same(f.address, p.contract)),
      p.contract,
    );
}
