// Gates as the studio shows them: ways in, of which a wallet needs one, each with conditions, of which it needs all.
// Every rule can be written so: "a and (b or c)" is "a and b" or "a and c".
import type { Gate } from '../types';

/** Kinds of conditions about a contract. `allow` is a list of wallets. */
export type Kind = 'erc721' | 'erc1155' | 'erc20' | 'erc4907_user' | 'erc5643' | 'allow';

/** One condition. */
export interface Condition {
  kind: Kind;
  chain: number;
  contract: string;
  /** How many, in the smallest unit. */
  min: string;
  ids: string[]; // tokens that count, all if empty
  wallets: string[]; // of `allow`
  admitsExpired?: boolean; // of `erc721`
}

/** What a gate asks for. */
export interface Rules {
  /** Everybody with the link may watch. */
  open: boolean;
  ways: Condition[][];
  /** The gate's settings, such as seats_per_token. */
  settings: Gate;
}

interface StoredRule {
  chain: number;
  contract: string;
  min?: string | number;
  token_id?: string;
  token_ids?: string[];
  admit_expired?: boolean;
}

const kinds: Kind[] = ['erc721', 'erc1155', 'erc20', 'erc4907_user', 'erc5643', 'allow'];
const rules = new Set<string>([...kinds, 'any', 'all', 'public']);
const mostWays = 32;

/** A condition with the usual values. */
export const condition = (c: Partial<Condition> & { kind: Kind }): Condition => ({ chain: 0, contract: '', min: '1', ids: [], wallets: [], ...c });

/** Reads a gate. Returns nothing for rules that need more ways than people can read. */
export function read(gate: Gate): Rules | undefined {
  const settings = Object.fromEntries(Object.entries(gate).filter(([name]) => !rules.has(name)));
  if (gate.public === true) return { open: true, ways: [], settings };
  const ways = waysOf(gate);
  return ways && { open: false, ways, settings };
}

/** A gate without its settings, which can be a part of another gate. */
export const ruleAlone = (gate: Gate): Gate => Object.fromEntries(Object.entries(gate).filter(([name]) => rules.has(name)));

function waysOf(rule: Gate): Condition[][] | undefined {
  if (Array.isArray(rule.any)) {
    const all = (rule.any as Gate[]).map(waysOf);
    return all.includes(undefined) ? undefined : limited((all as Condition[][][]).flat());
  }
  if (Array.isArray(rule.all)) {
    let out: Condition[][] = [[]];
    for (const part of rule.all as Gate[]) {
      const ways = waysOf(part);
      if (!ways) return undefined;
      out = out.flatMap((before) => ways.map((w) => [...before, ...w]));
      if (!limited(out)) return undefined;
    }
    return out;
  }
  const kind = kinds.find((k) => k in rule);
  if (!kind) return undefined;
  if (kind === 'allow') return [[condition({ kind, wallets: rule.allow as string[] })]];
  const { chain, contract, min, token_id, token_ids, admit_expired } = rule[kind] as StoredRule;
  const ids = token_id !== undefined ? [token_id] : (token_ids ?? []);
  return [[condition({ kind, chain, contract, min: String(min ?? 1), ids, ...(admit_expired && { admitsExpired: true }) })]];
}

const limited = (ways: Condition[][]): Condition[][] | undefined => (ways.length <= mostWays ? ways : undefined);

/** Writes a gate. Without any way in, there is none. */
export function write({ open, ways, settings }: Rules): Gate | undefined {
  if (open) return { public: true };
  const used = ways.filter((w) => w.length > 0);
  const parts = used.map((w) => (w.length === 1 ? ruleOf(w[0] as Condition) : { all: w.map(ruleOf) }));
  if (parts.length === 0) return undefined;
  return { ...(parts.length === 1 ? parts[0] : { any: parts }), ...applicable(settings, used.flat()) };
}

/** Leaves out the settings for chains and contracts that no condition uses, which the origin would refuse. */
function applicable({ confirmations, delegates, token_bound, ...others }: Gate, conditions: Condition[]): Gate {
  const chains = new Set(conditions.filter((c) => c.kind !== 'allow').map((c) => c.chain));
  if (chains.size === 0) return others;
  const confirmed = Object.entries(confirmations ?? {}).filter(([chain]) => chains.has(Number(chain)));
  const accounts = Array.isArray(token_bound) ? (token_bound as { chain: number }[]).filter((a) => chains.has(a.chain)) : undefined;
  return {
    ...others,
    ...(confirmed.length > 0 && { confirmations: Object.fromEntries(confirmed) }),
    ...(delegates !== undefined && { delegates }),
    ...(token_bound !== undefined && { token_bound: !accounts ? token_bound : accounts.length > 0 ? accounts : true }),
  };
}

function ruleOf(c: Condition): Gate {
  const at = { chain: c.chain, contract: c.contract };
  const ids = c.ids.length > 0 && { token_ids: c.ids };
  switch (c.kind) {
    case 'allow':
      return { allow: c.wallets };
    case 'erc721':
      return { erc721: { ...at, ...ids, min: Number(c.min), ...(c.admitsExpired && { admit_expired: true }) } };
    case 'erc1155':
      return { erc1155: { ...at, token_id: c.ids[0] ?? '0', min: Number(c.min) } };
    case 'erc20':
      return { erc20: { ...at, min: c.min } };
  }
  return { [c.kind]: { ...at, ...ids } };
}

/** Where each condition stands in the gate that write() makes, as a JSON pointer. */
export function pointer(ways: Condition[][], way: number, at: number): string {
  const used = ways.filter((w) => w.length > 0);
  const outer = used.length > 1 ? `/any/${used.indexOf(ways[way] ?? [])}` : '';
  const inner = (ways[way]?.length ?? 0) > 1 ? `${outer}/all/${at}` : outer;
  return `${inner}/${ways[way]?.[at]?.kind ?? ''}`;
}
