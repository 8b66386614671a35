// Adds passes to a gate and takes them out. Everything else in the gate stays as it was written.
import { ruleAlone } from '../gate/rules';
import type { PassAt } from '../passes/pass';
import type { Gate } from '../types';

/** The rules of which a viewer needs one. */
function alternatives(gate: Gate | undefined): Gate[] {
  if (!gate || gate.public === true) return [];
  return Array.isArray(gate.any) ? (gate.any as Gate[]).flatMap(alternatives) : [ruleAlone(gate)];
}

function asksOnlyFor(rule: Gate, pass: PassAt): boolean {
  const asked = (rule.erc5643 ?? rule.erc721) as (PassAt & { min?: number; token_ids?: string[] }) | undefined;
  if (!asked || Number(asked.min ?? 1) > 1 || asked.token_ids?.length) return false;
  return asked.chain === pass.chain && asked.contract.toLowerCase() === pass.contract.toLowerCase();
}

/** Whether a pass is enough by itself. */
export const admits = (gate: Gate | undefined, pass: PassAt | undefined): boolean =>
  !!pass && alternatives(gate).some((rule) => asksOnlyFor(rule, pass));

/** A public gate is replaced. */
export function withPasses(gate: Gate | undefined, added: PassAt[], removed?: PassAt): Gate {
  const kept = alternatives(gate).filter((rule) => !removed || !asksOnlyFor(rule, removed));
  const missing = added.filter((pass) => !admits(gate, pass));
  const rules = [...kept, ...missing.map(({ chain, contract }) => ({ erc5643: { chain, contract } }))];

  const rule = ruleAlone(gate ?? {});
  const settings = Object.entries(gate ?? {}).filter(([name]) => !(name in rule));
  return { ...(rules.length === 1 ? rules[0] : { any: rules }), ...Object.fromEntries(settings) };
}
